package network.mycelium.capsules.core.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.lineage.Traversal;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.car.CarWriter;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.libp2p.multiformats.Cid;

/// Writes a `.seigr` archive: a CARv1 with a manifest, the capsules in the order of their dependencies, and their data.
public final class ArchiveWriter {
    private ArchiveWriter() {}

    /// Provides the blocks of files.
    @FunctionalInterface
    public interface BlockReader {
        byte[] read(Cid cid) throws IOException;
    }

    /// @param capsules the root, related results, and all their ancestors, in any order
    /// @param membership the proof of the signers' membership; empty without a network
    /// @param data empty to omit the files
    /// @throws IOException also if the archive would exceed a limit of [Archive]
    public static void write(
            Cid root, Collection<Capsule> capsules, byte[] membership, Optional<BlockReader> data, OutputStream out)
            throws IOException {
        List<Capsule> ordered = Traversal.parentsFirst(capsules);
        byte[] manifest = DagCbor.encode(new Ipld.Fields(Map.of(
                "seigr", new Ipld.Int(Archive.FORMAT),
                "capsules", new Ipld.Int(ordered.size()),
                "membership", new Ipld.Bytes(membership),
                "data", new Ipld.Bool(data.isPresent()))));
        long bytes = ordered.stream().mapToLong(CapsuleCodec::weight).sum();
        if (ordered.size() > Archive.MAX_CAPSULES || bytes > Archive.MAX_CAPSULE_BYTES || manifest.length > Block.MAX) {
            throw new IOException("The history is too large. " + Archive.LIMITS);
        }
        var car = new CarWriter(out, List.of(root));
        car.put(new Block(CapsuleCodec.idOf(manifest), manifest));
        for (Capsule capsule : ordered) {
            car.put(new Block(capsule.id(), capsule.encoded()));
        }
        if (data.isPresent()) {
            writeData(ordered, data.get(), car);
        }
    }

    private static void writeData(List<Capsule> capsules, BlockReader data, CarWriter car) throws IOException {
        try {
            var wanted = new WantedBlocks(capsules);
            while (!wanted.isEmpty()) {
                Cid cid = wanted.next();
                var block = new Block(cid, data.read(cid));
                wanted.arrive(block);
                car.put(block);
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("The archive cannot be written: %s. Omit --data.".formatted(e.getMessage()), e);
        }
    }
}
