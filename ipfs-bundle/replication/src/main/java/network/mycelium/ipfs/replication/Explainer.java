package network.mycelium.ipfs.replication;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import network.mycelium.ipfs.replication.Explanation.Place;
import network.mycelium.ipfs.replication.Explanation.State;
import network.mycelium.ipfs.replication.keep.ReplicaStore;
import network.mycelium.ipfs.replication.list.Held;
import network.mycelium.ipfs.replication.list.Page;
import network.mycelium.ipfs.replication.list.Pages;
import network.mycelium.ipfs.replication.list.Root;
import network.mycelium.ipfs.replication.list.Space;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.ipfs.replication.placement.Candidate;
import network.mycelium.ipfs.replication.placement.Placement;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.placement.Rank;
import network.mycelium.ipfs.replication.placement.Threat;
import network.mycelium.ipfs.replication.talk.SharedList;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Tells people how it stands with replicas, by what this node knows at a moment.
final class Explainer {
    private final SharedList list;
    private final ClusterView surroundings;
    private final Map<PeerId, Candidate> members = new HashMap<>();
    private final Map<PeerId, Boolean> expected = new HashMap<>();
    private final ReplicationController controller;
    private final Threat threat;

    /// @param members that live and keep replicas
    Explainer(
            SharedList list,
            ClusterView surroundings,
            List<Candidate> members,
            ReplicationController controller,
            Threat threat) {
        this.list = list;
        this.surroundings = surroundings;
        this.controller = controller;
        this.threat = threat;
        members.forEach(member -> this.members.put(member.peer(), member));
    }

    List<PinStatus> pins() {
        return list.ask(Pages::roots).stream()
                .filter(root -> !root.wanted().isEmpty())
                .map(this::status)
                .toList();
    }

    private PinStatus status(Root root) {
        return PinStatus.of(root, members.values(), surroundings.rule(root.cid()), this::isExpected);
    }

    private boolean isExpected(PeerId peer) {
        return expected.computeIfAbsent(
                peer,
                any -> !surroundings.hasDeparted(peer)
                        && list.ask(pages -> pages.page(peer, Page.SPACE))
                                .flatMap(Page::space)
                                .filter(Space::closing)
                                .isEmpty());
    }

    Overview overview(ReplicaStore keeper) {
        List<PinStatus> pins = pins();
        return new Overview(
                pins.size(),
                pins.stream().mapToLong(PinStatus::missing).sum(),
                members.size(),
                keeper.replicas(),
                keeper.taken(),
                keeper.quota());
    }

    Explanation explain(Cid cid) {
        Root root = list.ask(pages -> pages.root(cid));
        Optional<PinStatus> status = root.wanted().isEmpty() ? Optional.empty() : Optional.of(status(root));
        Placement placement = controller.placement(root, members.values(), threat);
        var all = new TreeSet<PeerId>(Rank.of(cid));
        all.addAll(root.held().keySet());
        all.removeIf(surroundings::hasDeparted);
        // Nothing is fetched of what nobody pins, or nobody has.
        if (status.filter(pin -> !pin.holders().isEmpty()).isPresent()) {
            all.addAll(placement.places());
        }
        List<Place> places = all.stream()
                .map(peer -> new Place(peer, state(root, peer), why(root, peer, placement)))
                .sorted(Comparator.comparing(Place::state))
                .toList();
        return new Explanation(status, places, surroundings.rule(cid));
    }

    private State state(Root root, PeerId peer) {
        if (!members.containsKey(peer)) {
            return State.UNREACHABLE;
        }
        return root.held().containsKey(peer) ? State.KEPT : State.FETCHING;
    }

    private String why(Root root, PeerId peer, Placement placement) {
        Candidate member = members.get(peer);
        Held held = root.held().get(peer);
        if (member == null) {
            return "it had a replica, which does not count until the node is back";
        }
        PlacementRule rule = surroundings.rule(root.cid());
        if (held == null) {
            return "selected, and still downloading";
        }
        if (held.pinned()) {
            return "pinned there by a user"
                    + (rule.allows(peer) ? "" : ", although a placement rule excludes the node");
        }
        if (root.wanted().isEmpty()) {
            return "no longer pinned: the replica will be removed";
        }
        if (!rule.allows(peer)) {
            return "excluded by a placement rule: removed when another node has proved its replica";
        }
        if (rule.on().contains(peer)) {
            return "required by a placement rule";
        }
        if (member.trust() < root.storage().trust()) {
            return "trusted less than %s content requires (%.1f): removed when trusted nodes have replicas"
                    .formatted(root.storage().text(), root.storage().trust());
        }
        return placement.places().contains(peer)
                ? "rank %d of %d replicas"
                        .formatted(
                                placement.places().indexOf(peer) + 1,
                                placement.places().size())
                : "surplus replica: removed when other nodes have proved theirs";
    }
}
