package network.mycelium.ipfs.content.dag;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import network.mycelium.ipfs.store.Fingerprints;
import network.mycelium.libp2p.multiformats.Multihash;

/// The visited blocks, by 64 bits of their hashes. A crafted collision spoils only an archive of the colliding blocks,
/// and its reader notices the missing one. Not thread-safe.
final class SeenBlocks {
    static final int MAX = 1 << 20;

    private final Fingerprints seen = new Fingerprints();

    /// @param kind 0 or 1: what is remembered of the block
    /// @return whether it is new
    /// @throws IOException if there are more than [#MAX]
    boolean add(Multihash hash, int kind) throws IOException {
        boolean isNew = seen.add(key(hash, kind));
        if (seen.size() > MAX) {
            throw new IOException("An archive without duplicates is limited to %d blocks".formatted(MAX));
        }
        return isNew;
    }

    private static long key(Multihash hash, int kind) {
        byte[] digest = hash.digest();
        ByteBuffer last = ByteBuffer.wrap(digest.length < 8 ? Arrays.copyOf(digest, 8) : digest);
        long key = last.getLong(last.capacity() - 8) * 31 + hash.code();
        // Zero is a free place.
        return (key & ~1 | kind) == 0 ? 2 : key & ~1 | kind;
    }
}
