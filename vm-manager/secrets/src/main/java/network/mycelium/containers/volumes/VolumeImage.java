package network.mycelium.containers.volumes;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.secrets.Tool;

/// The ext4 file system of a volume of any kind. Containers see its directory `data`.
public final class VolumeImage {
    static final String DATA = "data";
    /// The offset in the image of the superblock's incompatible features, and the flag of fscrypt.
    private static final int FEATURES = 1024 + 0x60;

    private static final int ENCRYPT = 0x10000;
    private static final int BLOCKS = 1024 + 0x4;
    private static final int FREE_BLOCKS = 1024 + 0xC;
    private static final int LOG_BLOCK_SIZE = 1024 + 0x18;
    private static final int OVERHEAD_BLOCKS = 1024 + 0x248;

    private VolumeImage() {}

    /// Creates a sparse file with an empty file system.
    public static void format(Path image, boolean encrypted, long size) throws IOException {
        Files.deleteIfExists(image);
        try (var file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(size);
        }
        String features = encrypted ? "encrypt" : "^encrypt";
        Tool.run(List.of("mkfs.ext4", "-q", "-F", "-m", "0", "-O", features, image.toString()));
    }

    private static ByteBuffer head(Path image) throws IOException {
        byte[] head = new byte[2048];
        try (InputStream in = Files.newInputStream(image)) {
            in.readNBytes(head, 0, head.length);
        }
        return ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
    }

    public static boolean isEncrypted(Path image) throws IOException {
        return (head(image).getInt(FEATURES) & ENCRYPT) != 0;
    }

    /// The size of the file system, which is less than that of an image that has grown.
    public static long bytes(Path image) throws IOException {
        ByteBuffer fields = head(image);
        return Integer.toUnsignedLong(fields.getInt(BLOCKS)) * (1024L << fields.getInt(LOG_BLOCK_SIZE));
    }

    /// The bytes that its files took when it was last unmounted.
    public static long used(Path image) throws IOException {
        ByteBuffer fields = head(image);
        long blocks = Integer.toUnsignedLong(fields.getInt(BLOCKS) - fields.getInt(FREE_BLOCKS))
                - Integer.toUnsignedLong(fields.getInt(OVERHEAD_BLOCKS));
        return Math.max(0, blocks) * (1024L << fields.getInt(LOG_BLOCK_SIZE));
    }

    /// Prepares a mounted image that moves between nodes, and so has the ID of its key in itself.
    ///
    /// @return the directory that the container is to see
    public static Path open(Path mounted, Optional<byte[]> key) throws IOException {
        Path data = mounted.resolve(DATA);
        boolean isNew = !Files.exists(data);
        if (key.isPresent()) {
            Path known = mounted.resolve(VolumeStore.KEY);
            if (!Files.exists(known)) {
                Files.createFile(known);
            }
            Encryption.unlock(mounted, data, key.get(), known);
        }
        if (isNew) {
            Files.createDirectories(data);
            Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return data;
    }

    /// Takes the key that [#open] gave back from the kernel.
    public static void close(Path mounted) throws IOException {
        if (Files.exists(mounted.resolve(VolumeStore.KEY))) {
            Encryption.lock(mounted, mounted.resolve(VolumeStore.KEY));
        }
    }
}
