package network.mycelium.kubernetes.core.schema.type;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.math.BigDecimal;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import network.mycelium.kubernetes.core.object.JsonObject;

/// Adds the defaults of Kubernetes to a normalized object: those of the schema, and those that depend on other fields.
public final class Defaults {
    private static final String ROLLING_UPDATE = "RollingUpdate";
    private static final long AFFINITY_SECONDS = 10_800;
    private static final long JOB_RETRIES = 6;

    private Defaults() {}

    public static JsonObject apply(Struct type, JsonObject object) {
        JsonObject result = object;
        for (Field field : type.fields()) {
            Object given = object.get(field.name());
            if (field.defaultValue() != null
                    && (given == null || given.equals("") && !field.is(Field.Trait.KEEPS_ZERO))) {
                result = result.with(field.name(), field.defaultValue());
            } else if (given == null && field.is(Field.Trait.ALWAYS) && field.type() instanceof Struct struct) {
                result = result.with(field.name(), apply(struct, Normalizer.zero(struct)));
            } else if (given != null) {
                Object value = inner(field.type(), given);
                result = value == given ? result : result.with(field.name(), value);
            }
        }
        return dependent(type.name(), result);
    }

    private static Object inner(Type type, Object value) {
        return switch (type) {
            case Struct struct when value instanceof JsonObject object -> apply(struct, object);
            case Type.ListOf(Struct item)
            when value instanceof List<?> list ->
                list.stream().map(one -> inner(item, one)).toList();
            case Type.MapOf map
            when map.value() == Scalar.QUANTITY && value instanceof JsonObject amounts -> {
                Map<String, Object> rounded = new HashMap<>(amounts);
                amounts.pairs()
                        .forEach((name, text) -> Quantity.parse(text)
                                .ifPresent(amount -> rounded.put(
                                        name, amount.roundedToMillis().toString())));
                yield rounded.equals(amounts) ? amounts : rounded;
            }
            default -> value;
        };
    }

    private static JsonObject dependent(String type, JsonObject object) {
        return switch (type) {
            case "Pod" -> pod(object);
            case "PodSpec" -> podSpec(object);
            case "Container" -> filled(object, object("imagePullPolicy", pullPolicy(object.text("image"))));
            case "Volume" -> object.without("name").isEmpty() ? object.with("emptyDir", JsonObject.EMPTY) : object;
            case "Secret" -> secret(object);
            case "Namespace" -> namespace(object);
            case "ServiceSpec" -> service(object);
            case "ServicePort" ->
                object.number("targetPort") == 0 && object.text("targetPort").isEmpty()
                        ? object.with("targetPort", object.get("port"))
                        : object;
            case "DeploymentStrategy" -> rollingUpdate(object, "25%", "25%");
            case "DaemonSetUpdateStrategy" -> rollingUpdate(object, 1, 0);
            case "StatefulSetUpdateStrategy" -> statefulUpdate(object);
            case "StatefulSetSpec" -> statefulSet(object);
            case "Job" -> job(object);
            case "NetworkPolicySpec" ->
                filled(
                        object,
                        object(
                                "policyTypes",
                                object.has("egress") ? List.of("Ingress", "Egress") : List.of("Ingress")));
            case "Subject" ->
                Set.of("User", "Group").contains(object.text("kind"))
                        ? filled(object, object("apiGroup", "rbac.authorization.k8s.io"))
                        : object;
            default -> object;
        };
    }

    private static JsonObject filled(JsonObject object, JsonObject defaults) {
        if (object.keySet().containsAll(defaults.keySet())) {
            return object;
        }
        Map<String, Object> all = new HashMap<>(defaults);
        all.putAll(object);
        return JsonObject.from(all);
    }

    private static String pullPolicy(String image) {
        String name = image.split("@", -1)[0];
        boolean tagged = name.indexOf(':', name.lastIndexOf('/') + 1) >= 0;
        return name.endsWith(":latest") || !tagged && !image.isEmpty() && name.equals(image)
                ? "Always"
                : "IfNotPresent";
    }

    private static JsonObject podSpec(JsonObject spec) {
        Object account = spec.has("serviceAccountName") ? spec.get("serviceAccountName") : spec.get("serviceAccount");
        return filled(spec, object("securityContext", JsonObject.EMPTY))
                .with("serviceAccountName", account)
                .with("serviceAccount", account);
    }

    /// These apply to a pod, but not to a template.
    private static JsonObject pod(JsonObject pod) {
        JsonObject spec = filled(pod.child("spec"), object("enableServiceLinks", true));
        boolean hostNetwork = spec.isTrue("hostNetwork");
        for (String list : List.of("containers", "initContainers")) {
            spec = each(spec, list, container -> podContainer(container, hostNetwork));
        }
        return pod.with("spec", spec)
                .with(
                        "status",
                        pod.child("status").isEmpty()
                                ? object("phase", "Pending", "qosClass", qosClass(spec))
                                : pod.get("status"));
    }

