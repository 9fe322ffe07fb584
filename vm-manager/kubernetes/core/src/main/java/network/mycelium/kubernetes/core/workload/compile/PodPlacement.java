package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.LabelSelector;

/// Compiles `nodeSelector` and the required affinities into the native field `placement`.
record PodPlacement(Compilation compilation) {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String HOSTNAME = "kubernetes.io/hostname";
    private static final String ROLE = "node-role.kubernetes.io/";
    private static final String OS = "(beta\\.)?kubernetes\\.io/os";
    private static final String ARCH = "(beta\\.)?kubernetes\\.io/arch";
    private static final Set<String> ARCHITECTURES = Set.of("amd64", "arm64", "riscv64");
    /// Nodes show these roles as labels. Any other key with that prefix may be a member's own label.
    private static final Set<String> ROLES = Set.of("sclerotium", "rhizomorph", "hypha");

    JsonObject compile() {
        Map<String, String> labels = new TreeMap<>();
        Set<String> architectures = new TreeSet<>(ARCHITECTURES);
        compilation.pod().pairs("nodeSelector").forEach((key, value) -> {
            if (key.matches(ARCH)) {
                architectures.retainAll(List.of(value));
            } else {
                select(key, value, "nodeSelector", labels);
            }
        });
        String field = "affinity.nodeAffinity." + REQUIRED;
        List<JsonObject> terms = compilation.pod().children("affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms");
        for (JsonObject term : terms) {
            List<JsonObject> expressions = term.children("matchExpressions");
            if (terms.size() > 1
                    || term.has("matchFields")
                    || expressions.isEmpty()
                    || !expressions.stream()
                            .allMatch(each -> admitsLinux(each) || isArchitecture(each) || isSelector(each))) {
                compilation
                        .findings()
                        .refuse(
                                compilation.path(field),
                                "Mycelium supports one term, whose expressions each use In with one value");
            } else {
                expressions.stream()
                        .filter(PodPlacement::isArchitecture)
                        .forEach(each -> architectures.removeIf(
                                name -> each.texts("values").contains(name)
                                        != each.text("operator").equals("In")));
                expressions.stream()
                        .filter(each -> !admitsLinux(each) && !isArchitecture(each))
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
        if (architectures.isEmpty()) {
            compilation
                    .findings()
                    .refuse(
                            compilation.path(terms.isEmpty() ? "nodeSelector" : field),
                            "it allows none of the architectures amd64, arm64 and riscv64");
        }
        return apart(object(
                "labels", labels,
                "roles", roles.isEmpty() ? null : roles,
                "architectures", architectures.equals(ARCHITECTURES) ? null : List.copyOf(architectures)));
    }

    /// Such an expression matches every node.
    private static boolean admitsLinux(JsonObject expression) {
        boolean listsLinux = expression.texts("values").contains("linux");
        return expression.text("key").matches(OS) && expression.text("operator").equals(listsLinux ? "In" : "NotIn");
    }

    private static boolean isSelector(JsonObject expression) {
        return expression.text("operator").equals("In")
                && expression.list("values").size() == 1;
    }

    private static boolean isArchitecture(JsonObject expression) {
        return expression.text("key").matches(ARCH)
                && expression.text("operator").matches("In|NotIn");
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
