package network.mycelium.containers.provider.deploy;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.component.Architectures;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.Preference;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Discovery;
import network.mycelium.containers.core.Placement;
import network.mycelium.containers.core.Requests;
import network.mycelium.containers.core.Update;
import network.mycelium.containers.core.Update.Strategy;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.node.resources.Grants;
import network.mycelium.support.json.FieldException;

/// Deployments as what is signed for the whole network. Thread-safe.
public final class DeploymentDirectives {
    private static final Duration FOREVER = Duration.ofDays(100 * 365);
    private static final String DEVICE = "gpu";
    private static final int PAIR = 2;
    /// Of a member that has the data: less than what people prefer without saying how much.
    private static final int NEAR = 30;

    private static final int MOST_PREFERENCES = 64;

    private final ServiceAddresses addresses;
    private final Director director;
    private final Function<Deployment, List<String>> near;

    /// For what reads no content of the network.
    public DeploymentDirectives(ServiceAddresses addresses, Director director) {
        this(addresses, director, deployment -> List.of());
    }

    /// @param near peer ids of the members that have what a deployment reads
    public DeploymentDirectives(
            ServiceAddresses addresses, Director director, Function<Deployment, List<String>> near) {
        this.near = near;
        this.addresses = addresses;
        this.director = director;
    }

    /// What is deployed, by the instances' names, in their order.
    public Map<String, Directive> all() {
        return all(director);
    }

    static Map<String, Directive> all(Director director) {
        Map<String, Directive> all = new TreeMap<>();
        director.directives().stream()
                .filter(each -> Directed.document(each).isPresent())
                .forEach(each -> all.put(each.instance(), each));
        return all;
    }

    /// @throws IllegalArgumentException if nothing is deployed under that name, with what is
    public Directive named(String instance) {
        Map<String, Directive> all = all();
        return Optional.ofNullable(all.get(instance))
                .orElseThrow(() -> new IllegalArgumentException(
                        all.isEmpty()
                                ? "Nothing is deployed yet. Start with `container deploy --image nginx`."
                                : "There is no deployment %s; there are: %s."
                                        .formatted(instance, String.join(", ", all.keySet()))));
    }

    /// Whether a deployment of that name runs the same image already.
    boolean isDeployed(Deployment deployment) {
        Directive before = all().get(deployment.instance());
        return before != null && standing(before).deployment().image().equals(deployment.image());
    }

    List<Director.NodeReport> nodes() {
        return director.nodes();
    }

    /// The deployment of that name, if it has the same images.
    Optional<Deployment> withSameImages(Deployment deployment) {
        return Optional.ofNullable(all().get(deployment.instance()))
                .map(directive -> standing(directive).deployment())
                .filter(old -> old.images().equals(deployment.images())
                        && old.machine().isPresent() == deployment.machine().isPresent());
    }

    /// Whether any container of a deployment of that name runs this image already.
    boolean uses(Deployment deployment, String image) {
        Directive before = all().get(deployment.instance());
        return before != null && standing(before).deployment().images().contains(image);
    }

    /// The document of a VM.
    ///
    /// @throws IllegalArgumentException if no VM is deployed under that name
    public Document machine(String instance) {
        Document document = standing(named(instance));
        if (document.deployment().machine().isEmpty()) {
            throw new IllegalArgumentException("%s is not a VM. See `vm list`.".formatted(instance));
        }
        return document;
    }

    /// As it was signed last.
    public static Document document(Directive directive) {
        return Document.parse(Directed.document(directive).orElseThrow());
    }

    /// By which its containers run: after a change that failed, what was there before it.
    public Document standing(Directive directive) {
        return Document.parse(settings(directive).get(Directed.setting(directive.instance())));
    }

    private Map<String, String> settings(Directive directive) {
        return back(director, directive).isPresent()
                ? directive.rollout().orElseThrow().before()
                : directive.settings();
    }

    /// Why all nodes went back from it; empty if they did not.
    static Optional<String> back(Director director, Directive directive) {
        if (directive.rollout().isEmpty()) {
            return Optional.empty();
        }
        int failures = directive.rollout().get().failures();
        String number = Long.toString(directive.sequence());
        return director.nodes().stream()
                .flatMap(node -> node.components().stream())
                .filter(running -> running.component().equals(directive.key())
                        && running.version().equals(number)
                        && (running.state().equals("HALTED")
                                || failures == 0 && running.state().equals("REJECTED")))
                .map(Director.Running::problem)
                .findFirst();
    }

