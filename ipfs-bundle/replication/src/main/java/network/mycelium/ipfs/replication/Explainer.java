package network.mycelium.ipfs.replication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mycelium.ipfs.replication.Explanation.Place;
import network.mycelium.ipfs.replication.keep.Keeper;
import network.mycelium.ipfs.replication.list.Held;
import network.mycelium.ipfs.replication.list.Pages;
import network.mycelium.ipfs.replication.list.Root;
import network.mycelium.ipfs.replication.members.Neighbour;
import network.mycelium.ipfs.replication.members.Surroundings;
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
    private final Surroundings surroundings;
    private final Map<PeerId, Candidate> members = new HashMap<>();
    private final Steward steward;
    private final Threat threat;

    /// @param members that live and keep replicas
    Explainer(SharedList list, Surroundings surroundings, List<Candidate> members, Steward steward, Threat threat) {
        this.list = list;
        this.surroundings = surroundings;
        this.steward = steward;
        this.threat = threat;
        members.forEach(member -> this.members.put(member.peer(), member));
    }

    Overview overview(Keeper keeper) {
        int wanted = 0;
        long missing = 0;
        long misplaced = 0;
        int lost = 0;
        for (Root root : list.ask(Pages::roots)) {
            if (!root.wanted().isEmpty()) {
                wanted++;
                List<Candidate> holders = root.held().keySet().stream()
                        .filter(members::containsKey)
                        .map(members::get)
                        .toList();
                PlacementRule rule = surroundings.rule(root.cid());
                Map<Boolean, List<Candidate>> suiting = holders.stream()
                        .collect(Collectors.partitioningBy(
                                member -> rule.suits(member.peer(), member.trust(), root.storage())));
                int least = rule.least(root.storage());
                missing += Math.max(0, least - suiting.get(true).size());
                misplaced += suiting.get(false).stream()
                        .filter(member -> !root.held().get(member.peer()).pinned())
                        .count();
                lost += holders.isEmpty() && least > 0 ? 1 : 0;
            }
        }
        return new Overview(
                wanted, missing, misplaced, lost, members.size(), keeper.replicas(), keeper.taken(), keeper.quota());
    }

    Explanation explain(Cid cid) {
        Root root = list.ask(pages -> pages.root(cid));
        int replicas = root.wanted().isEmpty() ? 0 : steward.replicas(root, threat);
        Placement placement = steward.placement(root, members.values(), threat);
        List<Place> places = new ArrayList<>();
        Map<PeerId, Neighbour> living = surroundings.living();
        var all = new TreeSet<PeerId>(Rank.of(cid));
        all.addAll(root.held().keySet());
        all.addAll(placement.places());
        for (PeerId peer : all) {
            double trust = living.containsKey(peer) ? living.get(peer).trust() : 0;
            places.add(new Place(peer, root.held().containsKey(peer), trust, why(root, peer, placement)));
        }
        places.sort(Comparator.comparing(place -> !place.there()));
        return new Explanation(
                cid,
                root.bytes(),
                List.copyOf(root.wanted().keySet()),
                root.storage(),
                Math.min(replicas, Math.max(members.size(), root.storage().replicas())),
                root.wanted().isEmpty() ? Optional.empty() : Rank.steward(cid, members.keySet()),
                places,
                surroundings.rule(cid));
    }

    private String why(Root root, PeerId peer, Placement placement) {
        Candidate member = members.get(peer);
        Held held = root.held().get(peer);
        if (member == null) {
            return "not heard now, so another place is sought";
        }
        PlacementRule rule = surroundings.rule(root.cid());
        if (held == null) {
            return "chosen, and has not fetched all yet";
        }
        if (held.pinned()) {
            return "pinned there by a user" + (rule.allows(peer) ? "" : ", though the network wants none there");
        }
        if (root.wanted().isEmpty()) {
            return "nobody wants it to be kept any more: it will go";
        }
        if (!rule.allows(peer)) {
            return "the network wants none there: it goes when another node has proved its own";
        }
        if (rule.on().contains(peer)) {
            return "the network decided so";
        }
        if (member.trust() < root.storage().trust()) {
            return "trusted less than %s content asks for (%.1f): it goes when better places have it"
                    .formatted(root.storage().text(), root.storage().trust());
        }
        return placement.places().contains(peer)
                ? "number %d of %d places"
                        .formatted(
                                placement.places().indexOf(peer) + 1,
                                placement.places().size())
                : "one more than needed: it goes when others have proved theirs";
    }
}
