package network.mycelium.ipfs.content;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import network.mycelium.files.FileTrees;
import network.mycelium.ipfs.core.unixfs.FileContent;
import network.mycelium.ipfs.core.unixfs.FileContent.Part;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.libp2p.multiformats.Cid;

/// Writes a tree as files. Each is new: nothing that is there is written to, and no symlink followed.
final class FileTarget implements TreeTarget {
    /// Smaller files are not compared with the space that is free.
    private static final long LARGE = 1 << 20;

    private final Path root;

    private final LongConsumer progress;

    private FileTarget(Path root, LongConsumer progress) {
        this.root = root;
        this.progress = progress;
    }

    static List<String> write(Cid cid, Reading reading, Path target, Symlinks symlinks, LongConsumer progress)
            throws IOException {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("%s already exists. Choose another name, or move it.".formatted(target));
        }
        String name = target.getFileName().toString();
        Path part = target.resolveSibling(".%s.%s".formatted(name, UUID.randomUUID()));
        try {
            List<String> leftOut = TreeWalk.give(cid, name, reading, new FileTarget(part, progress), symlinks);
            if (!Files.exists(part, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("%s is a symlink that points elsewhere: %s".formatted(cid, leftOut));
            }
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
            return leftOut;
        } catch (IOException | RuntimeException | Error e) {
            try {
                FileTrees.delete(part);
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    /// The system's limit includes the parent directories.
    @Override
    public int longestPath() {
        return MAX_PATH - root.toAbsolutePath().toString().length();
    }

    private Path at(String path) throws IOException {
        int slash = path.indexOf('/');
        try {
            return slash < 0 ? root : root.resolve(HostPaths.path(root.getFileSystem(), path.substring(slash + 1)));
        } catch (InvalidPathException e) {
            throw new IOException("Invalid file name %s for this system: %s".formatted(path, e.getReason()), e);
        }
    }

    @Override
    public void directory(String path, Stat stat) throws IOException {
        Files.createDirectory(at(path));
    }

    @Override
    public void file(String path, Stat stat, Reading reading) throws IOException {
        Path file = at(path);
        if (stat.size() >= LARGE) {
            long free = Files.getFileStore(file.toAbsolutePath().getParent()).getUsableSpace();
            if (stat.size() > free) {
                throw new IOException(
                        "%s has %d bytes, and only %d are free on its disk.".formatted(path, stat.size(), free));
            }
        }
        try (OutputStream out = Files.newOutputStream(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            FileContent content = reading.content(stat.cid());
            for (Optional<Part> next; (next = content.next()).isPresent(); ) {
                next.get().writeTo(out);
                progress.accept(next.get().length());
            }
        }
        describe(file, stat);
    }

    @Override
    public void symlink(String path, Stat stat, String target) throws IOException {
        Path link = at(path);
        try {
            Files.createSymbolicLink(link, HostPaths.path(link.getFileSystem(), target));
        } catch (InvalidPathException | UnsupportedOperationException e) {
            throw new IOException("%s cannot be a symlink to %s here: %s".formatted(path, target, e.getMessage()), e);
        }
        describe(link, stat);
    }

    /// Only now, because nothing could be written into a read-only directory.
    @Override
    public void finished(String path, Stat directory) throws IOException {
        describe(at(path), directory);
    }

    private static void describe(Path file, Stat stat) throws IOException {
        if (stat.mode().isPresent() && !Files.isSymbolicLink(file)) {
            permit(file, stat.mode().getAsInt());
        }
        if (stat.modified().isPresent()) {
            Time time = stat.modified().get();
            FileTime modified = FileTime.from(Instant.ofEpochSecond(
                    Math.clamp(time.seconds(), Instant.MIN.getEpochSecond(), Instant.MAX.getEpochSecond()),
                    time.nanos()));
            Files.getFileAttributeView(file, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setTimes(modified, null, null);
        }
    }

    /// Permissions alone: nobody else's tree makes a program run as its owner.
    private static void permit(Path file, int mode) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (PosixFilePermission one : PosixFilePermission.values()) {
            // They are declared from the highest bit on.
            if ((mode & 0400 >> one.ordinal()) != 0) {
                permissions.add(one);
            }
        }
        Files.setPosixFilePermissions(file, permissions);
    }
}
