package network.mycelium.containers.provider.replicated;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.Architectures;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Ordinals;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.core.mirror.CopyNodes;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.directive.NodeSelection;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Rendezvous;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// What the signed deployments say about replicated volumes and their nodes. Thread-safe.
record StorageNodes(Director director, NetworkIdentity identity, String self) {
    /// A deployment as one of its instances runs it.
    record Signed(Directive directive, Deployment deployment) {}

    /// Also if it is scaled to 0.
    Optional<Signed> signed(VolumeName name) {
        return directive(name).flatMap(directive -> {
            try {
                return Directed.document(directive)
                        .map(text -> Directed.ofInstance(name.instance(), Document.parse(text)))
                        .map(document -> new Signed(directive, document.deployment()));
            } catch (IllegalArgumentException e) {
                System.getLogger(StorageNodes.class.getName())
                        .log(Level.DEBUG, "{0} cannot be read: {1}", directive.key(), e.getMessage());
                return Optional.empty();
            }
        });
    }

    private Optional<Directive> directive(VolumeName name) {
        return director.directives().stream()
                .filter(one -> Ordinals.covers(one, name.key()))
                .findFirst();
    }

    /// How its deployment mounts it; empty unless as a replicated volume.
    Optional<Volume> declared(VolumeName name) {
        return signed(name)
                .flatMap(one -> name.in(one.deployment))
                .filter(one -> one.mirroring().isPresent());
    }

    String name(String peer) {
        return member(peer).map(Member::name).orElse(peer);
    }

    /// The peer ID of a node that may have changed its key.
    String present(String peer) {
        return member(peer).map(one -> one.peer().toString()).orElse(peer);
    }

    private Optional<Member> member(String peer) {
        try {
            return identity.member(PeerId.parse(peer));
        } catch (IllegalArgumentException _) {
            // A record can contain any text.
            return Optional.empty();
        }
    }

    boolean isMember(String peer) {
        return member(peer).filter(one -> !one.revoked()).isPresent();
    }

    boolean isOperator(String peer) {
        return member(peer).filter(one -> one.hasAccess(Access.FULL)).isPresent();
    }

    /// Whether the volume's signed deployment may run on a node.
    boolean selects(VolumeName name, String peer) {
        return directive(name)
                .flatMap(directive -> member(peer).filter(one -> selects(directive.selector(), one, roles(one))))
                .isPresent();
    }

    private Collection<String> roles(Member member) {
        return new NodeSelection(director, identity).roles(member);
    }

    private static boolean selects(Directive.Selector selector, Member member, Collection<String> roles) {
        return member.hasAccess(Access.STANDARD)
                // An unreachable node reports no architecture.
                && selector.nodes().selects(roles, member.labels());
    }

    /// A copy is on a node that can take over from it. A node that has just restarted keeps its copies.
    private static boolean mayRun(Directive directive, NodeReport node) {
        return !directive.selector().nodes().excludesArchitecture(Architectures.find(node));
    }

    Set<String> reachable() {
        return director.liveNodes().stream().map(NodeReport::peer).collect(Collectors.toSet());
    }

    /// Where the copies of a volume may be.
    ///
    /// @param preferred nodes that have the deployment's other volumes, without which a node cannot run it
    CopyNodes of(VolumeName name, Set<String> preferred) {
        Optional<Directive> directive = directive(name);
        Directive.Selector selector = directive.map(Directive::selector).orElse(Directive.Selector.EVERY);
        String label = directive.map(one -> one.spread().label()).orElse("");
        Map<String, String> zones = new HashMap<>();
        Set<String> reachable = new HashSet<>();
        Set<String> eligible = new HashSet<>();
        for (NodeReport node : director.nodes()) {
            Optional<Member> member = member(node.peer()).filter(one -> selects(selector, one, node.roles()));
            member.ifPresent(one -> zones.put(node.peer(), one.labels().getOrDefault(label, "")));
            if (node.alive() || node.peer().equals(self)) {
                reachable.add(node.peer());
                // Without a directive the container is about to stop.
                if (member.isPresent()
                        && node.maintenance().isEmpty()
                        && directive.isPresent()
                        && mayRun(directive.get(), node)) {
                    eligible.add(node.peer());
                }
            }
        }
        // Each zone gets one copy before any gets a second.
        Map<String, Integer> inZone = new HashMap<>(Map.of(zones.getOrDefault(self, ""), 1));
        Map<String, Integer> rank = new HashMap<>();
        List<String> ordered = new ArrayList<>(Rendezvous.order(name.instance(), eligible));
        ordered.forEach(peer -> rank.put(peer, peer.equals(self) ? 0 : inZone.merge(zones.get(peer), 1, Integer::sum)));
        ordered.sort(Comparator.<String, Boolean>comparing(peer -> !preferred.contains(peer))
                .thenComparing(rank::get));
        return new CopyNodes(ordered, Set.copyOf(zones.keySet()), reachable);
    }
}
