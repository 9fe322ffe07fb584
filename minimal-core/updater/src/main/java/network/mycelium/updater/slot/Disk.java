package network.mycelium.updater.slot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/// The single steps by which an update changes the disk. Each can be the last one before a power cut, so tests
/// replace them to cut the power there.
public class Disk {
    public void createDirectory(Path directory) throws IOException {
        Files.createDirectory(directory);
    }

    /// Creates a file that does not exist.
    public void write(Path file, InputStream content, boolean executable) throws IOException {
        Files.copy(content, file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(executable ? "rwxr-xr-x" : "rw-r--r--"));
    }

    public void link(Path link, Path target) throws IOException {
        Files.createSymbolicLink(link, target);
    }

    /// Makes the content of a file, or the entries of a directory, durable.
    public void sync(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Deletes a file, a link or an empty directory.
    public void delete(Path path) throws IOException {
        Files.delete(path);
    }

    public long freeBytes(Path directory) throws IOException {
        return Files.getFileStore(directory).getUsableSpace();
    }
}
