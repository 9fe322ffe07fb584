package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.schema.type.Quantity;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// Counts what the objects of a namespace use of its ResourceQuotas. A workload counts with all its replicas.
/// This is not the quota of a native tenant, which `containers` enforces on deployments: a ResourceQuota also counts
/// requests and objects that never become a deployment, and refuses a write before anything is compiled.
public final class Quotas {
    private static final List<String> COMPUTE =
            List.of("requests.cpu", "requests.memory", "limits.cpu", "limits.memory");
    private static final Set<String> OTHERS =
            Set.of("requests.storage", "services.nodeports", "services.loadbalancers");
    private static final List<Kind> COUNTED = Stream.of(Kind.values())
            .filter(kind -> kind.isNamespaced() && kind.treatment() != Kind.Treatment.DERIVED)
            .toList();

    private final ObjectView view;
    private final String namespace;
    private final List<JsonObject> quotas;

    public Quotas(ObjectView view, String namespace) {
        this.view = view;
        this.namespace = namespace;
        this.quotas = view.list(Kind.RESOURCE_QUOTA, namespace);
    }

    /// Refuses a quota for a resource that is not counted.
    public static void review(JsonObject quota, Findings findings) {
        for (String name : quota.child("spec", "hard").keySet()) {
            String resource = canonical(name);
            if (!COMPUTE.contains(resource)
                    && !OTHERS.contains(resource)
                    && COUNTED.stream().noneMatch(kind -> kind.resource().equals(resource))) {
                findings.refuse("spec.hard[%s]".formatted(name), "Mycelium does not count this resource");
            }
        }
    }

    private static String canonical(String resource) {
        return resource.equals("cpu") || resource.equals("memory")
                ? "requests." + resource
                : resource.replaceFirst("^count/", "");
    }

    public boolean isEmpty() {
        return quotas.isEmpty();
    }

    /// Why a write is refused. One that needs no more than before is accepted, so a namespace can always shrink.
    public Optional<String> refusal(JsonObject object, JsonObject stored) {
        if (isEmpty()) {
            return Optional.empty();
        }
        Map<String, BigDecimal> more = usage(object);
        if (!stored.isEmpty()) {
            usage(stored).forEach((resource, amount) -> more.merge(resource, amount.negate(), BigDecimal::add));
        }
        boolean isNewTemplate = Workload.KINDS.contains(ObjectKey.of(object).kind())
                && (stored.isEmpty()
                        || !Workload.of(stored).pod().equals(Workload.of(object).pod()));
        return (isNewTemplate ? unspecified(Workload.of(object)) : Optional.<String>empty())
                .or(() -> excess(used(), more));
    }

    /// The workloads that do not fit beside the older ones, with the reason. Concurrent writers can cause that.
    Map<ObjectKey, String> excesses(List<Workload> oldestFirst) {
        Map<ObjectKey, String> excesses = new HashMap<>();
        Map<String, BigDecimal> used = new HashMap<>();
        for (Workload workload : isEmpty() ? List.<Workload>of() : oldestFirst) {
            Map<String, BigDecimal> own = usage(workload.object());
            excess(used, own).ifPresentOrElse(why -> excesses.put(workload.key(), why), () -> add(used, own));
        }
        return excesses;
    }

    /// The `status` of a quota.
    public JsonObject status(JsonObject quota) {
        Map<String, BigDecimal> used = used();
        Map<String, String> shown = new HashMap<>();
        quota.child("spec", "hard").keySet().forEach(name -> shown.put(name, shown(name, used)));
        return object("hard", quota.child("spec", "hard"), "used", shown);
    }

