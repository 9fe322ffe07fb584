package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.image.DiskFile;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.containers.volumes.Archive;
import network.mycelium.containers.volumes.TooLargeException;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.SealedStatements;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Exports volumes to files, and to IPFS. [ArchiveLoader] reads them.
public record VolumeArchives(VolumeStore store, SealedStatements sealed) {
    /// The file is not encrypted, and only its owner can read it.
    public void export(VolumeName name, boolean encrypted, Path file) throws IOException {
        export(name, name.toString(), encrypted, file);
    }

    /// @param stored the name of its content in the store
    public void export(VolumeName name, String stored, boolean encrypted, Path file) throws IOException {
        Optional<byte[]> key = VolumeKeys.key(name, encrypted, sealed);
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(file + " exists. Remove it, or name another file.");
        }
        Path directory = file.toAbsolutePath().getParent();
        if (!Files.isDirectory(directory)) {
            throw new IOException("There is no directory " + directory);
        }
        Path partial = Files.createTempFile(directory, name.toString(), ".part");
        try {
            store.export(stored, key, partial);
            Tool.run(List.of("sync", partial.toString()));
            AtomicFiles.move(partial, file);
            if (name.isVmDisk()) {
                DiskFile.writeChecksum(file);
            }
        } catch (TooLargeException e) {
            throw new IOException(
                    "%s is too large to export while it is in use. Stop its container first.".formatted(name), e);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /// Adds an archive of an unused volume to IPFS. That of an encrypted volume is encrypted.
    public Cid save(VolumeName name, String stored, boolean encrypted, ContentStore contents) throws IOException {
        Optional<byte[]> key = VolumeKeys.key(name, encrypted, sealed);
        Path data = store.open(stored, key);
        try (InputStream archive = Archive.of(data, key)) {
            return contents.add(archive);
        } finally {
            store.close(stored);
        }
    }
}
