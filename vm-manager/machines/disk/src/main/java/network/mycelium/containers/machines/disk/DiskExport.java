package network.mycelium.containers.machines.disk;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;
import network.mycelium.ram.GuestDisk;

/// Transfers a disk as a stream, and stores it as a sparse raw image.
///
/// The stream has the disk's size in 8 bytes. The offset (8 bytes) and content of each chunk that is not all zeros
/// follow. The offset -1 ends it.
public final class DiskExport {
    private static final int CHUNK = 32 << 10;
    private static final long END = -1;
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(CHUNK).asReadOnlyBuffer();

    private DiskExport() {}

    /// @param disk must not change meanwhile
    public static void send(GuestDisk disk, OutputStream to) throws IOException {
        var out = new DataOutputStream(new BufferedOutputStream(to, 2 * CHUNK));
        out.writeLong(disk.bytes());
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK);
        for (long offset = 0; offset < disk.bytes(); offset += CHUNK) {
            int length = (int) Math.min(CHUNK, disk.bytes() - offset);
            disk.read(offset, chunk.clear().limit(length));
            if (!chunk.flip().equals(ZEROS.slice(0, length))) {
                out.writeLong(offset);
                out.write(chunk.array(), 0, length);
            }
        }
        out.writeLong(END);
        out.flush();
    }

    /// The file appears only when it is complete. Only its owner can read it.
    ///
    /// @return the size of the disk in bytes
    public static long receive(InputStream from, Path file) throws IOException {
        Path partial = AtomicFiles.temporary(file.toAbsolutePath().getParent());
        try {
            AtomicFiles.writePrivate(partial, new byte[0]);
            long bytes = fill(new DataInputStream(from), partial);
            AtomicFiles.move(partial, file);
            return bytes;
        } catch (EOFException e) {
            throw new IOException("the transfer ended before the disk was complete", e);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static long fill(DataInputStream in, Path file) throws IOException {
        long bytes = in.readLong();
        if (bytes <= 0 || bytes > Disk.LARGEST) {
            throw new IOException("invalid disk size %d".formatted(bytes));
        }
        try (SteadyFile out = SteadyFile.open(file)) {
            out.write(ByteBuffer.allocate(1), bytes - 1);
            byte[] chunk = new byte[CHUNK];
            for (long offset = in.readLong(); offset != END; offset = in.readLong()) {
                if (offset < 0 || offset >= bytes) {
                    throw new IOException("invalid offset %d in a disk of %d bytes".formatted(offset, bytes));
                }
                int length = (int) Math.min(CHUNK, bytes - offset);
                in.readFully(chunk, 0, length);
                out.write(ByteBuffer.wrap(chunk, 0, length), offset);
            }
            out.sync();
        }
        return bytes;
    }
}
