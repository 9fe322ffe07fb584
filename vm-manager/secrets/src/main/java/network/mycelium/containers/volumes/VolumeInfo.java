package network.mycelium.containers.volumes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import network.mycelium.containers.secrets.Mounts;

/// What a volume's files say about it, read without mounting it.
///
/// @param bytes that its files take
/// @param capacity bytes of its file system
/// @param cache whether it is the working copy of a network volume
public record VolumeInfo(String name, long bytes, long capacity, Instant modified, boolean encrypted, boolean cache) {
    /// Offsets in the image of ext4's superblock fields.
    private static final int BLOCKS = 1024 + 0x4;
    private static final int FREE_BLOCKS = 1024 + 0xC;
    private static final int LOG_BLOCK_SIZE = 1024 + 0x18;
    private static final int OVERHEAD_BLOCKS = 1024 + 0x248;

    static VolumeInfo of(Path volume) throws IOException {
        Path image = volume.resolve(VolumeStore.IMAGE);
        Path mounted = volume.resolve(VolumeStore.MOUNTED);
        return new VolumeInfo(
                volume.getFileName().toString(),
                Mounts.isPoint(mounted) ? used(Files.getFileStore(mounted)) : used(image),
                Files.size(image),
                Files.getLastModifiedTime(image).toInstant(),
                Files.exists(volume.resolve(VolumeStore.KEY)),
                Files.exists(volume.resolve(VolumeStore.CACHE)));
    }

    private static long used(FileStore store) throws IOException {
        return store.getTotalSpace() - store.getUnallocatedSpace();
    }

    private static long used(Path image) throws IOException {
        byte[] head = new byte[2048];
        try (InputStream in = Files.newInputStream(image)) {
            in.readNBytes(head, 0, head.length);
        }
        ByteBuffer fields = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        long blocks = Integer.toUnsignedLong(fields.getInt(BLOCKS) - fields.getInt(FREE_BLOCKS))
                - Integer.toUnsignedLong(fields.getInt(OVERHEAD_BLOCKS));
        return Math.max(0, blocks) * (1024L << fields.getInt(LOG_BLOCK_SIZE));
    }
}
