package network.mycelium.ipfs.provider.bundles;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.unixfs.FileBuilder;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.repository.BundleRef;

/// A bundle as a file of IPFS. Its leaves are the chunks that its index lists, which are named by their SHA-256 there
/// and here; so the file's CID follows from the signed index, and every node knows it without having the bundle.
///
/// @param nodes the blocks above the leaves, the root last; none if the bundle has one chunk
record BundleDag(Cid root, List<Block> nodes) {
    /// @return nothing if the index does not list the chunks, and the bundle is too large to be one block
    static Optional<BundleDag> of(BundleRef bundle) {
        List<BundleRef.Chunk> chunks = bundle.chunks();
        if (chunks.isEmpty()) {
            if (bundle.size() > Block.MAX) {
                return Optional.empty();
            }
            return Optional.of(new BundleDag(leaf(bundle.sha256()), List.of()));
        }
        List<Block> nodes = new ArrayList<>();
        try {
            var file = new FileBuilder(Profile.V1_2025, nodes::add);
            for (BundleRef.Chunk chunk : chunks) {
                file.link(leaf(chunk.sha256()), chunk.size());
            }
            return Optional.of(new BundleDag(file.finish().cid(), nodes));
        } catch (IOException e) {
            throw new IllegalStateException("Unexpected failure while collecting blocks in memory", e);
        }
    }

    static Cid leaf(String sha256) {
        return Cid.of(
                Multicodec.RAW,
                new Multihash(Multicodec.SHA2_256.code(), HexFormat.of().parseHex(sha256)));
    }
}
