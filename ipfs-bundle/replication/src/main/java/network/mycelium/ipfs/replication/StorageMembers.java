package network.mycelium.ipfs.replication;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.ipfs.replication.list.Pages;
import network.mycelium.ipfs.replication.list.Space;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.ipfs.replication.members.ClusterView.Rights;
import network.mycelium.ipfs.replication.members.Neighbour;
import network.mycelium.ipfs.replication.placement.Candidate;
import network.mycelium.ipfs.replication.placement.Rank;
import network.mycelium.ipfs.replication.talk.ReplicationRpc;
import network.mycelium.ipfs.replication.talk.SharedList;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// The live members that store replicas. Thread-safe.
final class StorageMembers {
    /// Who may ask for replicas of a root: its steward, and those who would be it if others see fewer nodes living.
    private static final int STEWARDS = 3;

    private final Host host;
    private final SharedList list;
    private final ClusterView surroundings;

    StorageMembers(Host host, SharedList list, ClusterView surroundings) {
        this.host = host;
        this.list = list;
        this.surroundings = surroundings;
    }

    /// With what they told of their space, and how far this node trusts them.
    List<Candidate> candidates() {
        Map<PeerId, Space> spaces = list.ask(Pages::spaces);
        List<Candidate> all = new ArrayList<>();
        surroundings.living().forEach((peer, member) -> {
            Space space = spaces.get(peer);
            Rights rights = surroundings.rights(peer);
            if (space != null && !space.closing() && rights.takesPart()) {
                all.add(candidate(member, space, rights));
            }
        });
        return all;
    }

    private static Candidate candidate(Neighbour member, Space space, Rights rights) {
        return new Candidate(
                member.peer(),
                member.trust(),
                rights.mayRead() ? space.free() : -1,
                space.full(),
                space.load(),
                member.region(),
                member.sponsor(),
                member.tier());
    }

    /// Whom to tell news and to compare with: also those who told nothing yet.
    Set<PeerId> partners() {
        Map<PeerId, Space> spaces = list.ask(Pages::spaces);
        Set<PeerId> partners = new HashSet<>(surroundings.living().keySet());
        partners.remove(host.id());
        partners.removeIf(peer -> !spaces.containsKey(peer)
                && host.peer(peer)
                        .filter(known -> known.protocols().contains(ReplicationRpc.PROTOCOL))
                        .isEmpty());
        return partners;
    }

    /// Whether somebody may decide about a root.
    boolean isSteward(PeerId peer, Cid root, List<Candidate> members) {
        return members.stream()
                .map(Candidate::peer)
                .sorted(Rank.of(root))
                .limit(STEWARDS)
                .anyMatch(peer::equals);
    }
}