    /// What is deployed under that name now, with some fields changed; with its address, and a new revision if
    /// containers change by that.
    public Document changed(Map<String, Object> fields, boolean whole) {
        String instance = instance(fields);
        Optional<Document> before = Optional.ofNullable(all().get(instance)).map(this::standing);
        Deployment old = before.map(Document::deployment).orElse(null);
        Document wanted = Document.of(
                before.isEmpty() || whole ? fields : merged(before.get().fields(), fields));
        wanted = wanted.with("address", old == null ? addresses().choose(wanted.deployment()) : old.address())
                .with("uid", old == null ? uid() : old.uid())
                .with("revision", old == null ? 1 : old.revision());
        return old == null || wanted.deployment().container().equals(old.container())
                ? wanted
                : wanted.with(
                        "revision", document(all().get(instance)).deployment().revision() + 1);
    }

    /// The name of what the fields of a document deploy.
    public static String instance(Map<String, Object> fields) {
        return Deployment.instance(
                String.valueOf(fields.get("name")),
                String.valueOf(fields.getOrDefault("namespace", Deployment.DEFAULT_NAMESPACE)));
    }

    /// The key of its directive.
    public static String key(String instance) {
        return Directed.COMPONENT + "/" + instance;
    }

    private static String uid() {
        return UUID.randomUUID().toString().substring(0, 8);
    }

    /// The same containers in another number.
    ///
    /// @param replicas a number, or `all`
    /// @throws IllegalStateException while they are being changed, with what to do
    public Directive scaled(String instance, Object replicas) {
        Directive before = named(instance);
        String course = before.rollout().isPresent() ? director.course(before) : "";
        if (!course.isEmpty() && back(director, before).isEmpty()) {
            throw new IllegalStateException(
                    "%s has a rollout in progress: %s%nScale it afterwards, or cancel it with `network rollback %s`."
                            .formatted(instance, course, before.key()));
        }
        return directive(standing(before).with("replicas", replicas));
    }

    /// An object keeps the parts that the changes omit, and loses those that they set to null.
    public static Map<String, Object> merged(Map<String, Object> before, Map<String, Object> changes) {
        Map<String, Object> merged = new LinkedHashMap<>(before);
        changes.forEach((name, value) -> {
            if (value instanceof Map<?, ?> parts && merged.get(name) instanceof Map<?, ?> old) {
                Map<Object, Object> all = new LinkedHashMap<>(old);
                all.putAll(parts);
                all.values().removeIf(part -> part == null);
                merged.put(name, all);
            } else {
                merged.put(name, value);
            }
        });
        return merged;
    }

    /// The service address that a deployment has, or would get.
    public String address(String instance) {
        return addresses().of(instance);
    }

    private DeploymentAddresses addresses() {
        return new DeploymentAddresses(
                addresses,
                () -> all().values().stream()
                        .map(each -> document(each).deployment())
                        .toList(),
                () -> director.nodes().size());
    }

    /// What is to be signed for it. If containers change that run now, they do so in waves.
    ///
    /// @throws IllegalArgumentException if another deployment publishes one of its ports
    public Directive directive(Document wanted) {
        Optional<Directive> present =
                Optional.ofNullable(all().get(wanted.deployment().instance()));
        return assigned(
                addresses().assign(wanted, present.map(each -> document(each).deployment())));
    }

    private Directive assigned(Document document) {
        Deployment deployment = document.deployment();
        Placement placement = deployment.placement();
        ReplicaLayouts.check(document, all());
        Directive before = all().get(deployment.instance());
        int gpus = deployment.resources().gpus();
        // A job reserves capacity only while it runs, on the node that runs it.
        Requests reserved = deployment.job().isPresent() ? new Requests(0, 0) : deployment.requests();
        Directive.Spread spread = ReplicaLayouts.spread(deployment, Optional.ofNullable(before));
        return Directive.builder(Directed.COMPONENT, Instant.now().plus(FOREVER))
                .instance(deployment.instance())
                .selector(selector(placement, before))
                .count(places(deployment))
                .priority(deployment.serviceClass().priority())
                .rollout(before == null ? Optional.empty() : rollout(document, before))
                .settings(Directed.settings(document))
                // The nodes of a VM take its fences themselves.
                .once(deployment.singleton() && !deployment.hasOwnFence() ? Once.FENCED : Once.NO)
                .needs(new Needs(
                        reserved.memoryMiB(), reserved.processors(), gpus == 0 ? Map.of() : Map.of(DEVICE, gpus)))
                .spread(spread)
                .prefer(preferences(document))
                .state(ReplicaLayouts.state(deployment, spread))
                .build();
    }

