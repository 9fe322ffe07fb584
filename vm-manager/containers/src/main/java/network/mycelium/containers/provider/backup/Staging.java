package network.mycelium.containers.provider.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.files.FileTrees;
import network.mycelium.files.SteadyFile;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.node.command.Sizes;

/// A temporary directory of sparse files, which travels as a GNU tar archive. Closing it deletes it.
record Staging(Path directory) implements Closeable {
    /// What stays free on the disk, for the volumes that are written meanwhile.
    private static final long SPARE = 256L << 20;

    /// @param parent on the file system of the volumes
    static Staging in(Path parent) throws IOException {
        return new Staging(Files.createTempDirectory(Files.createDirectories(parent), ""));
    }

    /// The only file of a volume's archive.
    Path image() {
        return directory.resolve("image");
    }

    /// The only directory of a VM's archive.
    Path disk() {
        return directory.resolve("disk");
    }

    void requireSpace(long bytes) throws IOException {
        long free = Files.getFileStore(directory).getUsableSpace();
        if (free - bytes < SPARE) {
            throw new IOException("its snapshot needs %s of disk space, and %s are free"
                    .formatted(Sizes.text(bytes + SPARE), Sizes.text(free)));
        }
    }

    private Process tar(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("tar", "-C", directory.toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).start();
    }

    /// Equal files give an equal archive.
    void writeTo(OutputStream out) throws IOException {
        Process tar = tar("-c", "--sparse", "--format=gnu", "--sort=name", "--mtime=@0", ".");
        try {
            tar.getInputStream().transferTo(out);
            check(tar);
        } finally {
            tar.destroyForcibly();
        }
    }

    /// The files are durable when this returns.
    void readFrom(BackupPart.Source source) throws IOException {
        // With --ignore-zeros it reads to the end of the stream, which is where a damaged one fails.
        Process tar = tar("-x", "--ignore-zeros", "--no-same-owner", "--no-same-permissions", "--touch");
        try (InputStream in = source.open()) {
            try (OutputStream out = tar.getOutputStream()) {
                in.transferTo(out);
            }
            check(tar);
        } finally {
            tar.destroyForcibly().onExit().join();
        }
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path each : all.toList()) {
                if (Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)) {
                    try (SteadyFile file = SteadyFile.open(each)) {
                        file.sync();
                    }
                } else if (!Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)) {
                    throw new IOException("the backup has a link or a device, so it is no volume or disk");
                }
            }
        }
    }

    private static void check(Process tar) throws IOException {
        String errors = new String(tar.getErrorStream().readAllBytes(), UTF_8).strip();
        if (tar.onExit().join().exitValue() != 0) {
            throw new IOException(errors.lines().findFirst().orElse("tar failed"));
        }
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(directory);
    }
}
