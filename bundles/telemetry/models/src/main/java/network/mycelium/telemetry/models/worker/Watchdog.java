package network.mycelium.telemetry.models.worker;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/// Ends a busy worker that exceeds its memory limit, or whose node has died. The JVM limits only its heap, and native
/// code does not notice a closed pipe.
final class Watchdog implements Runnable {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final long INTERVAL_MILLIS = 20;

    /// Stays open, because the sandbox forbids opening it again. Null on other systems than Linux.
    private final RandomAccessFile status;

    private final byte[] buffer = new byte[1 << 14];
    private final long node;
    private final long baseline;
    private final long limit;
    private final AtomicLong peak = new AtomicLong();
    private boolean busy;

    /// @param limit the bytes that the process may use beyond those that it uses now
    Watchdog(long limit) throws IOException {
        status = Files.exists(STATUS) ? new RandomAccessFile(STATUS.toFile(), "r") : null;
        node = parent();
        baseline = residentBytes();
        this.limit = limit;
    }

    synchronized void begin() {
        peak.set(0);
        busy = true;
        notifyAll();
    }

    synchronized void end() {
        busy = false;
    }

    /// The most memory since [#begin], in bytes.
    long peak() {
        return peak.accumulateAndGet(residentBytes() - baseline, Math::max);
    }

    @Override
    public void run() {
        try {
            while (true) {
                awaitBusy();
                if (peak() > limit) {
                    Runtime.getRuntime().halt(WorkerProtocol.MEMORY_EXIT);
                }
                if (parent() != node) {
                    Runtime.getRuntime().halt(1);
                }
                Thread.sleep(INTERVAL_MILLIS);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("The watchdog was interrupted", e);
        }
    }

    private synchronized void awaitBusy() throws InterruptedException {
        while (!busy) {
            wait();
        }
    }

    private long parent() {
        return status == null
                ? ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(0L)
                : field("\nPPid:");
    }

    /// Zero on other systems than Linux.
    private long residentBytes() {
        return status == null ? 0 : field("\nVmRSS:") << 10;
    }

    private synchronized long field(String name) {
        try {
            status.seek(0);
            String text = new String(buffer, 0, status.read(buffer), StandardCharsets.ISO_8859_1);
            int at = text.indexOf(name);
            if (at < 0) {
                return 0;
            }
            String value = text.substring(at + name.length(), text.indexOf('\n', at + 1));
            return Long.parseLong(value.replace("kB", "").strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
