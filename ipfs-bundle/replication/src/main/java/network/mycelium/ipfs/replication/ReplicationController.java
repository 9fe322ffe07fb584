package network.mycelium.ipfs.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.ipfs.replication.list.Root;
import network.mycelium.ipfs.replication.placement.Candidate;
import network.mycelium.ipfs.replication.placement.Layout;
import network.mycelium.ipfs.replication.placement.Placement;
import network.mycelium.ipfs.replication.placement.Placement.Holding;
import network.mycelium.ipfs.replication.placement.Placement.Wish;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.placement.Rank;
import network.mycelium.ipfs.replication.placement.Strategy;
import network.mycelium.ipfs.replication.placement.Threat;
import network.mycelium.ipfs.replication.wire.Answer.Outcome;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Places the replicas of the roots whose steward is this node. The steward is the first live member in a root's
/// rendezvous order. Two concurrent stewards cause one surplus replica. Time comes as ticks. Thread-safe.
final class ReplicationController {
    /// Ticks for which a node is not asked again that had no room, or did not do what it took on.
    private static final int REFUSED = 10;
    /// Ticks in which it should have fetched something small.
    private static final int PATIENCE = 4;
    /// Bytes for which it has a tick more: what a slow, shared uplink carries. A fetch that stalls ends by itself.
    private static final long PER_TICK = 1 << 20;
    /// Content of this size is copied in turn, so that it leaves its origin once.
    private static final long LARGE = 4 << 20;

    /// What should be asked of whom.
    record Plan(Map<PeerId, List<Cid>> keep, Map<PeerId, List<Cid>> leave) {
        boolean isEmpty() {
            return keep.isEmpty() && leave.isEmpty();
        }
    }

    private record Asked(Cid root, PeerId peer) {}

    /// @param since the tick at which it was taken on
    /// @param last the tick at which it was asked about
    private record Progress(int since, int last) {}

    private final PeerId self;
    private final Strategy strategy;
    private final Layout layout;
    private final Function<Cid, PlacementRule> rules;
    private final Map<Asked, Progress> coming = new HashMap<>();
    /// Who was asked at this tick to let something go.
    private final Set<Asked> leaving = new HashSet<>();
    /// Until which tick somebody is not asked.
    private final Map<Asked, Integer> refused = new HashMap<>();

    private int tick;

    /// @param rules what the network decided about a root
    ReplicationController(PeerId self, Strategy strategy, Layout layout, Function<Cid, PlacementRule> rules) {
        this.self = self;
        this.strategy = strategy;
        this.layout = layout;
        this.rules = rules;
    }

    synchronized void tick() {
        tick++;
        refused.values().removeIf(until -> until <= tick);
        leaving.clear();
    }

    int replicas(Root root, Threat threat) {
        return strategy.replicas(root.storage(), root.demand(), threat);
    }

    /// @param members that live and keep replicas, this node included
    synchronized Plan plan(Collection<Root> roots, Collection<Candidate> members, Threat threat) {
        Map<PeerId, List<Cid>> keep = new HashMap<>();
        Map<PeerId, List<Cid>> leave = new HashMap<>();
        List<PeerId> living = members.stream().map(Candidate::peer).toList();
        Set<Asked> current = new HashSet<>();
        for (Root root : roots) {
            if (root.wanted().isEmpty()
                    || !Rank.controller(root.cid(), living).filter(self::equals).isPresent()) {
                continue;
            }
            Placement placement = placement(root, members, threat, holdings(root, living, current));
            for (PeerId peer : fetchers(root, placement.fetch(), living)) {
                Progress progress = coming.get(new Asked(root.cid(), peer));
                if (progress == null || progress.last < tick) {
                    keep.computeIfAbsent(peer, any -> new ArrayList<>()).add(root.cid());
                }
            }
            for (PeerId peer : placement.leave()) {
                if (leaving.add(new Asked(root.cid(), peer))) {
                    leave.computeIfAbsent(peer, any -> new ArrayList<>()).add(root.cid());
                }
            }
        }
        coming.keySet().retainAll(current);
        return new Plan(keep, leave);
    }

    /// Those who fetch now. The first replica of large content comes from the origin, and each replica feeds one more.
    private List<PeerId> fetchers(Root root, List<PeerId> lacking, List<PeerId> living) {
        if (root.bytes() < LARGE) {
            return lacking;
        }
        long holders = living.stream().filter(root.held()::containsKey).count();
        Map<Boolean, List<PeerId>> started = lacking.stream()
                .collect(Collectors.partitioningBy(peer -> coming.containsKey(new Asked(root.cid(), peer))));
        return Stream.concat(started.get(true).stream(), started.get(false).stream())
                .limit(Math.max(started.get(true).size(), Math.max(1, holders - 1)))
                .toList();
    }

    /// The placement of a root's replicas, which does not depend on the steward.
    synchronized Placement placement(Root root, Collection<Candidate> members, Threat threat) {
        List<PeerId> living = members.stream().map(Candidate::peer).toList();
        return placement(root, members, threat, holdings(root, living, new HashSet<>()));
    }

    private Placement placement(Root root, Collection<Candidate> members, Threat threat, Map<PeerId, Holding> now) {
        var wish = new Wish(
                root.cid(), root.storage(), replicas(root, threat), root.bytes(), layout, rules.apply(root.cid()));
        return Placement.of(wish, willing(root, members), now);
    }

    private Collection<Candidate> willing(Root root, Collection<Candidate> members) {
        if (refused.isEmpty()) {
            return members;
        }
        return members.stream()
                .filter(member -> root.held().containsKey(member.peer())
                        || !refused.containsKey(new Asked(root.cid(), member.peer())))
                .toList();
    }

    /// @param current gets what is still being fetched
    private Map<PeerId, Holding> holdings(Root root, List<PeerId> living, Set<Asked> current) {
        Map<PeerId, Holding> now = new HashMap<>();
        for (PeerId peer : coming.isEmpty() ? List.<PeerId>of() : living) {
            var asked = new Asked(root.cid(), peer);
            Progress progress = root.held().containsKey(peer) ? null : coming.get(asked);
            if (progress != null && tick - progress.since > PATIENCE + root.bytes() / PER_TICK) {
                refused.put(asked, tick + REFUSED);
            } else if (progress != null) {
                now.put(peer, Holding.COMING);
                current.add(asked);
            }
        }
        root.held().forEach((peer, held) -> now.put(peer, held.pinned() ? Holding.PINNED : Holding.HELD));
        return now;
    }

    /// What somebody answered who was asked to keep something.
    synchronized void answered(PeerId peer, Cid root, Outcome outcome) {
        var asked = new Asked(root, peer);
        switch (outcome) {
            case LATER ->
                coming.merge(asked, new Progress(tick, tick), (old, now) -> new Progress(old.since, now.last));
            case NO_ROOM, DENIED -> {
                coming.remove(asked);
                refused.put(asked, tick + REFUSED);
            }
            case DONE, UNKNOWN -> coming.remove(asked);
        }
    }
}
