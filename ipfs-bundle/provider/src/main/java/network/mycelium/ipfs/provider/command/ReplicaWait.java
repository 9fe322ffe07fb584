package network.mycelium.ipfs.provider.command;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import network.mycelium.support.loop.ControlLoop;

/// Waits for replicas for as long as this node keeps sending blocks. The first holder then passes them on, which this
/// node cannot see, so it waits twice as long again.
///
/// @param sent the bytes that this node has sent to its peers
/// @param progress told once a second of the bytes sent since the start, on another thread
record ReplicaWait(LongSupplier sent, LongConsumer progress) {
    /// No class has this many replicas. Traffic beyond it is for other content, and must not extend the wait.
    private static final int MAX_REPLICAS = 16;

    /// One wait with a fixed timeout.
    interface Attempt {
        void run() throws IOException;
    }

    /// @param size of the content in bytes
    /// @throws IOException that of the last attempt
    void await(long size, Attempt attempt) throws IOException {
        long start = sent.getAsLong();
        try (ControlLoop ticker = ControlLoop.every(
                "ipfs-confirm", Duration.ofSeconds(1), () -> progress.accept(Math.max(0, sent.getAsLong() - start)))) {
            ticker.start();
            int credit = 0;
            while (true) {
                long before = sent.getAsLong();
                try {
                    attempt.run();
                    return;
                } catch (IOException e) {
                    long now = sent.getAsLong();
                    credit += now > before ? 2 : -1;
                    if (Thread.currentThread().isInterrupted() || credit < 0 || (now - start) / MAX_REPLICAS > size) {
                        throw e;
                    }
                }
            }
        }
    }
}
