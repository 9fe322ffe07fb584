package network.mycelium.containers.provider.directive;

import java.util.Collection;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.resources.NodeSelector;

/// Tells which members a deployment's `placement` rules out by their roles and labels. Thread-safe.
public record NodeSelection(Director director, NetworkIdentity identity) {
    /// False for a member that this node does not know.
    public boolean excludes(Directive directive, String peer) {
        NodeSelector selector = directive.selector().nodes();
        return identity.member(PeerId.parse(peer))
                .filter(member ->
                        !selector.selects(selector.roles().isEmpty() ? Set.of() : roles(member), member.labels()))
                .isPresent();
    }

    /// With the automatic roles that it reports.
    public Collection<String> roles(Member member) {
        return director.nodes().stream()
                .filter(node -> node.peer().equals(member.peer().toString()))
                .<Collection<String>>map(NodeReport::roles)
                .findFirst()
                .orElse(member.roles());
    }
}
