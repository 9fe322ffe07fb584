package network.mycelium.updater.archive;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import network.mycelium.tar.TarEntry;
import network.mycelium.tar.TarException;
import network.mycelium.tar.TarReader;
import network.mycelium.updater.slot.Disk;

/// Unpacks an archive without its top directory, and makes the files durable. It writes nothing outside its target.
public final class ArchiveExtractor {
    /// The disk space that an update leaves to the running node.
    static final long RESERVE = 64L << 20;

    private static final long MAX_BYTES = 1L << 30;
    private static final int MAX_ENTRIES = 20_000;

    private final Disk disk;
    private final Path root;
    private final Set<Path> directories;
    /// They are created last, so that no file is written through one.
    private final Map<Path, Path> links = new LinkedHashMap<>();

    private long bytes;

    private ArchiveExtractor(Disk disk, Path root) {
        this.disk = disk;
        this.root = root;
        this.directories = new LinkedHashSet<>(List.of(root));
    }

    /// @param target an empty directory
    public static void extract(SignedArchive archive, Path target, Disk disk) throws IOException {
        requireSpace(disk, target, archive.size());
        try (InputStream file = archive.content().open();
                var in = new BufferedInputStream(new GZIPInputStream(file, 64 << 10))) {
            new ArchiveExtractor(disk, target.normalize()).extractAll(new TarReader(in));
            // The checksum is at the end.
            in.transferTo(OutputStream.nullOutputStream());
        } catch (TarException | ZipException | EOFException | FileAlreadyExistsException | InvalidPathException e) {
            throw new RefusedArchiveException("the archive cannot be unpacked", e);
        }
    }

    /// @throws IOException if writing so many bytes would leave less than the reserve
    static void requireSpace(Disk disk, Path directory, long bytes) throws IOException {
        long missing = bytes + RESERVE - disk.freeBytes(directory);
        if (missing > 0) {
            throw new IOException("the disk of the node's home is too full; free at least %d MB"
                    .formatted(Math.ceilDiv(missing, 1_000_000)));
        }
    }

    private void extractAll(TarReader tar) throws IOException {
        int entries = 0;
        for (TarEntry entry; (entry = tar.next()) != null; ) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("unpacking was cancelled");
            }
            if (++entries > MAX_ENTRIES) {
                throw new RefusedArchiveException("the archive has more than %d files".formatted(MAX_ENTRIES));
            }
            Path path = resolve(entry.name());
            switch (entry.type()) {
                case FOLDER -> createDirectories(path);
                case FILE -> write(path, tar.content(), entry.size(), entry.mode());
                case HARD_LINK -> copy(path, resolve(entry.link()), entry.mode());
                case SYMLINK -> {
                    inside(path.getParent().resolve(entry.link()), entry.name());
                    createDirectories(path.getParent());
                    links.put(path, Path.of(entry.link()));
                }
                default ->
                    throw new RefusedArchiveException("the archive has the special file %s".formatted(entry.name()));
            }
        }
        for (var link : links.entrySet()) {
            disk.link(link.getKey(), link.getValue());
        }
        for (Path directory : directories) {
            disk.sync(directory);
        }
    }

    private Path resolve(String name) throws RefusedArchiveException {
        int slash = name.indexOf('/', 1);
        return inside(root.resolve(slash < 0 ? "" : name.substring(slash + 1)), name);
    }

    private Path inside(Path path, String name) throws RefusedArchiveException {
        if (!path.normalize().startsWith(root)) {
            throw new RefusedArchiveException("the archive's file %s leads out of its directory".formatted(name));
        }
        return path.normalize();
    }

    private void createDirectories(Path directory) throws IOException {
        if (!directory.startsWith(root)) {
            throw new RefusedArchiveException("the archive has a file outside its top directory");
        }
        if (!directories.contains(directory)) {
            createDirectories(directory.getParent());
            disk.createDirectory(directory);
            directories.add(directory);
        }
    }

    private void copy(Path file, Path original, int mode) throws IOException {
        if (!Files.isRegularFile(original)) {
            throw new RefusedArchiveException(
                    "the archive links to its missing file %s".formatted(root.relativize(original)));
        }
        try (InputStream in = Files.newInputStream(original)) {
            write(file, in, Files.size(original), mode);
        }
    }

    private void write(Path file, InputStream content, long size, int mode) throws IOException {
        if (size > MAX_BYTES - bytes) {
            throw new RefusedArchiveException("the archive unpacks to more than %d bytes".formatted(MAX_BYTES));
        }
        bytes += size;
        requireSpace(disk, root, size);
        createDirectories(file.getParent());
        disk.write(file, content, (mode & 0100) != 0);
        disk.sync(file);
    }
}
