package network.mycelium.ipfs.replication.placement;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// The order of members for one root, by rendezvous hashing (Thaler and Ravishankar, 1998). It is looked up for every
/// root at every tick, so it mixes what are hashes already, instead of hashing them again.
public final class Rank {
    private Rank() {}

    /// The first comes first.
    public static Comparator<PeerId> of(Cid root) {
        long seed = tail(root.hash().bytes());
        return Comparator.<PeerId>comparingLong(peer -> weight(seed, peer))
                .reversed()
                .thenComparing(Comparator.naturalOrder());
    }

    /// Who takes care of a root: the first of those who live.
    public static Optional<PeerId> controller(Cid root, Collection<PeerId> living) {
        return living.stream().min(of(root));
    }

    private static long weight(long seed, PeerId peer) {
        return mix(seed ^ mix(tail(peer.hash().digest())));
    }

    /// The last eight bytes, as a number, highest first.
    private static long tail(byte[] bytes) {
        long value = 0;
        for (int i = Math.max(0, bytes.length - Long.BYTES); i < bytes.length; i++) {
            value = value << Byte.SIZE | bytes[i] & 0xff;
        }
        return value;
    }

    /// The finaliser of SplitMix64 (Steele, Lea and Flood, 2014).
    private static long mix(long value) {
        long z = value + 0x9e3779b97f4a7c15L;
        z = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
        z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
        return z ^ z >>> 31;
    }
}
