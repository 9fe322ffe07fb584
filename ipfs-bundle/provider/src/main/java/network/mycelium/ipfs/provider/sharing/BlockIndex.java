package network.mycelium.ipfs.provider.sharing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.ipfs.store.Fingerprints;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// An immutable set of blocks, by 64 bits of a salted hash of their multihashes. The salt is secret, so nobody can
/// craft a collision.
final class BlockIndex {
    static final int MAX_BLOCKS = 2_000_000;
    static final BlockIndex EMPTY = new BlockIndex(new long[0]);

    /// Links that wait for their turn, about 100 bytes each.
    private static final int MAX_WAITING = 200_000;
    private static final int AHEAD = 32;
    private static final byte[] SALT = salt();

    private final long[] sorted;

    private BlockIndex(long[] sorted) {
        this.sorted = sorted;
    }

    private static byte[] salt() {
        byte[] salt = new byte[16];
        new SecureRandom().nextBytes(salt);
        return salt;
    }

    private static long fingerprint(Cid cid) {
        byte[] hash = cid.hash().bytes();
        byte[] salted = ByteBuffer.allocate(SALT.length + hash.length)
                .put(SALT)
                .put(hash)
                .array();
        return ByteBuffer.wrap(Multihash.digest(Multicodec.SHA2_256, salted).digest())
                .getLong();
    }

    /// Lists the blocks under a root. Raw blocks have no links, and are not read.
    ///
    /// @param included which blocks count
    static BlockIndex under(Cid root, BlockSource source, Predicate<Cid> included) throws IOException {
        LongStream.Builder found = LongStream.builder();
        var visited = new Fingerprints();
        Deque<Cid> waiting = new ArrayDeque<>(List.of(root));
        while (!waiting.isEmpty()) {
            Cid cid = waiting.pop();
            long fingerprint = fingerprint(cid);
            // The same bytes have other links under another codec.
            if (!visited.add((fingerprint + 2 * cid.codec()) | 1)) {
                continue;
            }
            if (cid.hash().code() != Multicodec.IDENTITY.code() && included.test(cid)) {
                found.add(fingerprint);
            }
            if (hasLinks(cid)) {
                List<Cid> links = links(source.get(cid));
                source.expect(
                        links.stream().filter(BlockIndex::hasLinks).limit(AHEAD).toList());
                links.reversed().forEach(waiting::push);
            }
            if (visited.size() > MAX_BLOCKS || waiting.size() > MAX_WAITING) {
                throw new IOException("%s has too many blocks: the limit is %,d, and %,d links on one path"
                        .formatted(root, MAX_BLOCKS, MAX_WAITING));
            }
        }
        return of(found.build().toArray());
    }

    private static boolean hasLinks(Cid cid) {
        return cid.codec() != Multicodec.RAW.code();
    }

    private static List<Cid> links(Block block) throws IOException {
        try {
            return Links.of(block);
        } catch (IllegalArgumentException e) {
            throw new IOException("The links of %s cannot be read: %s".formatted(block.cid(), e.getMessage()), e);
        }
    }

    private static BlockIndex of(long[] fingerprints) {
        Arrays.sort(fingerprints);
        return new BlockIndex(fingerprints);
    }

    static BlockIndex union(Collection<BlockIndex> parts) {
        if (parts.size() == 1) {
            return parts.iterator().next();
        }
        LongBuffer all =
                LongBuffer.allocate(parts.stream().mapToInt(BlockIndex::size).sum());
        parts.forEach(part -> all.put(part.sorted));
        return of(all.array());
    }

    int size() {
        return sorted.length;
    }

    boolean contains(Cid block) {
        return sorted.length > 0 && Arrays.binarySearch(sorted, fingerprint(block)) >= 0;
    }

    boolean overlaps(BlockIndex other) {
        return other.size() < size()
                ? other.overlaps(this)
                : Arrays.stream(sorted).anyMatch(one -> Arrays.binarySearch(other.sorted, one) >= 0);
    }
}
