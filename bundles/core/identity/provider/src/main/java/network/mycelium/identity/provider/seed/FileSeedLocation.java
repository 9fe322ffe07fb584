package network.mycelium.identity.provider.seed;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.core.seed.SeedText;
import network.mycelium.identity.provider.seed.SeedLocation.Found;
import network.mycelium.node.text.TextFile;

/// A file, or a directory that contains a file of a fixed name, such as a USB stick.
///
/// A writer locks the existing file, checks that it still has the text that the writer read, and renames the next file
/// over it. A lock on a file that was replaced meanwhile is useless but harmless: no text recurs, because each has its
/// own version. An empty file counts as absent, so the first writer creates one to lock.
final class FileSeedLocation implements SeedLocation {
    /// The name of the file in a directory.
    static final String NAME = "mycelium.spore";

    private final Path path;
    private final boolean shared;

    /// @param shared whether all nodes find the same file there, by an operator's word: no machine can tell
    FileSeedLocation(Path path, boolean shared) {
        this.path = path;
        this.shared = shared;
    }

    private Path file() {
        return Files.isDirectory(path) ? path.resolve(NAME) : path;
    }

    @Override
    public Found read() throws IOException {
        return SeedLocation.timed(TIMEOUT, () -> {
            Path file = file();
            if (!Files.isDirectory(file.toAbsolutePath().getParent())) {
                throw new IOException("there is no directory %s; check that the medium is mounted"
                        .formatted(file.toAbsolutePath().getParent()));
            }
            return new Found(text(file), "");
        });
    }

    private static Optional<String> text(Path file) throws IOException {
        try {
            return Optional.of(TextFile.read(file, SeedText.MAX_SIZE)).filter(text -> !text.isBlank());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean replace(Found found, String text) throws IOException {
        return SeedLocation.timed(TIMEOUT, () -> {
            Path file = file();
            if (found.text().isEmpty()) {
                try {
                    Files.createFile(file);
                } catch (FileAlreadyExistsException e) {
                    // Another one's, or left by who was killed here.
                }
            }
            try (var channel = FileChannel.open(file, StandardOpenOption.WRITE);
                    FileLock lock = channel.tryLock()) {
                if (lock == null || !text(file).equals(found.text())) {
                    return false;
                }
                AtomicFiles.write(file, text);
                return true;
            } catch (OverlappingFileLockException | NoSuchFileException e) {
                return false;
            }
        });
    }

    @Override
    public void checkExclusive(Found found) throws IOException {
        if (!shared) {
            throw new IOException("each host may have its own file there, so both sides of a partition could win; if"
                    + " all hosts share the file, use `spore seed add --shared`");
        }
        // Locks see to the rest.
    }
}
