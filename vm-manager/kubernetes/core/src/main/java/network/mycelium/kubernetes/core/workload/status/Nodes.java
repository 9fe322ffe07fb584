package network.mycelium.kubernetes.core.workload.status;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.compile.Claims;

/// The members as Nodes, and the other objects that have no namespace.
public record Nodes(List<NativeNode> members) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?");
    private static final int SUFFIX = 8;
    private static final int MOST_ADDRESSES = 16;

    private static String name(NativeNode node) {
        return NAME.matcher(node.name()).matches() ? node.name() : "node-" + NativeNames.hash(node.peer(), SUFFIX);
    }

    private Optional<NativeNode> find(String peer) {
        return members.stream().filter(node -> node.peer().equals(peer)).findFirst();
    }

    /// The name of a member's Node.
    String nameOf(String peer) {
        return find(peer).map(Nodes::name).orElse("node-" + NativeNames.hash(peer, SUFFIX));
    }

    /// Empty if it is unknown.
    String addressOf(String peer) {
        return find(peer).map(NativeNode::address).orElse("");
    }

    /// The entries of a load balancer's `ingress`.
    List<JsonObject> ingress() {
        return members.stream()
                .filter(NativeNode::alive)
                .map(node -> node.address().isEmpty() ? object("hostname", name(node)) : object("ip", node.address()))
                .distinct()
                .limit(MOST_ADDRESSES)
                .toList();
    }

    /// Adds the Nodes and the StorageClasses.
    public void derive(DerivedState state) {
        members.forEach(node -> state.put(node(node, state)));
        for (String name : List.of(Claims.LOCAL, Claims.REPLICATED)) {
            JsonObject storageClass = Kind.STORAGE_CLASS
                    .newObject("", name)
                    .with("provisioner", Annotations.PREFIX + name)
                    .with("reclaimPolicy", "Retain")
                    .with("volumeBindingMode", name.equals(Claims.LOCAL) ? "Immediate" : "WaitForFirstConsumer")
                    .with("allowVolumeExpansion", true);
            state.put(Annotations.with(
                    storageClass,
                    "storageclass.kubernetes.io/is-default-class",
                    name.equals(Claims.LOCAL) ? "true" : null));
        }
    }

    private static JsonObject node(NativeNode node, DerivedState state) {
        Map<String, String> labels = new HashMap<>(node.labels());
        labels.put("kubernetes.io/hostname", name(node));
        labels.put("kubernetes.io/os", "linux");
        // An unreachable node reports no architecture.
        String architecture = node.architecture().isEmpty()
                ? state.stored(Kind.NODE, "", name(node)).text("status", "nodeInfo", "architecture")
                : node.architecture();
        if (!architecture.isEmpty()) {
            labels.put("kubernetes.io/arch", architecture);
        }
        node.roles().forEach(role -> labels.put("node-role.kubernetes.io/" + role, "true"));
        List<JsonObject> addresses = new ArrayList<>(List.of(object("type", "Hostname", "address", name(node))));
        if (!node.address().isEmpty()) {
            addresses.addFirst(object("type", "InternalIP", "address", node.address()));
        }
        var conditions = new Conditions(state.stored(Kind.NODE, "", name(node)), state.now)
                .add("Ready", node.alive(), node.alive() ? "NodeReachable" : "NodeUnreachable", "");
        return Metadata.with(Kind.NODE.newObject("", name(node)), "labels", labels)
                .with(
                        "spec",
                        object(
                                "providerID",
                                "mycelium://" + node.peer(),
                                "unschedulable",
                                node.inMaintenance() ? true : null))
                .with(
                        "status",
                        object(
                                "addresses",
                                addresses,
                                "conditions",
                                conditions.list(),
                                "nodeInfo",
                                object(
                                        "operatingSystem",
                                        "linux",
                                        "architecture",
                                        architecture.isEmpty() ? null : architecture)));
    }
}
