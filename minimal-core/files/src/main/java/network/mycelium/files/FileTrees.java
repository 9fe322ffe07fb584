package network.mycelium.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/// Deletes directory trees.
public final class FileTrees {
    private static final int ATTEMPTS = 5;

    /// In characters below the tree. The kernel refuses a path of 4,096 bytes, but a container can nest beyond that.
    private static final int LONG_PATH = 800;

    private FileTrees() {}

    /// Deletes a file, a link, or a directory with its content. A missing path is not an error. Links are deleted, not
    /// followed. Read-only directories are deleted too. The deletion is neither atomic nor synced.
    ///
    /// Others may add and delete files meanwhile. The caller first stops any untrusted writer,
    /// which could replace a
    /// directory with a link between two steps. A mount in the tree fails the deletion, and keeps its files.
    ///
    /// @throws DirectoryNotEmptyException if a writer keeps adding files
    public static void delete(Path tree) throws IOException {
        for (int attempt = 1; Files.exists(tree, LinkOption.NOFOLLOW_LINKS); attempt++) {
            try {
                deleteOnce(tree);
                return;
            } catch (DirectoryNotEmptyException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /// Not recursive, because an image may nest directories deeper than a thread's stack allows.
    private static void deleteOnce(Path tree) throws IOException {
        Deque<Path> pending = new ArrayDeque<>(List.of(tree));
        Deque<Path> entered = new ArrayDeque<>();
        while (!pending.isEmpty()) {
            Path path = pending.peek();
            if (path.equals(entered.peek())) {
                entered.pop();
                Files.deleteIfExists(pending.pop());
            } else if (deleteUnlessFilled(path)) {
                pending.pop();
            } else if (path.toString().length() - tree.toString().length() > LONG_PATH) {
                permit(pending.pop());
                pending.push(Files.move(path, Files.createTempDirectory(tree, "deep"), StandardCopyOption.ATOMIC_MOVE));
            } else {
                entered.push(path);
                entries(path).forEach(pending::push);
            }
        }
    }

    /// Trying this first keeps the deletion out of mounts: Linux reports a mount point as busy, whatever it contains.
    private static boolean deleteUnlessFilled(Path path) throws IOException {
        try {
            Files.deleteIfExists(path);
            return true;
        } catch (DirectoryNotEmptyException _) {
            return false;
        }
    }

    private static void permit(Path directory) throws IOException {
        boolean permitted = Files.isReadable(directory) && Files.isWritable(directory) && Files.isExecutable(directory);
        if (!permitted
                && directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
    }

    /// Sorted, so that a crash leaves the same files on every file system.
    private static List<Path> entries(Path directory) throws IOException {
        try {
            permit(directory);
            try (Stream<Path> entries = Files.list(directory)) {
                return entries.sorted().toList();
            }
        } catch (NoSuchFileException deletedMeanwhile) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
