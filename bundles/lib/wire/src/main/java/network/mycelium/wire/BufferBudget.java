package network.mycelium.wire;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Limits the bytes of large requests and responses that a server holds at once. Thread-safe.
final class BufferBudget {
    /// Smaller messages are limited by their number alone, so that they never wait for large ones.
    private static final int SMALL = 32 << 10;

    private final Semaphore bytes;
    private final Duration timeout;

    /// Work that needs a buffer.
    interface Work<T> {
        T run() throws IOException;
    }

    BufferBudget(int bytes, Duration timeout) {
        this.bytes = new Semaphore(bytes, true);
        this.timeout = timeout;
    }

    /// Runs the work when `size` bytes are free.
    ///
    /// @throws IOException if they are not free within the timeout
    <T> T with(int size, Work<T> work) throws IOException {
        if (size <= SMALL) {
            return work.run();
        }
        try {
            if (!bytes.tryAcquire(size, timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("no memory is free for a message of " + size + " bytes");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for memory");
        }
        try {
            return work.run();
        } finally {
            bytes.release(size);
        }
    }
}
