package network.mycelium.containers.machines.qemu.image;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// How a disk is written into a file, found out by its first bytes. What cannot be trusted is refused here, before any
/// program opens the file.
enum Format {
    RAW,
    QCOW2;

    private static final int HEADER = 104;
    private static final int MAGIC = 0x514649FB;
    private static final long EXTERNAL_DATA = 1 << 2;
    private static final Map<String, String> OTHERS =
            Map.of("KDMV", "VMDK", "vhdx", "VHDX", "cone", "VHD", "<<< ", "VDI", "QED\0", "QED");
    /// The first bytes of gzip, xz, zstd, bzip2 and zip.
    private static final List<String> COMPRESSED =
            List.of("\037\213\010", "\3757zX", "(\265/\375", "BZh", "PK\003\004");

    /// @param largest bytes of a disk
    /// @throws IOException in one line for people, if no machine may have it
    static Format of(Path file, long largest) throws IOException {
        return of(file, "The image's disk " + file.getFileName(), largest);
    }

    /// @param name what errors call the file
    static Format of(Path file, String name, long largest) throws IOException {
        var header = ByteBuffer.allocate(HEADER);
        long size;
        try (var channel = FileChannel.open(file)) {
            size = channel.size();
            int count = 0;
            while (header.hasRemaining() && count >= 0) {
                count = channel.read(header);
            }
        }
        String start = new String(header.array(), 0, 4, StandardCharsets.ISO_8859_1);
        if (COMPRESSED.stream().anyMatch(start::startsWith)) {
            throw new IOException(name + " is compressed or an archive; unpack it first");
        }
        String other = OTHERS.get(start);
        if (other != null) {
            throw new IOException(name + " is a " + other + "; convert it to raw or qcow2 with `qemu-img convert`");
        }
        Format format = header.getInt(0) == MAGIC ? QCOW2 : RAW;
        if (format == QCOW2) {
            size = header.getLong(24);
            if (header.getLong(8) != 0 || header.getInt(4) > 2 && (header.getLong(72) & EXTERNAL_DATA) != 0) {
                throw new IOException(
                        name + " needs another file, which is not allowed; merge its backing file or external data file"
                                + " with `qemu-img convert`");
            } else if (header.getInt(32) != 0) {
                throw new IOException(name + " is encrypted, which is not supported");
            }
        }
        if (size <= 0 || size > largest) {
            throw new IOException(
                    name + " has " + Long.toUnsignedString(size) + " bytes; expected 1 to " + largest + " bytes");
        }
        return format;
    }
}
