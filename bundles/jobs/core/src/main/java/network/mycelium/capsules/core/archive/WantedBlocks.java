package network.mycelium.capsules.core.archive;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// The data blocks that an archive still lacks. A block is wanted once a capsule or an earlier block refers to it.
final class WantedBlocks {
    /// Their CIDs stay in memory.
    static final int MAX_BLOCKS = 200_000;

    /// Strings have an order, so the sets stay fast even if an archive's links share one hash code.
    private final Set<String> seen = new HashSet<>();

    private final LinkedHashSet<String> wanted = new LinkedHashSet<>();

    WantedBlocks(List<Capsule> capsules) {
        capsules.forEach(capsule -> CapsuleLinks.content(capsule.body()).forEach(this::want));
    }

    private void want(Cid cid) {
        String key = cid.toString();
        if (seen.add(key)) {
            wanted.add(key);
        }
        if (seen.size() > MAX_BLOCKS) {
            throw new IllegalArgumentException("Its data exceeds the limit of 200,000 blocks");
        }
    }

    boolean isEmpty() {
        return wanted.isEmpty();
    }

    Cid next() {
        return Cid.parse(wanted.getFirst());
    }

    /// @throws IllegalArgumentException if the block is not wanted, or does not match its CID
    void arrive(Block block) {
        if (!wanted.remove(block.cid().toString())) {
            throw new IllegalArgumentException("No capsule refers to the block " + block.cid());
        }
        checkHash(block);
        Links.of(block).forEach(this::want);
    }

    private static void checkHash(Block block) {
        Multihash hash = block.cid().hash();
        Multicodec function = Stream.of(Multicodec.SHA2_256, Multicodec.SHA2_512, Multicodec.IDENTITY)
                .filter(known -> known.code() == hash.code())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "The block %s is not hashed with SHA-256 or SHA-512".formatted(block.cid())));
        if (!Multihash.digest(function, block.data()).equals(hash)) {
            throw new IllegalArgumentException("The block %s does not match its CID".formatted(block.cid()));
        }
    }
}
