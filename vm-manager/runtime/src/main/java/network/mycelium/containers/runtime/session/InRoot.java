package network.mycelium.containers.runtime.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import network.mycelium.containers.runtime.namespace.Linux;

/// An open handle of a file or directory, unaffected by renames. It uses `openat2`, with which the kernel confines a
/// path to a root, so a program that swaps directories for links cannot escape.
record InRoot(Linux.Descriptor descriptor) implements AutoCloseable {
    /// Absolute links and `..` begin at the root again.
    private static final long RESOLVE_IN_ROOT = 0x10;

    private static final long RESOLVE_NO_SYMLINKS = 0x04;
    private static final int NO_SUCH_FILE = 2;
    private static final int IS_LINK = 40;
    private static final Linux.Descriptor HERE = new Linux.Descriptor(-100);

    /// The root itself, by a name of this process.
    static InRoot of(Path root) throws IOException {
        return open(HERE, root.toString(), 0);
    }

    /// What a name means for who has this as its root.
    ///
    /// @throws NoSuchFileException if it means nothing
    InRoot find(String name) throws IOException {
        return open(descriptor, name, RESOLVE_IN_ROOT);
    }

    /// An entry of this directory.
    ///
    /// @return null if it is a symbolic link
    InRoot child(String name) throws IOException {
        return open(descriptor, name, RESOLVE_NO_SYMLINKS);
    }

    /// Means this very file or directory, for this process, until it is closed.
    Path path() {
        return Path.of("/proc/self/fd", Integer.toString(descriptor.number()));
    }

    private static InRoot open(Linux.Descriptor folder, String name, long resolve) throws IOException {
        try {
            return new InRoot(Linux.locate(folder, name, resolve));
        } catch (Linux.ErrnoException e) {
            if (e.errno() == IS_LINK && resolve == RESOLVE_NO_SYMLINKS) {
                return null;
            }
            throw e.errno() == NO_SUCH_FILE
                    ? new NoSuchFileException(name)
                    : new FileSystemException(name, null, "cannot be opened, error " + e.errno());
        }
    }

    @Override
    public void close() {
        try {
            descriptor.close();
        } catch (IOException e) {
            // Nothing was written, so only a second close fails.
            throw new UncheckedIOException(e);
        }
    }
}
