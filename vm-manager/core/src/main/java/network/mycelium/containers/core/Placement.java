package network.mycelium.containers.core;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.resources.NodeSelector;

/// Which nodes may run it, and which of them had better.
///
/// @param roles of which a node has one; empty for any
/// @param labels that a node has all
/// @param spread a label such as `zone`, over whose values replicas are spread; empty: over nodes
/// @param most replicas for each value of that label; 0: any
/// @param grant the ID of the market request in whose grant it runs; empty for none
/// @param architectures of which a node has one, such as `arm64`; empty for any
/// @param imageArchitectures those that all its images have; empty if they were not recorded
public record Placement(
        List<String> roles,
        Map<String, String> labels,
        String spread,
        int most,
        List<Preference> prefer,
        Optional<String> grant,
        List<String> architectures,
        List<String> imageArchitectures) {
    /// The roles and labels that it requires.
    public NodeSelector selector() {
        return NodeSelector.of(roles, labels);
    }

    /// The architectures that it asks for and its images have; empty for any.
    ///
    /// @throws IllegalArgumentException if there is none
    public List<String> usableArchitectures() {
        if (architectures.isEmpty() || imageArchitectures.isEmpty()) {
            return architectures.isEmpty() ? imageArchitectures : architectures;
        }
        List<String> both =
                imageArchitectures.stream().filter(architectures::contains).toList();
        if (both.isEmpty()) {
            throw new IllegalArgumentException("placement.architectures: it asks for %s, but it can run only on %s."
                    .formatted(String.join(" or ", architectures), String.join(" or ", imageArchitectures)));
        }
        return both;
    }

    /// @param members a peer id, or `KEY=VALUE` for all that have this label
    /// @param weight 1 to 100
    public record Preference(String members, int weight) {}
}
