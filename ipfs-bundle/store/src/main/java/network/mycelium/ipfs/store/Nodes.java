package network.mycelium.ipfs.store;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// A node is what reference counts are for: a block as it is read by one codec. The same bytes may be linked as raw and
/// as dag-pb, and lead to other blocks each time. All codecs without links count as raw. Older
/// pins counted unknown codecs as raw too, and are released that way; [Walk] refuses them in new pins.
///
/// A CID whose hash is the identity holds its block itself, so nothing is kept for it: what that block links to stands
/// in its place.
final class Nodes {
    private Nodes() {}

    static boolean isInline(Cid cid) {
        return cid.hash().code() == Multicodec.IDENTITY.code();
    }

    /// Whether it never leads to another one, whatever its bytes are.
    static boolean isLeaf(Cid node) {
        return node.codec() != Multicodec.DAG_PB.code()
                && node.codec() != Multicodec.DAG_CBOR.code()
                && node.codec() != Multicodec.DAG_JSON.code();
    }

    /// The codec that a node counts under.
    static long codec(Cid node) {
        return isLeaf(node) ? Multicodec.RAW.code() : node.codec();
    }

    static Cid leaf(Multihash hash) {
        return Cid.of(Multicodec.RAW, hash);
    }

    /// The nodes that a link leads to: one, or those that are linked in a block that it holds itself.
    ///
    /// @throws IOException if such a block is malformed
    static List<Cid> at(Cid link) throws IOException {
        Set<Cid> found = new LinkedHashSet<>();
        try {
            add(link, found);
        } catch (IllegalArgumentException e) {
            throw malformed(link, e);
        }
        return List.copyOf(found);
    }

    /// The nodes that a block links to, each once.
    ///
    /// @throws IOException if the block is malformed
    static List<Cid> below(Block block) throws IOException {
        Set<Cid> found = new LinkedHashSet<>();
        try {
            Links.of(block).forEach(link -> add(link, found));
        } catch (IllegalArgumentException e) {
            throw malformed(block.cid(), e);
        }
        return List.copyOf(found);
    }

    /// Refuses a link of an unknown codec, also within a block that the link holds itself.
    static void requireKnown(Cid link) throws IOException {
        Links.requireKnown(link);
        if (isInline(link)) {
            requireKnownBelow(new Block(link, link.hash().digest()));
        }
    }

    /// The same for the links of a block that [#below] or [#at] has read.
    static void requireKnownBelow(Block block) throws IOException {
        for (Cid link : Links.of(block)) {
            requireKnown(link);
        }
    }

    /// An inline block has at most 128 bytes, and what is inline in it has less, so this ends soon.
    private static void add(Cid link, Set<Cid> found) {
        if (isInline(link) && Links.areKnown(link)) {
            Links.of(new Block(link, link.hash().digest())).forEach(inner -> add(inner, found));
        } else if (!isInline(link)) {
            found.add(link);
        }
    }

    private static IOException malformed(Cid cid, IllegalArgumentException cause) {
        return new IOException(
                "The links of block %s cannot be read, so its descendants cannot be pinned: %s"
                        .formatted(cid, cause.getMessage()),
                cause);
    }
}
