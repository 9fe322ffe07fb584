package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.LabelSelector;

/// Compiles `nodeSelector` and the required affinities into the native field `placement`.
record PodPlacement(Compilation compilation) {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String HOSTNAME = "kubernetes.io/hostname";
    private static final String ROLE = "node-role.kubernetes.io/";
    private static final String OS = "(beta\\.)?kubernetes\\.io/os";
    private static final String ARCH = "(beta\\.)?kubernetes\\.io/arch";
    /// Nodes show these roles as labels. Any other key with that prefix may be a member's own label.
    private static final Set<String> ROLES = Set.of("sclerotium", "rhizomorph", "hypha");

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
                    || !expressions.stream().allMatch(each -> admitsLinux(each) || isSelector(each))) {
                compilation
                        .findings()
                        .refuse(
                                compilation.path(field),
                                "Mycelium supports one term, whose expressions each use In with one value");
            } else {
                expressions.stream()
                        .filter(each -> !admitsLinux(each))
                        .forEach(each ->
                                select(each.text("key"), each.texts("values").getFirst(), field, labels));
            }
        }
        List<String> roles = ROLES.stream()
                .filter(role -> "true".equals(labels.get(ROLE + role)))
                .toList();
        roles.forEach(role -> labels.remove(ROLE + role));
        if (roles.size() > 1) {
            compilation.findings().refuse(compilation.path("nodeSelector"), "Mycelium selects by one role at most");
        }
        return apart(object("labels", labels, "roles", roles.isEmpty() ? null : roles));
    }

    /// Such an expression matches every node.
    private static boolean admitsLinux(JsonObject expression) {
        boolean listsLinux = expression.texts("values").contains("linux");
        return expression.text("key").matches(OS) && expression.text("operator").equals(listsLinux ? "In" : "NotIn");
    }

    private static boolean isSelector(JsonObject expression) {
        int values = expression.list("values").size();
        return expression.text("operator").equals("In")
                && (values == 1 || values > 1 && expression.text("key").matches(ARCH));
    }

    private void select(String key, String value, String field, Map<String, String> labels) {
        String path = compilation.path(field);
        if (key.equals(HOSTNAME)) {
            compilation
                    .findings()
                    .refuse(
                            path,
                            "Mycelium does not select by %s. Run `mycelium network label NODE KEY=VALUE`, and select that label"
                                    .formatted(key));
        } else if (key.matches(ARCH)) {
            compilation.findings().warn(path, key + " is ignored by Mycelium");
        } else if (!(key.matches(OS) && value.equals("linux"))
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
