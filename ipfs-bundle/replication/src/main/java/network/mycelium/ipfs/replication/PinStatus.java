package network.mycelium.ipfs.replication;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.ipfs.replication.list.Root;
import network.mycelium.ipfs.replication.list.Wanted.Origin;
import network.mycelium.ipfs.replication.placement.Candidate;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.placement.Rank;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// How well one pinned root is replicated. Commands and the health check all report this.
///
/// @param owners the keys that pinned it, also departed ones
/// @param holders the reachable members that store all of it
/// @param wanted the replicas that its class asks for
/// @param limit why the reachable nodes cannot give it that many; empty if they can
/// @param canGrow whether a reachable node that lacks it could store it
public record PinStatus(
        Cid root,
        StorageClass storage,
        long bytes,
        List<PeerId> owners,
        List<PeerId> holders,
        int wanted,
        State state,
        String reason,
        Optional<String> limit,
        boolean canGrow) {
    public enum State {
        /// It has the replicas that its class asks for.
        OK,
        /// It has fewer, but as many as the nodes of this network allow.
        LIMITED,
        /// It has fewer than it could have.
        DEGRADED,
        /// No reachable member stores it.
        UNAVAILABLE;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        public boolean isProblem() {
            return this == DEGRADED || this == UNAVAILABLE;
        }
    }

    public int missing() {
        return Math.max(0, wanted - holders.size());
    }

    /// @param members the reachable members that take part in replication
    /// @param expected whether an unreachable member should be back: it has neither departed nor stopped in order
    static PinStatus of(Root root, Collection<Candidate> members, PlacementRule rule, Predicate<PeerId> expected) {
        Set<PeerId> reachable = members.stream().map(Candidate::peer).collect(Collectors.toSet());
        Set<PeerId> listed = root.held().keySet();
        List<PeerId> holders = listed.stream()
                .filter(reachable::contains)
                .sorted(Rank.of(root.cid()))
                .toList();
        long away = listed.stream()
                .filter(peer -> !reachable.contains(peer) && expected.test(peer))
                .count();
        List<Candidate> able = members.stream()
                .filter(member -> member.acceptsReplicas() || listed.contains(member.peer()))
                .toList();
        long possible = root.storage().andLower().stream()
                .mapToLong(storage -> Math.min(storage.replicas(), suiting(able, rule, storage)))
                .max()
                .orElseThrow();
        int wanted = rule.least(root.storage());
        String count = "%d of %d replicas".formatted(holders.size(), wanted);
        String cause = able.size() < wanted
                ? "too few nodes store replicas (%d)".formatted(able.size())
                : "too few nodes are trusted enough for the class %s (%d)"
                        .formatted(root.storage().text(), suiting(able, rule, root.storage()));
        Optional<String> limit = possible < wanted
                ? Optional.of("%d of %d replicas: %s".formatted(possible, wanted, cause))
                : Optional.empty();
        State state;
        String reason;
        if (holders.size() >= wanted) {
            state = State.OK;
            reason = count;
        } else if (holders.isEmpty()) {
            state = State.UNAVAILABLE;
            reason = count + ": no reachable node stores it";
        } else if (holders.size() < possible) {
            state = State.DEGRADED;
            reason = count + ": other nodes are still fetching it, or have no space for it";
        } else if (away > 0) {
            state = State.DEGRADED;
            reason = "%s: %d more on unreachable nodes, and no other node can take over".formatted(count, away);
        } else {
            state = State.LIMITED;
            reason = count + ": " + cause;
        }
        List<PeerId> owners =
                root.origins().stream().map(Origin::owner).distinct().sorted().toList();
        return new PinStatus(
                root.cid(),
                root.storage(),
                root.bytes(),
                owners,
                holders,
                wanted,
                state,
                reason,
                limit,
                holders.size() < possible);
    }

    private static long suiting(List<Candidate> members, PlacementRule rule, StorageClass storage) {
        return members.stream()
                .filter(member -> rule.suits(member.peer(), member.trust(), storage))
                .count();
    }
}
