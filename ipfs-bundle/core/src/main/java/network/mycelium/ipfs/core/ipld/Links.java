package network.mycelium.ipfs.core.ipld;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.Ipld.Fields;
import network.mycelium.ipfs.core.ipld.Ipld.Items;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// Which blocks a block leads to, whatever its format.
public final class Links {
    /// The codec of plain CBOR.
    public static final long CBOR = 0x51;

    /// The codecs whose links can be read, and those that have none.
    private static final Set<Long> KNOWN = Set.of(
            Multicodec.DAG_PB.code(),
            Multicodec.DAG_CBOR.code(),
            Multicodec.DAG_JSON.code(),
            Multicodec.RAW.code(),
            Multicodec.JSON.code(),
            Multicodec.LIBP2P_KEY.code(),
            CBOR);

    private Links() {}

    /// Whether the links of a block can be read. A block of any other codec may have links.
    public static boolean areKnown(Cid cid) {
        return KNOWN.contains(cid.codec());
    }

    /// @throws IOException unless [#areKnown]
    public static void requireKnown(Cid cid) throws IOException {
        if (!areKnown(cid)) {
            throw new IOException(unknown(cid));
        }
    }

    private static String unknown(Cid cid) {
        return ("%s has the codec 0x%x, whose links this node cannot follow."
                        + " Pin such a block directly, and pin what it links to separately.")
                .formatted(cid, cid.codec());
    }

    /// @return in the order in which they stand, each as often as it does; none if the format has no links
    /// @throws IllegalArgumentException if the block is not what its CID says, or its codec is unknown
    public static List<Cid> of(Block block) {
        if (!areKnown(block.cid())) {
            throw new IllegalArgumentException(unknown(block.cid()));
        }
        long codec = block.cid().codec();
        if (codec == Multicodec.DAG_PB.code()) {
            return DagPb.decode(block.data()).links().stream()
                    .map(DagPb.Link::cid)
                    .toList();
        }
        List<Cid> found = new ArrayList<>();
        if (codec == Multicodec.DAG_CBOR.code()) {
            collect(DagCbor.decodeLoose(block.data()), found);
        } else if (codec == Multicodec.DAG_JSON.code()) {
            collect(DagJson.decode(block.data()), found);
        }
        return found;
    }

    /// Values are never deeper than their decoders allow.
    private static void collect(Ipld value, List<Cid> found) {
        switch (value) {
            case Ipld.Link(Cid cid) -> found.add(cid);
            case Items(List<Ipld> items) -> items.forEach(item -> collect(item, found));
            case Fields(var fields) -> fields.values().forEach(item -> collect(item, found));
            default -> {}
        }
    }
}
