package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.containers.volumes.Archive;
import network.mycelium.containers.volumes.TooLargeException;
import network.mycelium.containers.volumes.VolumeInfo;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.SealedStatements;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Exports volumes to tar files, and imports them.
public record VolumeArchives(VolumeStore store, SealedStatements sealed) {
    /// No document can name a volume so.
    private static final String INCOMING = "~import";

    private Optional<byte[]> key(VolumeName name, boolean encrypted) throws IOException {
        return encrypted
                ? Optional.of(VolumeKeys.key(name.instance(), VolumeStore.original(name.source()), sealed))
                : Optional.empty();
    }

    /// The file is not encrypted, and only its owner can read it.
    public void export(VolumeName name, boolean encrypted, Path file) throws IOException {
        export(name, name.toString(), encrypted, file);
    }

    /// @param stored the name of its content in the store
    public void export(VolumeName name, String stored, boolean encrypted, Path file) throws IOException {
        Optional<byte[]> key = key(name, encrypted);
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
        } catch (TooLargeException e) {
            throw new IOException(
                    "%s is too large to export while it is in use. Stop its container first.".formatted(name), e);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /// Adds an archive of an unused volume to IPFS. That of an encrypted volume is encrypted.
    public Cid save(VolumeName name, String stored, boolean encrypted, ContentStore contents) throws IOException {
        Optional<byte[]> key = key(name, encrypted);
        Path data = store.open(stored, key);
        try (InputStream archive = Archive.of(data, key)) {
            return contents.add(archive);
        } finally {
            store.close(stored);
        }
    }

    /// Where an archive comes from.
    ///
    /// @param isSealed whether it is encrypted with the volume's key
    /// @param expected what it should have been, for an error
    public record Source(Content content, boolean isSealed, String label, String expected) {
        public interface Content {
            InputStream open() throws IOException;
        }

        public static Source of(Path file) throws IOException {
            if (!Files.isRegularFile(file)) {
                throw new IOException("There is no file " + file);
            }
            return new Source(() -> Files.newInputStream(file), false, file.toString(), "an uncompressed tar file");
        }
    }

    /// The volume appears when all of the file is in it.
    ///
    /// @param old the volume that has the name now
    /// @return the name under which that is kept
    public Optional<String> load(VolumeName name, boolean encrypted, Optional<VolumeInfo> old, Path file)
            throws IOException {
        Source source = Source.of(file);
        long needed = Math.max(old.map(VolumeInfo::capacity).orElse(0L), 2 * Files.size(file));
        return load(name, encrypted, old, source, needed, false);
    }

    /// @param isExact whether the volume gets the needed size even if the usual one is larger
    public Optional<String> load(
            VolumeName name, boolean encrypted, Optional<VolumeInfo> old, Source source, long needed, boolean isExact)
            throws IOException {
        Optional<byte[]> key = key(name, encrypted);
        String incoming = name + INCOMING;
        store.remove(incoming);
        boolean done = false;
        try {
            if (isExact) {
                store.create(incoming, encrypted, needed);
            }
            store.open(incoming, key);
            store.close(incoming);
            if (store.describe().stream().anyMatch(one -> one.name().equals(incoming) && one.capacity() < needed)) {
                store.grow(incoming, needed);
            }
            Path data = store.open(incoming, key);
            try (InputStream archive = source.content.open()) {
                Archive.into(data, archive, key.filter(_ -> source.isSealed));
            } catch (IOException e) {
                throw new IOException(
                        "%s was not imported; it must be %s: %s"
                                .formatted(source.label, source.expected, e.getMessage()),
                        e);
            } finally {
                store.close(incoming);
            }
            Optional<String> aside = old.map(one -> store.asideName(one.name()));
            store.replace(name.toString(), incoming, aside);
            done = true;
            return aside;
        } finally {
            if (!done) {
                store.remove(incoming);
            }
        }
    }
}