    private static JsonObject podContainer(JsonObject container, boolean hostNetwork) {
        JsonObject requests = filled(container.child("resources", "requests"), container.child("resources", "limits"));
        JsonObject result =
                requests.isEmpty() ? container : container.withAt(List.of("resources", "requests"), requests);
        return hostNetwork
                ? each(result, "ports", port -> filled(port, object("hostPort", port.get("containerPort"))))
                : result;
    }

    private static String qosClass(JsonObject spec) {
        boolean any = false;
        boolean guaranteed = true;
        for (String list : List.of("containers", "initContainers")) {
            for (JsonObject container : spec.children(list)) {
                for (String resource : List.of("cpu", "memory")) {
                    BigDecimal limit = Quantity.valueOf(container.text("resources", "limits", resource));
                    BigDecimal request = Quantity.valueOf(container.text("resources", "requests", resource));
                    any |= limit.signum() > 0 || request.signum() > 0;
                    guaranteed &= limit.signum() > 0 && limit.compareTo(request) == 0;
                }
            }
        }
        return !any ? "BestEffort" : guaranteed ? "Guaranteed" : "Burstable";
    }

    private static JsonObject each(JsonObject object, String list, UnaryOperator<JsonObject> change) {
        return object.has(list)
                ? object.with(list, object.children(list).stream().map(change).toList())
                : object;
    }

    private static JsonObject secret(JsonObject secret) {
        if (!secret.has("stringData")) {
            return secret;
        }
        Map<String, Object> data = new HashMap<>(secret.child("data"));
        secret.pairs("stringData")
                .forEach((key, text) -> data.put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
        return secret.without("stringData").with("data", data);
    }

    private static JsonObject namespace(JsonObject namespace) {
        return namespace
                .withAt(List.of("metadata", "labels", "kubernetes.io/metadata.name"), namespace.at("metadata", "name"))
                .with("status", filled(namespace.child("status"), object("phase", "Active")));
    }

    private static JsonObject service(JsonObject spec) {
        String type = spec.text("type");
        boolean external = type.equals("NodePort")
                || type.equals("LoadBalancer")
                || type.equals("ClusterIP") && spec.has("externalIPs");
        JsonObject result = filled(
                spec,
                object(
                        "externalTrafficPolicy", external ? "Cluster" : null,
                        "internalTrafficPolicy", type.equals("ExternalName") ? null : "Cluster",
                        "allocateLoadBalancerNodePorts", type.equals("LoadBalancer") ? true : null));
        if (!spec.text("sessionAffinity").equals("ClientIP")) {
            return result.without("sessionAffinityConfig");
        }
        return result.withAt(
                List.of("sessionAffinityConfig", "clientIP"),
                filled(spec.child("sessionAffinityConfig", "clientIP"), object("timeoutSeconds", AFFINITY_SECONDS)));
    }

    private static JsonObject rollingUpdate(JsonObject strategy, Object unavailable, Object surge) {
        return strategy.text("type").equals(ROLLING_UPDATE)
                ? strategy.with(
                        "rollingUpdate",
                        filled(
                                strategy.child("rollingUpdate"),
                                object("maxUnavailable", unavailable, "maxSurge", surge)))
                : strategy;
    }

    private static JsonObject statefulUpdate(JsonObject given) {
        JsonObject strategy = given.has("type")
                ? given
                : filled(given, object("type", ROLLING_UPDATE, "rollingUpdate", JsonObject.EMPTY));
        return strategy.text("type").equals(ROLLING_UPDATE) && strategy.has("rollingUpdate")
                ? strategy.with("rollingUpdate", filled(strategy.child("rollingUpdate"), object("partition", 0)))
                : strategy;
    }

    private static JsonObject statefulSet(JsonObject spec) {
        return each(
                filled(
                        spec,
                        object(
                                "persistentVolumeClaimRetentionPolicy",
                                object("whenDeleted", "Retain", "whenScaled", "Retain"))),
                "volumeClaimTemplates",
                claim -> claim.with("apiVersion", "v1").with("kind", "PersistentVolumeClaim"));
    }

    /// These apply to a Job, but not to the template of a CronJob.
    private static JsonObject job(JsonObject job) {
        JsonObject spec = job.child("spec");
        JsonObject defaults = object(
                "completions",
                spec.has("parallelism") ? null : 1,
                "parallelism",
                1,
                "backoffLimit",
                spec.has("backoffLimitPerIndex") ? Integer.MAX_VALUE : JOB_RETRIES,
                "completionMode",
                "NonIndexed",
                "suspend",
                false,
                "manualSelector",
                false,
                "podReplacementPolicy",
                spec.has("podFailurePolicy") ? "Failed" : "TerminatingOrFailed");
        return job.with("spec", filled(spec, defaults))
                .with(
                        "metadata",
                        filled(job.child("metadata"), object("labels", spec.at("template", "metadata", "labels"))));
    }
}
