package network.mycelium.ipfs.replication.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Where the replicas of one root belong, and what must happen for that.
///
/// Who has a replica keeps it while it is trusted; new places are chosen by rendezvous. So the loss of a node moves its
/// own replicas alone, and nothing moves because a node came. A replica goes only after all that should be there are.
///
/// @param places where it should be
/// @param fetch those of them that lack it
/// @param leave who has one that is not needed there, or may not be there
public record Placement(List<PeerId> places, List<PeerId> fetch, List<PeerId> leave) {
    /// How a member stands to a replica now.
    public enum Holding {
        /// Somebody pinned it there: it stays whatever is decided here.
        PINNED,
        HELD,
        /// It was asked to fetch it.
        COMING
    }

    /// What is wanted for a root.
    ///
    /// @param replicas how many there should be
    /// @param bytes of all that belongs to it
    /// @param rule what the network decided
    public record Wish(Cid root, StorageClass storage, int replicas, long bytes, Layout layout, PlacementRule rule) {}

    /// @param living who can keep replicas
    /// @param now who has it, or fetches it; those who do not live are ignored
    public static Placement of(Wish wish, Collection<Candidate> living, Map<PeerId, Holding> now) {
        Comparator<PeerId> rank = Rank.of(wish.root);
        List<Candidate> left = new ArrayList<>(living.stream()
                .filter(member -> now.containsKey(member.peer()) || member.free() >= wish.bytes)
                .sorted(Comparator.comparing(Candidate::peer, rank))
                .toList());
        List<PeerId> places = new ArrayList<>();
        Map<Object, Integer> groups = new HashMap<>();
        List<PeerId> decided = wish.rule.on();
        Comparator<Candidate> order = Comparator.<Candidate>comparingInt(
                        member -> decided.contains(member.peer()) ? 0 : 1)
                .thenComparingInt(member -> groups.getOrDefault(wish.layout.group(member), 0))
                .thenComparingInt(member -> standing(now.get(member.peer())))
                .thenComparingInt(member -> now.containsKey(member.peer()) ? 0 : wish.layout.cost(member));
        boolean enough = false;
        // Where too few nodes are trusted enough, a class still gets the replicas that a lower class would get.
        for (StorageClass storage : wish.storage.andLower()) {
            int count = storage == wish.storage ? Math.max(wish.replicas, decided.size()) : storage.replicas();
            List<Candidate> suiting = new ArrayList<>(left);
            suiting.removeIf(member -> !wish.rule.suits(member.peer(), member.trust(), storage));
            while (places.size() < count && !suiting.isEmpty()) {
                // The first of equals, so the one of the best rank.
                Candidate best = suiting.stream().min(order).orElseThrow();
                suiting.remove(best);
                left.remove(best);
                places.add(best.peer());
                groups.merge(wish.layout.group(best), 1, Integer::sum);
            }
            enough |= storage == wish.storage && places.size() >= wish.rule.least(storage);
            if (enough) {
                break;
            }
        }
        return new Placement(
                places,
                places.stream().filter(peer -> !has(now.get(peer))).toList(),
                surplus(wish, living, now, places, enough));
    }

    private static int standing(Holding holding) {
        return holding == null ? Holding.values().length : holding.ordinal();
    }

    private static boolean has(Holding holding) {
        return holding == Holding.PINNED || holding == Holding.HELD;
    }

    private static List<PeerId> surplus(
            Wish wish, Collection<Candidate> living, Map<PeerId, Holding> now, List<PeerId> places, boolean enough) {
        Set<PeerId> stay = new HashSet<>(places);
        if (places.stream().anyMatch(peer -> !has(now.get(peer)))) {
            return List.of();
        }
        return living.stream()
                .map(Candidate::peer)
                .filter(peer -> now.get(peer) == Holding.HELD && !stay.contains(peer))
                .filter(peer -> enough || !wish.rule.allows(peer))
                .toList();
    }
}
