package network.mycelium.component.director.instance;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.state.StateView;

/// The nodes that have the data of the instances with the layout [ReplicaLayout#TOGETHER], for directives that do
/// not declare their shared data. See [SharedDataNodes] for the others.
final class DataGroups {
    private final StateView state;

    /// For each group, the owner of each member's data by the member's key.
    private final Map<String, Map<String, String>> owners = new HashMap<>();

    DataGroups(Collection<Directive> instances, StateView state) {
        this.state = state;
        instances.stream()
                .filter(DataGroups::isMember)
                .forEach(one -> state.bindings(one).stream()
                        .filter(binding -> binding.replica() == 0)
                        .forEach(binding -> owners.computeIfAbsent(group(one), _ -> new HashMap<>())
                                .put(one.key(), binding.owner())));
    }

    private static boolean isMember(Directive directive) {
        return directive.spread().layout() == ReplicaLayout.TOGETHER
                && directive.state().shared().isEmpty();
    }

    private static String group(Directive directive) {
        return directive.component() + "/" + directive.spread().label();
    }

    /// Where the rest of the instance's group has its data; empty if it has none, or the instance is in no group.
    private Set<String> nodes(Directive directive) {
        if (!isMember(directive)) {
            return Set.of();
        }
        Map<String, String> members = new HashMap<>(owners.getOrDefault(group(directive), Map.of()));
        String own = members.remove(directive.key());
        Set<String> nodes = members.isEmpty() ? state.holders(group(directive)) : Set.copyOf(members.values());
        return members.isEmpty() && own != null && nodes.contains(own) ? Set.of(own) : nodes;
    }

    /// Why the instance's shared data excludes a node; empty if it does not.
    String objection(Directive directive, String peer) {
        Set<String> nodes = nodes(directive);
        if (nodes.isEmpty() || nodes.equals(Set.of(peer))) {
            return "";
        }
        String names = nodes.stream().map(state::name).sorted().collect(Collectors.joining(" and "));
        return nodes.size() == 1
                ? "does not have the shared data, which is on " + names
                : "may not have the current shared data, of which %s have copies".formatted(names);
    }
}
