package network.mycelium.component.director.fence;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.LongSupplier;

/// Nanoseconds on a monotonic clock that also counts while the host sleeps: Linux's `/proc/uptime`, to a hundredth of a
/// second. Elsewhere it is [System#nanoTime], which may pause during sleep. Thread-safe.
final class ElapsedClock implements LongSupplier {
    private static final int MOST = 64;
    private static final long NANOS_OF_DIGIT = 10_000_000;

    private final String file;
    /// Of [System#nanoTime], when the file was last read: should it once not open, this clock must not leap back.
    private volatile long ahead;

    ElapsedClock() {
        this("/proc/uptime");
    }

    ElapsedClock(String file) {
        this.file = file;
    }

    /// By a stream, for unlike a channel it is not closed by an interrupt of the thread.
    @Override
    public long getAsLong() {
        try (var in = new FileInputStream(file)) {
            String text = new String(in.readNBytes(MOST), StandardCharsets.US_ASCII);
            long now = Long.parseLong(text.substring(0, text.indexOf(' ')).replace(".", "")) * NANOS_OF_DIGIT;
            ahead = now - System.nanoTime();
            return now;
        } catch (IOException | IndexOutOfBoundsException | NumberFormatException e) {
            return System.nanoTime() + ahead;
        }
    }
}
