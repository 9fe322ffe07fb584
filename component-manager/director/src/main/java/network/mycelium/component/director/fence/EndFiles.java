package network.mycelium.component.director.fence;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/// When fences end, in files for processes that outlive this one: see [network.mycelium.component.fence.Fence#file].
/// They are not synced: after a power cut nothing runs that they speak of. Thread-safe.
final class EndFiles {
    private static final Logger LOG = System.getLogger(EndFiles.class.getName());
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    private static final int NANOS_OF_HUNDREDTH = 10_000_000;
    private static final int SIZE = 96;

    private final Path folder;

    /// Those of a process before may be of something that still runs, so they stay until they are replaced.
    EndFiles(Path folder) {
        this.folder = folder;
    }

    /// None where there is no clock that other processes can read too.
    Optional<Path> of(String fence) {
        return Files.exists(BOOT)
                // No name has a tilde.
                ? Optional.of(folder.resolve(fence.replace('/', '~')))
                : Optional.empty();
    }

    /// In place and always as long, so that a full disk keeps no fence from being renewed. The time stands there
    /// twice: who reads while it is written sees that.
    ///
    /// @param endNanos by [ElapsedClock]
    synchronized void write(String fence, long endNanos) {
        of(fence).ifPresent(file -> {
            long end = endNanos / NANOS_OF_HUNDREDTH;
            try {
                Files.createDirectories(folder);
                String line =
                        "%d %d %s".formatted(end, end, Files.readString(BOOT).strip());
                byte[] bytes = (line + " ".repeat(SIZE - 1 - line.length()) + "\n").getBytes(StandardCharsets.US_ASCII);
                try (var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                    channel.write(ByteBuffer.wrap(bytes), 0);
                }
            } catch (IOException e) {
                LOG.log(
                        Level.WARNING,
                        "the expiry of the fence {0} was not written, so its processes stop sooner: {1}",
                        fence,
                        e);
            }
        });
    }

    synchronized void delete(String fence) {
        of(fence).ifPresent(file -> {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                LOG.log(Level.WARNING, "{0} stays until the time in it: {1}", file, e);
            }
        });
    }
}
