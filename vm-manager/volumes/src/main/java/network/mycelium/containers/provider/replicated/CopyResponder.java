package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.stream.IntStream;
import network.mycelium.containers.core.mirror.ExtentChecksum;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.containers.provider.replicated.copy.ChecksumFile;
import network.mycelium.containers.provider.replicated.copy.CopyFile;
import network.mycelium.containers.provider.volume.VolumeName;

/// Responds to other nodes' queries about this node's copies.
record CopyResponder(ReplicatedCopies copies) implements CopyServer.Responder {
    /// The most checksums in one reply.
    static final int MAX_CHECKSUMS = 32;

    @Override
    public Reply respond(Request.Query query, String peer) throws IOException {
        String name = query.volume();
        if (VolumeName.parse(name).isEmpty()) {
            throw new IOException("invalid volume name");
        }
        return switch (query) {
            case Request.Describe _ -> copies.store.report(name);
            case Request.ListChecksums(String _, int first, int count) -> {
                try (CopyStore.Lease lease = open(name, peer, first, count)) {
                    yield new Reply.Checksums(IntStream.range(first, first + count)
                            .mapToObj(extent -> checksum(lease, extent))
                            .toList());
                }
            }
            case Request.Fetch(String _, int extent, int checksum) -> {
                try (CopyStore.Lease lease = open(name, peer, extent, 1)) {
                    byte[] content = new byte[CopyFile.EXTENT];
                    lease.file.read((long) extent * CopyFile.EXTENT, ByteBuffer.wrap(content));
                    yield ChecksumFile.of(content) == checksum ? new Reply.Content(content) : new Reply.Differs();
                }
            }
        };
    }

    /// Only the nodes that store a volume learn of its content.
    private CopyStore.Lease open(String name, String peer, int first, int count) throws IOException {
        if (!copies.store.has(name) || !copies.records.get(name).members().contains(peer)) {
            throw new IOException("it has no copy, or the volume's record does not name the caller");
        }
        long extents = Files.size(copies.store.image(name)) / CopyFile.EXTENT;
        if (first < 0 || count < 0 || count > MAX_CHECKSUMS || first > extents - count) {
            throw new IOException("the extents are outside its copy, or too many");
        }
        return copies.store.open(name, CopyStore.Purpose.READ);
    }

    /// A stored checksum is that of the right content, also if the extent is damaged here.
    private static ExtentChecksum checksum(CopyStore.Lease lease, int extent) {
        long stamp = lease.copy.stamp(extent);
        int value = lease.file.expected(extent);
        if (value == ChecksumFile.UNKNOWN && stamp != 0) {
            value = lease.file.measure(extent);
        }
        return new ExtentChecksum(stamp, stamp == lease.copy.stamp(extent) ? value : ChecksumFile.UNKNOWN);
    }
}
