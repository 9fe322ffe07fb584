package network.mycelium.containers.machines.qemu.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import network.mycelium.files.SteadyFile;

/// Checks a disk image that a user supplies. QEMU reads what a truncated file lacks as zeros, and reports nothing.
///
/// A raw image has no place for a checksum, so that is in the file `IMAGE.sha256`, as `sha256sum` writes it.
public final class DiskFile {
    private static final Pattern SUM = Pattern.compile("(?<!\\p{Alnum})\\p{XDigit}{64}(?!\\p{Alnum})");
    private static final int SECTOR = 512;
    private static final int GPT_PROTECTIVE = 0xEE;
    /// The bytes "EFI PART", little-endian.
    private static final long GPT = 0x5452415020494645L;

    private static final int MAX_TABLE = 32 << 20;
    private static final long QCOW2_OFFSET = 0x00FF_FFFF_FFFF_FE00L;
    private static final long QCOW2_COMPRESSED = 1L << 62;
    private static final long QCOW2_SUBCLUSTERS = 1 << 4;

    private DiskFile() {}

    private static Path sums(Path image) {
        return image.resolveSibling(image.getFileName() + ".sha256");
    }

    public static void writeChecksum(Path image) throws IOException {
        AtomicFiles.write(sums(image), "%s  %s\n".formatted(Sha256.of(image), image.getFileName()));
    }

    /// @throws IOException if the image has a checksum, and does not match it
    public static void verifyChecksum(Path image) throws IOException {
        if (!Files.exists(sums(image))) {
            return;
        }
        Matcher expected;
        try (InputStream in = Files.newInputStream(sums(image))) {
            expected = SUM.matcher(new String(in.readNBytes(8192), StandardCharsets.ISO_8859_1));
        }
        if (!expected.find() || !expected.group().equalsIgnoreCase(Sha256.of(image))) {
            throw new IOException("%s is damaged: it does not match %s. If you changed the image, delete that file"
                    .formatted(image, sums(image).getFileName()));
        }
    }

    /// @param name what errors call the file
    /// @throws IOException unless it is a raw image that has all its partitions
    public static void requireRaw(Path image, String name) throws IOException {
        if (Format.of(image, name, Long.MAX_VALUE) != Format.RAW) {
            throw new IOException(name + " is a qcow2 image; convert it with `qemu-img convert -O raw`");
        }
        try (SteadyFile file = SteadyFile.read(image)) {
            if (read(file, 257, 5).equals(StandardCharsets.US_ASCII.encode("ustar"))) {
                throw new IOException(name + " is a tar archive; expected a raw disk image");
            }
        }
        requireComplete(image, name, Format.RAW);
    }

    /// @throws IOException if the image's own tables refer to data beyond the end of the file
    static void requireComplete(Path image, String name, Format format) throws IOException {
        try (SteadyFile file = SteadyFile.read(image)) {
            long needed = format == Format.RAW ? partitionsEnd(file) : clustersEnd(file);
            if (needed > file.size()) {
                throw new IOException("%s is truncated: it has %d bytes, and its tables require at least %d"
                        .formatted(name, file.size(), needed));
            }
        }
    }

    /// Bytes beyond the end of the file are zeros.
    private static ByteBuffer read(SteadyFile file, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        if (offset >= 0 && offset < file.size()) {
            file.read(bytes, offset);
        }
        return bytes.clear();
    }

    private static long partitionsEnd(SteadyFile file) throws IOException {
        ByteBuffer start = read(file, 0, 2 * SECTOR).order(ByteOrder.LITTLE_ENDIAN);
        if (start.getShort(510) != (short) 0xAA55) {
            return 0;
        }
        long end = 0;
        for (int at = 446; at < 510; at += 16) {
            int type = Byte.toUnsignedInt(start.get(at + 4));
            if ((start.get(at) & 0x7F) != 0) {
                // This is boot code, and no partition table.
                return 0;
            } else if (type == GPT_PROTECTIVE) {
                return start.getLong(SECTOR) == GPT ? gptEnd(file, start) : 0;
            } else if (type != 0) {
                long first = Integer.toUnsignedLong(start.getInt(at + 8));
                end = Math.max(end, first + Integer.toUnsignedLong(start.getInt(at + 12)));
            }
        }
        return end * SECTOR;
    }

    /// Not the backup table, which an image lacks that was shrunk to its partitions.
    private static long gptEnd(SteadyFile file, ByteBuffer start) throws IOException {
        int count = Math.clamp(start.getInt(SECTOR + 80), 0, 1024);
        int size = Math.clamp(start.getInt(SECTOR + 84), 128, 4096);
        ByteBuffer entries =
                read(file, start.getLong(SECTOR + 72) * SECTOR, count * size).order(ByteOrder.LITTLE_ENDIAN);
        long end = 0;
        for (int at = 0; at < entries.capacity(); at += size) {
            if (entries.getLong(at) != 0 || entries.getLong(at + 8) != 0) {
                end = Math.max(end, (entries.getLong(at + 40) + 1) * SECTOR);
            }
        }
        return end;
    }

    /// The last cluster of a file may be short, so only the first byte of each counts.
    private static long clustersEnd(SteadyFile file) throws IOException {
        ByteBuffer header = read(file, 0, 80);
        int bits = Math.clamp(header.getInt(20), 9, 21);
        int entry = header.getInt(4) > 2 && (header.getLong(72) & QCOW2_SUBCLUSTERS) != 0 ? 16 : 8;
        ByteBuffer tables = read(file, header.getLong(40), Math.clamp(header.getInt(36) * 8L, 0, MAX_TABLE));
        long end = header.getLong(40) + tables.capacity();
        for (long left = file.size() >> bits; tables.hasRemaining() && left >= 0; ) {
            long table = tables.getLong() & QCOW2_OFFSET;
            if (table != 0) {
                left--;
                end = Math.max(end, table + (1L << bits));
                ByteBuffer clusters = read(file, table, 1 << bits);
                for (int at = 0; at < clusters.capacity(); at += entry) {
                    long cluster = clusters.getLong(at);
                    long mask = (cluster & QCOW2_COMPRESSED) == 0 ? QCOW2_OFFSET : (1L << (70 - bits)) - 1;
                    end = Math.max(end, (cluster & mask) + 1);
                }
            }
        }
        return end;
    }
}
