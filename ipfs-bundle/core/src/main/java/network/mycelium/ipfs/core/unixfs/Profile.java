package network.mycelium.ipfs.core.unixfs;

import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.Hashes;
import network.mycelium.libp2p.multiformats.Multicodec;

/// How files and directories become blocks. The same profile gives the same CIDs (IPIP-0499).
///
/// @param version of the CIDs
/// @param chunk bytes of content in a leaf
/// @param width links of a file's node at most
/// @param rawLeaves whether leaves are the bare content
/// @param countsLinks whether a directory's size is that of its names and CIDs, else that of its block
/// @param hash the multihash code of a function of [Hashes]
public record Profile(int version, int chunk, int width, boolean rawLeaves, boolean countsLinks, long hash) {
    /// `unixfs-v1-2025`.
    public static final Profile V1_2025 = new Profile(1, 1 << 20, 1_024, true, false);

    /// `unixfs-v0-2015`.
    public static final Profile V0_2015 = new Profile(0, 256 << 10, 174, false, true);

    /// A larger directory becomes a trie.
    static final int MAX_DIRECTORY = 256 << 10;

    /// A profile that hashes with SHA-256.
    public Profile(int version, int chunk, int width, boolean rawLeaves, boolean countsLinks) {
        this(version, chunk, width, rawLeaves, countsLinks, Multicodec.SHA2_256.code());
    }

    public Profile withRawLeaves(boolean raw) {
        return new Profile(version, chunk, width, raw, countsLinks, hash);
    }

    public Profile withWidth(int links) {
        return new Profile(version, chunk, links, rawLeaves, countsLinks, hash);
    }

    public Profile withHash(long function) {
        return new Profile(version, chunk, width, rawLeaves, countsLinks, function);
    }

    /// Names a block as this profile does. What is no dag-pb has no CID of version 0.
    Block block(Multicodec codec, byte[] data) {
        return Block.of(codec == Multicodec.DAG_PB ? version : 1, codec.code(), hash, Hashes.DEFAULT_LENGTH, data);
    }
}
