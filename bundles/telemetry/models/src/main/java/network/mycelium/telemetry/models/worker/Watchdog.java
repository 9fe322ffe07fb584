package network.mycelium.telemetry.models.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Ends a busy worker that exceeds its memory limit, or whose node has died. The JVM limits only its heap, and native
/// code does not notice a closed pipe.
final class Watchdog implements Runnable {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final long INTERVAL_MILLIS = 20;

    private final Optional<ProcessHandle> node = ProcessHandle.current().parent();
    private final long baseline = residentBytes();
    private final long limit;
    private final AtomicLong peak = new AtomicLong();
    private boolean busy;

    /// @param limit the bytes that the process may use beyond those that it uses now
    Watchdog(long limit) {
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
                if (!ProcessHandle.current().parent().equals(node)) {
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

    /// Zero on other systems than Linux.
    private static long residentBytes() {
        try {
            String status = Files.exists(STATUS) ? Files.readString(STATUS, StandardCharsets.ISO_8859_1) : "";
            int at = status.indexOf("VmRSS:");
            if (at < 0) {
                return 0;
            }
            String kibibytes = status.substring(at + "VmRSS:".length(), status.indexOf("kB", at));
            return Long.parseLong(kibibytes.strip()) << 10;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
