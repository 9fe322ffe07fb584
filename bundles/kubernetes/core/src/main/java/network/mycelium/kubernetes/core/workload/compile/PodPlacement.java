package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.LabelSelector;

/// Compiles `nodeSelector` and the required affinities into the native field `placement`.
record PodPlacement(Compilation compilation) {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String HOSTNAME = "kubernetes.io/hostname";

    JsonObject compile() {
        Map<String, String> labels = new TreeMap<>();
        compilation.pod().pairs("nodeSelector").forEach((key, value) -> select(key, value, "nodeSelector", labels));
        String field = "affinity.nodeAffinity." + REQUIRED;
        List<JsonObject> terms = compilation.pod().children("affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms");
        for (JsonObject term : terms) {
            List<JsonObject> expressions = term.children("matchExpressions");
            if (terms.size() > 1
                    || term.has("matchFields")
                    || expressions.isEmpty()
                    || !expressions.stream()
                            .allMatch(each -> each.text("operator").equals("In")
                                    && each.list("values").size() == 1)) {
                compilation
                        .findings()
                        .refuse(
                                compilation.path(field),
                                "Mycelium supports one term, whose expressions each use In with one value");
            } else {
                expressions.forEach(
                        each -> select(each.text("key"), each.texts("values").getFirst(), field, labels));
            }
        }
        return apart(object("labels", labels));
    }

    private void select(String key, String value, String field, Map<String, String> labels) {
        String path = compilation.path(field);
        if (key.equals(HOSTNAME)) {
            compilation
                    .findings()
                    .refuse(path, "Mycelium does not select by %s. Give the node a label of its own".formatted(key));
        } else if (key.matches("(beta\\.)?kubernetes\\.io/arch")) {
            compilation.findings().warn(path, key + " is ignored by Mycelium");
        } else if (!(key.matches("(beta\\.)?kubernetes\\.io/os") && value.equals("linux"))
                && !labels.computeIfAbsent(key, _ -> value).equals(value)) {
            compilation.findings().refuse(path, "no node has two values for the label " + key);
        }
    }

    private JsonObject apart(JsonObject selected) {
        JsonObject placement = selected;
        for (JsonObject term : compilation.pod().children("affinity", "podAntiAffinity", REQUIRED)) {
            String topology = term.text("topologyKey");
            boolean isOwn = term.has("labelSelector")
                    && LabelSelector.of(term.child("labelSelector"))
                            .matches(compilation.workload().labels())
                    && !term.has("namespaceSelector")
                    && term.texts("namespaces").stream()
                            .allMatch(compilation.workload().key().namespace()::equals);
            if (!isOwn || !topology.equals(HOSTNAME) && placement.has("spread")) {
                compilation
                        .findings()
                        .refuse(
                                compilation.path("affinity.podAntiAffinity." + REQUIRED),
                                "Mycelium only keeps the pods of one workload apart, by host name and by one other label");
            }
            placement = topology.equals(HOSTNAME)
                    ? placement.with("perNode", 1)
                    : placement.with("spread", topology).with("most", 1);
        }
        return placement;
    }
}
