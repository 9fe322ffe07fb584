package network.mycelium.ipfs.replication.mfs;

import java.util.Map;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// One version of the file system. It is stored as a dag-cbor block, so one pin protects all of it.
///
/// @param root the directory that users see
/// @param dots which change wrote each entry; see [DottedTree]
public record TreeVersion(Cid root, Cid dots, VectorClock clock) {
    /// An empty directory, which needs no stored block.
    static final Block EMPTY_DIRECTORY = Block.of(Multicodec.DAG_PB, new byte[] {0x0a, 2, 8, 1});

    /// The version before the first change.
    public static final TreeVersion EMPTY = new TreeVersion(EMPTY_DIRECTORY.cid(), Dot.ZERO.cid(), VectorClock.EMPTY);

    public Block block() {
        return Block.of(
                Multicodec.DAG_CBOR,
                DagCbor.encode(new Ipld.Fields(Map.of(
                        "root", new Ipld.Link(root),
                        "dots", new Ipld.Link(dots),
                        "clock", new Ipld.Bytes(clock.toBytes())))));
    }

    /// @throws IllegalArgumentException if the bytes are not those of [#block]
    public static TreeVersion parse(byte[] bytes) {
        Ipld value = DagCbor.decode(bytes);
        if (value.at("root").orElse(null) instanceof Ipld.Link(Cid root)
                && value.at("dots").orElse(null) instanceof Ipld.Link(Cid dots)
                && value.at("clock").orElse(null) instanceof Ipld.Bytes(byte[] clock)) {
            return new TreeVersion(root, dots, VectorClock.parse(clock));
        }
        throw new IllegalArgumentException("A version of the file system lacks its root, dots or clock");
    }

    /// Whether merging the other version into this one would change nothing. Merges in different orders can give
    /// different trees with equal clocks, and those are merged again.
    public boolean includes(TreeVersion other) {
        return equals(other) || (clock.covers(other.clock) && !other.clock.covers(clock));
    }
}
