package network.mycelium.capsules.core.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.format.FieldReader;
import network.mycelium.capsules.core.format.SignatureCheck;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.car.CarReader;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.libp2p.multiformats.Cid;

/// A `.seigr` archive whose hashes, signatures and links are correct. [Verdict] then judges its signers.
public final class Archive {
    public static final int MAX_CAPSULES = 20_000;
    /// The sum of [CapsuleCodec#weight].
    public static final int MAX_CAPSULE_BYTES = 16 << 20;

    static final int FORMAT = 1;
    static final String LIMITS = "An archive is limited to 20,000 capsules of 16 MiB in total.";

    private final Map<Cid, Capsule> capsules = new LinkedHashMap<>();
    private final Capsule root;
    private final byte[] membership;
    private final boolean hasData;

    /// Reads and checks an archive. It keeps only the CIDs of the data blocks in memory.
    ///
    /// @throws CapsuleException INVALID or MISSING_ANCESTOR
    public static Archive read(InputStream in, SignatureCheck signatures) throws IOException, CapsuleException {
        try {
            return new Archive(open(in), signatures);
        } catch (IllegalArgumentException e) {
            throw new CapsuleException(CapsuleException.Reason.INVALID, "Invalid archive: " + e.getMessage() + ".", e);
        }
    }

    private static CarReader open(InputStream in) throws IOException {
        try {
            return new CarReader(in);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("It is not a .seigr file of `job export`, or its header is damaged", e);
        }
    }

    private Archive(CarReader car, SignatureCheck signatures) throws IOException, CapsuleException {
        var manifest = new FieldReader("manifest", DagCbor.decode(next(car)));
        if (manifest.int64("seigr") != FORMAT) {
            throw new IllegalArgumentException("Its format is newer than this release");
        }
        membership = manifest.bytes("membership");
        hasData = manifest.flag("data");
        readCapsules(car, manifest.int32("capsules"), signatures);
        root = car.roots().size() == 1 ? capsules.get(car.roots().getFirst()) : null;
        if (root == null) {
            throw new IllegalArgumentException("Its root is not one of its capsules");
        }
        checkRelated();
        readData(car, new WantedBlocks(hasData ? capsules() : List.of()));
    }

    private static byte[] next(CarReader car) throws IOException {
        Block block = car.nextUnverified().orElseThrow(() -> new IllegalArgumentException("It is truncated"));
        if (!CapsuleCodec.idOf(block.data()).equals(block.cid())) {
            throw new IllegalArgumentException("The block %s is damaged, or is not a capsule".formatted(block.cid()));
        }
        return block.data();
    }

    private void readCapsules(CarReader car, int count, SignatureCheck signatures)
            throws IOException, CapsuleException {
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            Capsule capsule = CapsuleCodec.verify(next(car), signatures);
            bytes += CapsuleCodec.weight(capsule);
            if (count > MAX_CAPSULES || bytes > MAX_CAPSULE_BYTES) {
                throw new CapsuleException(CapsuleException.Reason.INVALID, LIMITS);
            }
            CapsuleLinks.check(capsule.body(), capsule.parents(), id -> Optional.ofNullable(capsules.get(id)));
            if (capsules.put(capsule.id(), capsule) != null) {
                throw new IllegalArgumentException("It contains %s twice".formatted(capsule.id()));
            }
        }
    }

    /// Whether a capsule belongs in the archive of a root without being its ancestor: a result of the root, or one that
    /// agrees with it.
    private boolean supportsRoot(Capsule capsule) {
        return CapsuleLinks.agree(root, capsule)
                || (capsule.body() instanceof ResultBody result && result.job().equals(root.id()));
    }

    private void checkRelated() {
        Set<Cid> needed = new HashSet<>(Set.of(root.id()));
        for (Capsule capsule : capsules().reversed()) {
            if (!needed.contains(capsule.id()) && !supportsRoot(capsule)) {
                throw new IllegalArgumentException("The capsule %s is unrelated to its root".formatted(capsule.id()));
            }
            needed.addAll(capsule.parents());
        }
    }

    private static void readData(CarReader car, WantedBlocks wanted) throws IOException {
        for (Optional<Block> block; (block = car.nextUnverified()).isPresent(); ) {
            wanted.arrive(block.get());
        }
        if (!wanted.isEmpty()) {
            throw new IllegalArgumentException("The data block %s is missing".formatted(wanted.next()));
        }
    }

    public Capsule root() {
        return root;
    }

    /// All capsules, each after its parents.
    public List<Capsule> capsules() {
        return List.copyOf(capsules.values());
    }

    /// The unchecked proof of the signers' membership; empty if the exporter had no network.
    public byte[] membership() {
        return membership.clone();
    }

    /// Whether it contains all files that its capsules name.
    public boolean hasData() {
        return hasData;
    }
}