    private Selector selector(Placement placement, Directive before) {
        Map<String, String> labels = new LinkedHashMap<>(placement.labels());
        placement.grant().ifPresent(id -> labels.put(Grants.LABEL, id));
        var selector = new Selector(placement.roles(), labels);
        List<String> usable = placement.usableArchitectures();
        if (usable.isEmpty()) {
            return selector;
        }
        boolean wasRestricted =
                before != null && !Architectures.required(before.selector()).isEmpty();
        return Architectures.requiring(selector, new ArchitectureChoice(nodes()).selected(usable, wasRestricted));
    }

    private List<Preference> preferences(Document document) {
        Deployment deployment = document.deployment();
        Stream<String> withData =
                Stream.concat(near.apply(deployment).stream(), ReplicaLayouts.neighbours(document, all().values()));
        return Stream.concat(
                        deployment.placement().prefer().stream()
                                .map(each -> new Preference(each.members(), each.weight())),
                        withData.map(member -> new Preference(member, NEAR)))
                .limit(MOST_PREFERENCES)
                .toList();
    }

    /// A rollback keeps the directive's count and selector, so the document that it restores has the new ones.
    private Map<String, String> rollbackTarget(Document wanted, Directive before) {
        Document old = standing(before);
        Map<String, Object> fields = new LinkedHashMap<>(old.fields());
        for (String field : List.of("replicas", "placement", Discovery.ADDRESS_BLOCKS)) {
            fields.compute(field, (_, _) -> wanted.fields().get(field));
        }
        try {
            Document target = Document.of(fields);
            boolean keepsContainers =
                    target.deployment().container().equals(old.deployment().container());
            return keepsContainers && !target.equals(old) ? Directed.settings(target) : settings(before);
        } catch (FieldException _) {
            // The old containers do not allow that count, as with a singleton.
            return settings(before);
        }
    }

    private static int places(Deployment deployment) {
        if (deployment.replicas() == Deployment.EVERYWHERE) {
            return Directive.ALL;
        }
        if (deployment.job().isPresent() && deployment.replicas() > 1) {
            // All selected nodes take their share of a parallel job, unless one has its data.
            return deployment.writesHostPath() ? 1 : Directive.ALL;
        }
        return deployment.hasCopy() ? PAIR * deployment.replicas() : deployment.replicas();
    }

    private Optional<Rollout> rollout(Document document, Directive before) {
        Deployment deployment = document.deployment();
        Deployment old = standing(before).deployment();
        if (!old.placement().grant().equals(deployment.placement().grant())) {
            // A rollback restores the document but not the selector, so it could not return to the old grant.
            return Optional.empty();
        }
        List<String> from = old.placement().usableArchitectures();
        List<String> to = deployment.placement().usableArchitectures();
        if (!from.isEmpty() && !to.isEmpty() && Collections.disjoint(from, to)) {
            // Nor to the old architecture.
            return Optional.empty();
        }
        boolean same = old.container().equals(deployment.container());
        boolean isOne = deployment.singleton() && !deployment.replication().stateful();
        if (same || deployment.job().isPresent() || before.count() == 0 || deployment.replicas() == 0 || isOne) {
            return Optional.empty();
        }
        Update update = deployment.update();
        Map<String, String> target = rollbackTarget(document, before);
        // Beside the old ones all new ones may begin at once: nobody is sent there before all of them serve.
        return Optional.of(
                update.strategy() == Strategy.BLUE_GREEN
                        ? Rollout.ofSettings(target, 0, 100, update.windowSeconds(), update.failures())
                        : Rollout.ofSettings(
                                target,
                                update.canaries(),
                                update.wavePercent(),
                                update.windowSeconds(),
                                update.failures()));
    }
}
