package network.mycelium.ipfs.dht;

import java.nio.ByteBuffer;
import java.util.Comparator;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// A point of the key space: the first 128 bits of a SHA-256. The other bits never decide an order.
public record KadKey(long high, long low) {
    /// The point of a peer ID, a multihash or a record's key.
    public static KadKey of(byte[] preimage) {
        ByteBuffer digest =
                ByteBuffer.wrap(Multihash.digest(Multicodec.SHA2_256, preimage).digest());
        return new KadKey(digest.getLong(), digest.getLong());
    }

    /// Orders points by their XOR distance from this one.
    public Comparator<KadKey> byDistance() {
        return (one, other) -> one.high != other.high
                ? Long.compareUnsigned(one.high ^ high, other.high ^ high)
                : Long.compareUnsigned(one.low ^ low, other.low ^ low);
    }

    /// The number of equal leading bits.
    int commonPrefix(KadKey other) {
        return high != other.high
                ? Long.numberOfLeadingZeros(high ^ other.high)
                : Long.SIZE + Long.numberOfLeadingZeros(low ^ other.low);
    }
}
