package network.mycelium.node.resources;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The conditions that a node must meet. Directives, deployments, orders, sealed statements, market requests and jobs
/// each store their conditions in their own form, and match them through this class. An empty condition accepts every
/// node. A selector is a view that does not copy its collections, because a scheduler creates one for each node.
///
/// @param roles of which a node has one
/// @param labels all of which a node has, with the same values
/// @param architectures of which a node has one, such as `arm64`
public record NodeSelector(Collection<String> roles, Map<String, String> labels, Collection<String> architectures) {
    /// For any architecture.
    public static NodeSelector of(Collection<String> roles, Map<String, String> labels) {
        return new NodeSelector(roles, labels, List.of());
    }

    /// For any role and architecture.
    public static NodeSelector ofLabels(Map<String, String> labels) {
        return of(List.of(), labels);
    }

    /// For any role and labels.
    public static NodeSelector ofArchitectures(Collection<String> architectures) {
        return new NodeSelector(List.of(), Map.of(), architectures);
    }

    /// Whether a node has the roles and labels. Only a reachable node reports its architecture, so that is a separate
    /// check: [#acceptsArchitecture].
    public boolean selects(Collection<String> nodeRoles, Map<String, String> nodeLabels) {
        return acceptsRoles(nodeRoles) && acceptsLabels(nodeLabels);
    }

    /// Whether a node has one of the roles.
    public boolean acceptsRoles(Collection<String> nodeRoles) {
        return roles.isEmpty() || !Collections.disjoint(roles, nodeRoles);
    }

    /// Whether a node has all labels.
    public boolean acceptsLabels(Map<String, String> nodeLabels) {
        return missingLabel(nodeLabels).isEmpty();
    }

    /// The key of the first label that a node lacks, or has with another value.
    public Optional<String> missingLabel(Map<String, String> nodeLabels) {
        for (Map.Entry<String, String> label : labels.entrySet()) {
            if (!label.getValue().equals(nodeLabels.get(label.getKey()))) {
                return Optional.of(label.getKey());
            }
        }
        return Optional.empty();
    }

    /// Whether a node certainly has one of the architectures.
    ///
    /// @param architecture empty if it is unknown
    public boolean acceptsArchitecture(Optional<String> architecture) {
        return architectures.isEmpty()
                || architecture.filter(architectures::contains).isPresent();
    }

    /// Whether a node certainly has none of the architectures.
    ///
    /// @param architecture empty if it is unknown
    public boolean excludesArchitecture(Optional<String> architecture) {
        return architecture.isPresent() && !acceptsArchitecture(architecture);
    }

    /// Whether the two require different values of a label, so that no node meets both. Roles cannot show that,
    /// because a node can have several.
    public boolean contradicts(NodeSelector other) {
        return labels.entrySet().stream()
                .anyMatch(
                        label -> !label.getValue().equals(other.labels.getOrDefault(label.getKey(), label.getValue())));
    }
}
