package network.mycelium.ipfs.replication.mfs;

import java.nio.ByteBuffer;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// Identifies one change: the writer, and the number of the change among that writer's.
record Dot(long writer, long count) implements Comparable<Dot> {
    /// The creation of the empty root, which every clock covers.
    static final Dot ZERO = new Dot(0, 0);

    static final int BYTES = 2 * Long.BYTES;

    /// A dot is stored as an inline CID, so it needs no block.
    Cid cid() {
        byte[] bytes = ByteBuffer.allocate(BYTES).putLong(writer).putLong(count).array();
        return Cid.of(Multicodec.RAW, new Multihash(Multicodec.IDENTITY.code(), bytes));
    }

    static boolean isDot(Cid cid) {
        return cid.hash().code() == Multicodec.IDENTITY.code() && cid.hash().digest().length == BYTES;
    }

    static Dot of(Cid cid) {
        if (!isDot(cid)) {
            throw new IllegalArgumentException("%s does not identify a change".formatted(cid));
        }
        ByteBuffer bytes = ByteBuffer.wrap(cid.hash().digest());
        return new Dot(bytes.getLong(), bytes.getLong());
    }

    @Override
    public int compareTo(Dot other) {
        return count != other.count ? Long.compare(count, other.count) : Long.compare(writer, other.writer);
    }
}
