package network.mycelium.containers.runtime.once;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.run.ContainerExit;
import network.mycelium.containers.run.ContainerExit.Limit;

/// The content of `/out` after the container's last process has ended. It never follows a link or opens a special file.
final class OutputCollector extends SimpleFileVisitor<Path> {
    private final Path source;
    private final List<Path> directories = new ArrayList<>();
    private final List<Path> files = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private long bytesLeft;
    private Optional<Limit> exceeded = Optional.empty();

    private OutputCollector(Path source, long maxBytes) {
        this.source = source;
        this.bytesLeft = maxBytes;
    }

    static OutputCollector scan(Path source, long maxBytes) throws IOException {
        var collector = new OutputCollector(source, maxBytes);
        Files.walkFileTree(source, collector);
        return collector;
    }

    Optional<Limit> exceeded() {
        return exceeded;
    }

    List<String> skipped() {
        return skipped.stream().sorted().toList();
    }

    /// Copies content only, so that no owner or setuid bit reaches the host.
    void copyTo(Path target) throws IOException, InterruptedException {
        Files.createDirectories(target);
        for (Path directory : directories) {
            Files.createDirectory(target.resolve(directory));
        }
        for (Path file : files) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            try (InputStream content = Files.newInputStream(source.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
                Files.copy(content, target.resolve(file));
            }
        }
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        if (directory.equals(source)) {
            return FileVisitResult.CONTINUE;
        }
        directories.add(source.relativize(directory));
        return check(directories.getLast());
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        Path relative = source.relativize(file);
        if (attributes.isRegularFile()) {
            files.add(relative);
            // Sparse files and hard links are small in the container, and have their full size in the copy.
            bytesLeft -= attributes.size();
        } else {
            skipped.add(relative.toString());
        }
        return check(relative);
    }

    private FileVisitResult check(Path relative) {
        if (bytesLeft < 0) {
            exceeded = Optional.of(Limit.FILE_BYTES);
        } else if (directories.size() + files.size() + skipped.size() > ContainerExit.MAX_ENTRIES) {
            exceeded = Optional.of(Limit.FILE_COUNT);
        } else if (relative.toString().getBytes(StandardCharsets.UTF_8).length > ContainerExit.MAX_PATH) {
            exceeded = Optional.of(Limit.PATH_LENGTH);
        }
        return exceeded.isPresent() ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
    }
}
