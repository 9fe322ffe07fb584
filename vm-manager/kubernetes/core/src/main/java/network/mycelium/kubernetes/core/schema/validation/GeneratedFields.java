package network.mycelium.kubernetes.core.schema.validation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;

/// The fields that the server derives before validation. Unlike defaults, no manager owns them.
public final class GeneratedFields {
    private static final String SPEC = "spec";
    private static final String JOB_PREFIX = "batch.kubernetes.io/";

    private GeneratedFields() {}

    /// @param object with its defaults and its `uid`
    /// @param stored empty for a creation
    public static JsonObject add(Kind kind, JsonObject object, Optional<JsonObject> stored) {
        return switch (kind) {
            case JOB -> stored.isEmpty() && !object.isTrue(SPEC, "manualSelector") ? job(object) : object;
            case SERVICE ->
                object.with(
                        SPEC,
                        service(stored.map(old -> updated(object.child(SPEC), old.child(SPEC)))
                                .orElse(object.child(SPEC))));
            case POD ->
                object.number(SPEC, "terminationGracePeriodSeconds") < 0
                        ? object.withAt(List.of(SPEC, "terminationGracePeriodSeconds"), 1)
                        : object;
            default -> object;
        };
    }

    static Map<String, String> jobLabels(JsonObject job) {
        String name = Metadata.name(job);
        String uid = Metadata.uid(job);
        return Map.of(
                "job-name",
                name,
                JOB_PREFIX + "job-name",
                name,
                "controller-uid",
                uid,
                JOB_PREFIX + "controller-uid",
                uid);
    }

    private static JsonObject job(JsonObject job) {
        JsonObject given = job.child(SPEC, "template", "metadata", "labels");
        Map<String, Object> labels = new HashMap<>(jobLabels(job));
        labels.putAll(given);
        JsonObject result = job.withAt(List.of(SPEC, "template", "metadata", "labels"), labels);
        if (!job.has(SPEC, "selector", "matchLabels", JOB_PREFIX + "controller-uid")) {
            result = result.withAt(
                    List.of(SPEC, "selector", "matchLabels", JOB_PREFIX + "controller-uid"), Metadata.uid(job));
        }
        // A Job without labels of its own has those of its pods.
        return job.child("metadata", "labels").equals(given) ? Metadata.with(result, "labels", labels) : result;
    }

    private static JsonObject service(JsonObject given) {
        JsonObject spec = given.has("clusterIP") && !given.has("clusterIPs")
                ? given.with("clusterIPs", List.of(given.text("clusterIP")))
                : given;
        if (spec.text("type").equals("ExternalName")) {
            return spec.without("internalTrafficPolicy");
        }
        spec = spec.has("ipFamilies") ? spec : spec.with("ipFamilies", List.of("IPv4"));
        return spec.has("ipFamilyPolicy") ? spec : spec.with("ipFamilyPolicy", "SingleStack");
    }

    static boolean isExternal(JsonObject spec) {
        return hasNodePorts(spec) || spec.text("type").equals("ClusterIP") && spec.has("externalIPs");
    }

    private static boolean hasNodePorts(JsonObject spec) {
        return spec.text("type").equals("NodePort") || spec.text("type").equals("LoadBalancer");
    }

    /// Keeps the node ports that an update omits, and drops the unchanged fields that a new type does not have.
    private static JsonObject updated(JsonObject given, JsonObject old) {
        List<String> obsolete = new ArrayList<>();
        if (given.text("type").equals("ExternalName")) {
            obsolete.addAll(List.of("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"));
        } else if (!given.text("clusterIP").equals(old.text("clusterIP"))) {
            obsolete.add("clusterIPs");
        }
        if (!given.text("type").equals("LoadBalancer")) {
            obsolete.addAll(List.of("allocateLoadBalancerNodePorts", "loadBalancerClass", "healthCheckNodePort"));
        }
        if (!isExternal(given)) {
            obsolete.add("externalTrafficPolicy");
        }
        obsolete.removeIf(field -> !Objects.equals(given.get(field), old.get(field)));
        JsonObject spec = given.without(obsolete.toArray(String[]::new));
        return hasNodePorts(old) && spec.has("ports") ? spec.with("ports", nodePorts(spec, old)) : spec;
    }

    private static List<JsonObject> nodePorts(JsonObject spec, JsonObject old) {
        Map<String, Object> previous = new HashMap<>();
        old.children("ports").forEach(port -> previous.put(port.text("name"), port.get("nodePort")));
        List<JsonObject> ports = spec.children("ports");
        Set<Object> used = new HashSet<>();
        ports.stream().filter(port -> port.has("nodePort")).forEach(port -> used.add(port.get("nodePort")));
        if (!hasNodePorts(spec)) {
            return new HashSet<>(previous.values()).containsAll(used)
                    ? ports.stream().map(port -> port.without("nodePort")).toList()
                    : ports;
        }
        return ports.stream()
                .map(port -> port.has("nodePort") || used.contains(previous.get(port.text("name")))
                        ? port
                        : port.with("nodePort", previous.get(port.text("name"))))
                .toList();
    }
}
