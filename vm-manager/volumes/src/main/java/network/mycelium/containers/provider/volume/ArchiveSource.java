package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.image.DiskFile;

/// What a volume is loaded from: a tar archive, or the raw image of a VM's disk.
///
/// @param label names it in errors
/// @param capacity the least size of a local volume for it, in bytes
/// @param encryptedFor the volume whose key encrypts it
public record ArchiveSource(String label, long capacity, Optional<VolumeName> encryptedFor, Content content) {
    public interface Content {
        /// The stream is read to its end before its data is used, so it can fail there.
        InputStream open() throws IOException;
    }

    /// @param bytes its length, or an estimate
    public static ArchiveSource of(String label, long bytes, Content content) {
        return new ArchiveSource(label, 2 * bytes, Optional.empty(), content);
    }

    public static ArchiveSource of(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("There is no file " + file);
        }
        return of(file.toString(), Files.size(file), () -> {
            DiskFile.verifyChecksum(file);
            return Files.newInputStream(file);
        });
    }

    public ArchiveSource capacity(long bytes) {
        return new ArchiveSource(label, bytes, encryptedFor, content);
    }

    public ArchiveSource encryptedFor(VolumeName name) {
        return new ArchiveSource(label, capacity, Optional.of(name), content);
    }
}
