package network.mycelium.component.director.member;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.identity.OwnerPolicy;

/// The line of a node's report that lists the components which its owner lets the network direct there. A node without
/// a policy has no such line.
public record PolicyReport(Optional<OwnerPolicy> policy) {
    /// What a node that lends loads by itself. `jobs` loads `wasm` for each task that requires it.
    public static final List<String> FOR_LENDING = List.of("market", "jobs");

    private static final String KEY = "permitted components";
    private static final String NONE = "(none)";

    /// The status of this node's report, with that line.
    public Map<String, String> addTo(Map<String, String> status) {
        Map<String, String> all = new TreeMap<>(status);
        policy.map(OwnerPolicy::components)
                .ifPresent(names -> all.put(KEY, names.isEmpty() ? NONE : String.join(" ", names)));
        return all;
    }

    /// The same members. This node follows its policy before it has reported it.
    public List<LiveMember> addTo(List<LiveMember> members, String self) {
        return policy.isEmpty()
                ? members
                : members.stream()
                        .map(one -> one.peer().equals(self)
                                ? new LiveMember(
                                        one.member(),
                                        one.state().with(addTo(one.state().status())),
                                        one.roles(),
                                        one.maintained(),
                                        one.atMillis())
                                : one)
                        .toList();
    }

    /// Whether the network may direct a component to this node.
    public boolean permits(String component) {
        return policy.isEmpty() || policy.get().components().contains(component);
    }

    /// Whether the network may direct a component to the node that reports this status.
    public static boolean permits(Map<String, String> status, String component) {
        String line = status.get(KEY);
        return line == null || List.of(line.split(" ", -1)).contains(component);
    }

    /// Whether this node loads a component because of its policy.
    public boolean loads(String component) {
        return policy.filter(OwnerPolicy::lends).isPresent() && FOR_LENDING.contains(component);
    }

    /// Why a node is not selected.
    public static String refusal(String component) {
        return "its owner's policy refuses directives for " + component;
    }
}
