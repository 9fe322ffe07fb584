package network.mycelium.identity.core.swim.message;

import java.nio.ByteBuffer;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.PeerId;

/// Where a member stands among all: the first 64 bits of the SHA-256 of its peer id. Short enough to be told often;
/// to find a key for the place of another takes some 2^50 tries even among ten thousand members.
public final class RingPosition {
    private static final long GOLDEN = 0x9e3779b97f4a7c15L;

    private RingPosition() {}

    public static long of(PeerId peer) {
        return ByteBuffer.wrap(Hash.sha256(peer.bytes()).bytes()).getLong();
    }

    /// Spreads numbers evenly (the finalizer of splitmix64).
    public static long mix(long value) {
        long z = value + GOLDEN;
        z = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
        z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
        return z ^ z >>> 31;
    }
}
