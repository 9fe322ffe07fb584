package network.mycelium.containers.runtime.spec;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/// The moment at which a fence ends, in a file that other processes read: after it, a container under that fence is
/// frozen and killed, even if this process is dead or frozen.
///
/// The time counts from the host's boot, and advances while the host is suspended. It is written twice, so that a
/// reader detects a concurrent update, and with the ID of that boot. The file never changes its size, so a full disk
/// does not prevent a renewal.
public final class FenceFile {
    private static final Path UPTIME = Path.of("/proc/uptime");
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    private static final int SIZE = 96;

    private FenceFile() {}

    /// Says how long the fence holds from now on; at most that long, to a hundredth of a second. Zero ends it at once.
    public static void write(Path file, Duration left) throws IOException {
        long end = uptime() + Math.max(0, left.toMillis() / 10);
        String line = end + " " + end + " " + boot();
        byte[] bytes = (line + " ".repeat(SIZE - 1 - line.length()) + "\n").getBytes(StandardCharsets.US_ASCII);
        try (var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // One write: a reader sees the old line or the new one, except during the copy itself.
            channel.write(ByteBuffer.wrap(bytes), 0);
        }
    }

    /// How long the fence in this file holds; zero if it has ended or nothing can be read.
    public static Duration left(Path file) {
        try {
            String[] parts = Files.readString(file).strip().split(" ");
            boolean holds = parts.length == 3 && parts[0].equals(parts[1]) && parts[2].equals(boot());
            return holds ? Duration.ofMillis(Math.max(0, Long.parseLong(parts[0]) - uptime()) * 10) : Duration.ZERO;
        } catch (IOException | NumberFormatException e) {
            // What cannot be read is no fence: what runs once had better not run.
            return Duration.ZERO;
        }
    }

    private static String boot() throws IOException {
        return Files.readString(BOOT).strip();
    }

    private static long uptime() throws IOException {
        String text = Files.readString(UPTIME);
        return Long.parseLong(text.substring(0, text.indexOf(' ')).replace(".", ""));
    }
}
