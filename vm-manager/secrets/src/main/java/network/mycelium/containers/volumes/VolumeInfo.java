package network.mycelium.containers.volumes;

import java.io.IOException;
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

    static VolumeInfo of(Path volume) throws IOException {
        Path image = volume.resolve(VolumeStore.IMAGE);
        Path mounted = volume.resolve(VolumeStore.MOUNTED);
        return new VolumeInfo(
                volume.getFileName().toString(),
                Mounts.isPoint(mounted)
                        ? used(Files.getFileStore(mounted))
                        : Files.exists(volume.resolve(VolumeStore.RAW)) ? Files.size(image) : VolumeImage.used(image),
                Files.size(image),
                Files.getLastModifiedTime(image).toInstant(),
                Files.exists(volume.resolve(VolumeStore.KEY)),
                Files.exists(volume.resolve(VolumeStore.CACHE)));
    }

    private static long used(FileStore store) throws IOException {
        return store.getTotalSpace() - store.getUnallocatedSpace();
    }
}
