package network.mycelium.kubernetes.core.workload.compile;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.LabelSelector;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.Workload;
import network.mycelium.kubernetes.core.workload.field.Findings;

/// Compiles NetworkPolicies into the native field `access`.
public final class NetworkRules {
    /// Empty lists would admit everybody. No deployment has this name.
    private static final String NOBODY = "-.-";

    private final ObjectView view;
    private final String namespace;
    private final List<JsonObject> policies;

    NetworkRules(ObjectView view, String namespace) {
        this.view = view;
        this.namespace = namespace;
        this.policies = view.list(Kind.NETWORK_POLICY, namespace).stream()
                .filter(policy -> !policy.has("spec", "policyTypes")
                        || policy.texts("spec", "policyTypes").contains("Ingress"))
                .toList();
    }

    /// Refuses a policy that restricts outgoing connections.
    public static void review(JsonObject policy, Findings findings) {
        if (policy.texts("spec", "policyTypes").contains("Egress")
                && !policy.children("spec", "egress").contains(JsonObject.EMPTY)) {
            findings.refuse(
                    "spec.egress", "Mycelium does not restrict outgoing connections. Remove Egress from policyTypes");
        }
    }

    /// Whether some pods may not connect to pods with these labels.
    boolean isolates(Map<String, String> labels) {
        List<JsonObject> selecting = selecting(labels);
        return !selecting.isEmpty()
                && rules(selecting).noneMatch(rule -> rule.list("from").isEmpty());
    }

    private List<JsonObject> selecting(Map<String, String> labels) {
        return policies.stream()
                .filter(policy ->
                        LabelSelector.of(policy.child("spec", "podSelector")).matches(labels))
                .toList();
    }

    /// A rule for some ports is refused. If one is stored all the same, it allows nothing.
    private static Stream<JsonObject> rules(List<JsonObject> policies) {
        return policies.stream()
                .flatMap(policy -> policy.children("spec", "ingress").stream())
                .filter(rule -> rule.list("ports").isEmpty());
    }

    /// It always has both lists, so that a patch replaces them.
    JsonObject access(Map<String, String> labels) {
        Set<String> services = new TreeSet<>();
        Set<String> namespaces = new TreeSet<>();
        if (isolates(labels)) {
            rules(selecting(labels))
                    .flatMap(rule -> rule.children("from").stream())
                    .filter(peer -> !peer.has("ipBlock"))
                    .forEach(peer -> admit(peer, services, namespaces));
            if (services.isEmpty() && namespaces.isEmpty()) {
                services.add(NOBODY);
            }
        }
        return object("services", services, "namespaces", namespaces);
    }

    private void admit(JsonObject peer, Set<String> services, Set<String> namespaces) {
        LabelSelector pods = LabelSelector.of(peer.child("podSelector"));
        for (String name : namespaces(peer)) {
            if (pods.requirements().isEmpty()) {
                namespaces.add(name);
            } else {
                Workload.all(view, name).stream()
                        .filter(workload -> pods.matches(workload.labels()))
                        .forEach(workload -> services.add(NativeNames.name(workload.key()) + "." + name));
            }
        }
    }

    private List<String> namespaces(JsonObject peer) {
        if (!peer.has("namespaceSelector")) {
            return List.of(namespace);
        }
        LabelSelector selector = LabelSelector.of(peer.child("namespaceSelector"));
        return view.list(Kind.NAMESPACE, "").stream()
                .filter(each -> selector.matches(Metadata.labels(each)))
                .map(Metadata::name)
                .toList();
    }
}
