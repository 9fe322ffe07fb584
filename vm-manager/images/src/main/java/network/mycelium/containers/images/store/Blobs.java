package network.mycelium.containers.images.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.files.AtomicFiles;

/// Blobs as files that are called by their digest, and those that are on their way. Threading: any; who fetches the
/// same
/// blob twice at once must see to it that one waits.
final class Blobs {
    /// A partial download is deleted after this time without progress.
    private static final Duration PATIENCE = Duration.ofDays(1);

    private final Path folder;
    private final Path incoming;
    private final Space space;
    private final Map<Digest, Long> sizes = new ConcurrentHashMap<>();

    Blobs(Path home, Space space) throws IOException {
        this.folder = home.resolve("blobs");
        this.incoming = home.resolve("incoming");
        this.space = space;
        AtomicFiles.createFolders(folder);
        AtomicFiles.createFolders(incoming);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                // Whatever else is there is somebody else's.
                if (Digest.isHex(name)) {
                    long size = Files.size(file);
                    sizes.put(new Digest(name), size);
                    space.found(size);
                }
            }
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(incoming)) {
            for (Path file : files) {
                space.found(Files.size(file));
            }
        }
        giveUp();
    }

    /// Removes what was begun and never ended.
    void giveUp() throws IOException {
        Instant old = Instant.now().minus(PATIENCE);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(incoming)) {
            for (Path file : files) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(old)) {
                    space.give(Files.size(file));
                    Files.delete(file);
                }
            }
        }
    }

    Optional<Path> find(Digest digest) {
        return sizes.containsKey(digest) ? Optional.of(folder.resolve(digest.hex())) : Optional.empty();
    }

    Map<Digest, Long> sizes() {
        return sizes;
    }

    Incoming resume(Digest digest) throws IOException {
        return new Incoming(incoming.resolve(digest.hex()), space);
    }

    Incoming begin() throws IOException {
        return new Incoming(incoming.resolve(UUID.randomUUID().toString()), space);
    }

    /// @return false if it is not what it should be; then it is gone
    boolean keep(Incoming blob, Digest expected) throws IOException {
        long size = blob.size();
        Digest digest = blob.finish();
        if (!(expected.isSha256() ? digest.equals(expected) : expected.matches(blob.file()))) {
            blob.discard();
            return false;
        }
        AtomicFiles.move(blob.file(), folder.resolve(expected.hex()));
        if (sizes.put(expected, size) != null) {
            space.give(size);
        }
        return true;
    }

    void remove(Digest digest) throws IOException {
        Long size = sizes.remove(digest);
        if (size != null) {
            Files.deleteIfExists(folder.resolve(digest.hex()));
            space.give(size);
        }
    }

    /// When a blob came.
    Instant since(Digest digest) throws IOException {
        return Files.getLastModifiedTime(folder.resolve(digest.hex())).toInstant();
    }
}
