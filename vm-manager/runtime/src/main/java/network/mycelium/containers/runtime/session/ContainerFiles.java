package network.mycelium.containers.runtime.session;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.namespace.UserNamespace;

/// Copies files and directories between the host and a running container, with paths resolved as in the container.
/// Symbolic links are copied as links. Devices, sockets and pipes are refused.
public final class ContainerFiles implements AutoCloseable {
    private final InRoot root;

    /// The host's ID of the container's root, which owns what is copied in.
    private final int owner;

    /// @param pid any process of the container
    public ContainerFiles(long pid) throws IOException {
        owner = UserNamespace.rootOf(pid);
        root = InRoot.of(Path.of("/proc", Long.toString(pid), "root"));
    }

    /// @param target a directory that exists gets the copy under its own name; a file that exists is replaced
    public void copyIn(Path source, String target) throws IOException {
        Path name = Path.of("/").resolve(target).normalize();
        try (InRoot folder = root.find(name.toString())) {
            if (Files.isDirectory(folder.path())) {
                copy(source, folder.path().resolve(source.toAbsolutePath().getFileName()));
                return;
            }
        } catch (NoSuchFileException e) {
            // Then it is to be made.
        }
        try (InRoot folder = root.find(name.getParent().toString())) {
            copy(source, folder.path().resolve(name.getFileName()));
        }
    }

    /// @param target must not exist
    public void copyOut(String source, Path target) throws IOException {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        try (InRoot from = root.find(source)) {
            copyOut(from, target);
        }
    }

    private static void copyOut(InRoot from, Path target) throws IOException {
        if (Files.isRegularFile(from.path())) {
            try (InputStream in = Files.newInputStream(from.path())) {
                Files.copy(in, target);
            }
        } else if (Files.isDirectory(from.path())) {
            Files.createDirectory(target);
            for (Path entry : entries(from.path())) {
                String name = entry.getFileName().toString();
                try (InRoot child = from.child(name)) {
                    if (child == null) {
                        Files.createSymbolicLink(target.resolve(name), Files.readSymbolicLink(entry));
                    } else {
                        copyOut(child, target.resolve(name));
                    }
                }
            }
        } else {
            throw new FileSystemException(target.toString(), null, "neither a file nor a directory");
        }
        Files.setPosixFilePermissions(target, Files.getPosixFilePermissions(from.path()));
    }

    /// @param target below a directory that is held open: its last name alone may be a link, and is not followed
    private void copy(Path source, Path target) throws IOException {
        if (Files.isSymbolicLink(source)) {
            Files.deleteIfExists(target);
            own(Files.createSymbolicLink(target, Files.readSymbolicLink(source)));
        } else if (Files.isDirectory(source)) {
            if (!Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
                own(Files.createDirectory(target));
            }
            try (InRoot made = InRoot.of(target.getParent());
                    InRoot folder = made.child(target.getFileName().toString())) {
                if (folder == null) {
                    throw new FileSystemException(target.toString(), null, "was replaced by a link during the copy");
                }
                for (Path entry : entries(source)) {
                    copy(entry, folder.path().resolve(entry.getFileName()));
                }
                Files.setPosixFilePermissions(folder.path(), Files.getPosixFilePermissions(source));
            }
        } else if (Files.isRegularFile(source)) {
            Files.deleteIfExists(target);
            try (OutputStream out = Files.newOutputStream(
                    target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
                Files.copy(source, out);
            }
            own(target);
            Files.setAttribute(target, "unix:mode", Files.getAttribute(source, "unix:mode"), LinkOption.NOFOLLOW_LINKS);
        } else {
            throw new FileSystemException(source.toString(), null, "neither a file nor a directory");
        }
    }

    private void own(Path created) throws IOException {
        if (owner != 0) {
            UserNamespace.own(created, owner);
        }
    }

    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.toList();
        }
    }

    @Override
    public void close() {
        root.close();
    }
}
