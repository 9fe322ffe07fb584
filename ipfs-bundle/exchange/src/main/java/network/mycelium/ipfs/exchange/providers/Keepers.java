package network.mycelium.ipfs.exchange.providers;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.identity.Rendezvous;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multihash;

/// Assigns the partitions of the index to members. The last byte of a hash is its partition, and rendezvous hashing
/// gives every member the same assignment. Thread-safe.
final class Keepers {
    /// Who is told of a block.
    static final int TOLD = 3;
    /// Who is asked for one: one of those told before may have given way to a member that has just come.
    static final int ASKED = 4;

    private final Map<Integer, List<PeerId>> parts = new HashMap<>();
    private Set<PeerId> members = Set.of();

    /// @return whether these are others than before
    synchronized boolean update(Collection<PeerId> living) {
        Set<PeerId> now = Set.copyOf(living);
        if (now.equals(members)) {
            return false;
        }
        members = now;
        parts.clear();
        return true;
    }

    /// @param count how many at most
    synchronized List<PeerId> of(Multihash hash, int count) {
        byte[] digest = hash.digest();
        int part = digest.length == 0 ? 0 : digest[digest.length - 1] & 0xff;
        return parts.computeIfAbsent(part, this::choose).stream().limit(count).toList();
    }

    private List<PeerId> choose(int part) {
        return Rendezvous.order("ipfs providers %02x".formatted(part), members, PeerId::toString).stream()
                .limit(ASKED)
                .toList();
    }
}