    private Optional<String> unspecified(Workload workload) {
        for (JsonObject quota : quotas) {
            for (String name : quota.child("spec", "hard").keySet()) {
                String[] parts = canonical(name).split("\\.", 2);
                for (JsonObject container :
                        COMPUTE.contains(canonical(name)) ? workload.containers() : List.<JsonObject>of()) {
                    if (ContainerResources.amount(container, parts[0], parts[1]).signum() == 0) {
                        return Optional.of("failed quota: %s: must specify %s for: %s"
                                .formatted(Metadata.name(quota), name, container.text("name")));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> excess(Map<String, BigDecimal> used, Map<String, BigDecimal> more) {
        for (JsonObject quota : quotas) {
            JsonObject hard = quota.child("spec", "hard");
            for (String name : hard.keySet()) {
                BigDecimal requested = more.getOrDefault(canonical(name), BigDecimal.ZERO);
                BigDecimal total = requested.add(used.getOrDefault(canonical(name), BigDecimal.ZERO));
                if (requested.signum() > 0 && total.compareTo(ContainerResources.quantity(hard, name)) > 0) {
                    return Optional.of("exceeded quota: %1$s, requested: %2$s=%3$s, used: %2$s=%4$s, limited: %2$s=%5$s"
                            .formatted(
                                    Metadata.name(quota), name, shown(name, more), shown(name, used), hard.get(name)));
                }
            }
        }
        return Optional.empty();
    }

    private static String shown(String name, Map<String, BigDecimal> amounts) {
        boolean isBytes = name.endsWith("memory") || name.endsWith("storage");
        return new Quantity(
                        amounts.getOrDefault(canonical(name), BigDecimal.ZERO),
                        isBytes ? Quantity.Notation.BINARY : Quantity.Notation.DECIMAL)
                .toString();
    }

    private Map<String, BigDecimal> used() {
        Map<String, BigDecimal> used = new HashMap<>();
        COUNTED.stream()
                .flatMap(kind -> view.list(kind, namespace).stream())
                .filter(object -> !Annotations.isDerived(object))
                .forEach(object -> add(used, usage(object)));
        return used;
    }

    private static void add(Map<String, BigDecimal> sum, Map<String, BigDecimal> amounts) {
        amounts.forEach((resource, amount) -> sum.merge(resource, amount, BigDecimal::add));
    }

    private Map<String, BigDecimal> usage(JsonObject object) {
        Kind kind = ObjectKey.of(object).kind();
        Map<String, BigDecimal> usage = new HashMap<>(Map.of(kind.resource(), BigDecimal.ONE));
        if (kind == Kind.PERSISTENT_VOLUME_CLAIM) {
            usage.put(
                    "requests.storage",
                    ContainerResources.quantity(object, "spec", "resources", "requests", "storage"));
        } else if (kind == Kind.SERVICE) {
            long nodePorts = object.children("spec", "ports").stream()
                    .filter(port -> port.has("nodePort"))
                    .count();
            usage.put("services.nodeports", BigDecimal.valueOf(nodePorts));
            usage.put(
                    "services.loadbalancers",
                    ServiceCompiler.isLoadBalancer(object) ? BigDecimal.ONE : BigDecimal.ZERO);
        } else if (Workload.KINDS.contains(kind)) {
            addPods(Workload.of(object), usage);
        }
        return usage;
    }

    private void addPods(Workload workload, Map<String, BigDecimal> usage) {
        long nodes =
                workload.kind() == Kind.DAEMON_SET ? view.list(Kind.NODE, "").size() : 1;
        BigDecimal pods = BigDecimal.valueOf(workload.isFinished() ? 0 : workload.replicas() * nodes);
        usage.put("pods", pods);
        COMPUTE.forEach(resource ->
                usage.put(resource, perPod(workload, resource.split("\\.", 2)).multiply(pods)));
        // A template's claims count from the start, and on their own once they exist.
        for (JsonObject template : workload.spec().children("volumeClaimTemplates")) {
            String start = Metadata.name(template) + "-" + workload.key().name() + "-";
            long existing = view.list(Kind.PERSISTENT_VOLUME_CLAIM, namespace).stream()
                    .filter(claim -> Metadata.name(claim).matches(Pattern.quote(start) + "\\d+"))
                    .count();
            BigDecimal missing = BigDecimal.valueOf(Math.max(0, workload.replicas() - existing));
            BigDecimal size = ContainerResources.quantity(template, "spec", "resources", "requests", "storage");
            add(usage, Map.of("persistentvolumeclaims", missing, "requests.storage", size.multiply(missing)));
        }
    }

    /// An init container runs alone, so only the largest one counts.
    private static BigDecimal perPod(Workload workload, String... resource) {
        BigDecimal running = BigDecimal.ZERO;
        BigDecimal initial = BigDecimal.ZERO;
        List<JsonObject> inits = workload.pod().children("initContainers");
        for (JsonObject container : workload.containers()) {
            BigDecimal amount = ContainerResources.amount(container, resource[0], resource[1]);
            if (inits.contains(container) && !container.has("restartPolicy")) {
                initial = initial.max(amount);
            } else {
                running = running.add(amount);
            }
        }
        return running.max(initial);
    }
}
