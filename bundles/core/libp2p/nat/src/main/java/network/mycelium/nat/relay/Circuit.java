package network.mycelium.nat.relay;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import network.mycelium.libp2p.Stream;

/// Copies bytes between the two streams of a relayed connection.
final class Circuit {
    private static final Logger LOG = System.getLogger(Circuit.class.getName());
    /// How long one direction may continue after the other has ended.
    private static final Duration HALF_CLOSED = Duration.ofSeconds(10);

    /// The most bytes in each direction.
    record Quota(long toTarget, long toSource) {
        static final Quota NONE = new Quota(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    private final Stream source;
    private final Stream target;
    private final Throttle throttle;
    private final LongConsumer copied;
    private final CountDownLatch firstEnded = new CountDownLatch(1);

    Circuit(Stream source, Stream target, Throttle throttle, LongConsumer copied) {
        this.source = source;
        this.target = target;
        this.throttle = throttle;
        this.copied = copied;
    }

    /// Returns when the circuit has ended.
    void run(Quota quota) throws InterruptedException {
        source.timeout(Duration.ZERO);
        target.timeout(Duration.ZERO);
        Thread out = Thread.ofVirtual().name("nat-circuit").start(() -> pump(source, target, quota.toTarget()));
        Thread back = Thread.ofVirtual().name("nat-circuit").start(() -> pump(target, source, quota.toSource()));
        firstEnded.await();
        if (!out.join(HALF_CLOSED) || !back.join(HALF_CLOSED)) {
            reset();
        }
    }

    private void pump(Stream from, Stream to, long quota) {
        try {
            copy(from, to, quota);
            to.closeWrite();
        } catch (IOException | InterruptedException e) {
            LOG.log(Level.DEBUG, "the circuit from {0} to {1} ended: {2}", from.peer(), to.peer(), e.getMessage());
            reset();
        } finally {
            firstEnded.countDown();
        }
    }

    private void copy(Stream from, Stream to, long quota) throws IOException, InterruptedException {
        // Most circuits carry only heartbeats, so the buffer is large only during a transfer.
        byte[] small = new byte[Throttle.MIN_CHUNK];
        byte[] buffer = small;
        long left = quota;
        int smallReads = 0;
        for (int n; (n = from.read(buffer, 0, buffer.length)) >= 0; ) {
            left -= n;
            if (left < 0) {
                throw new IOException("it exceeds its limit of %d bytes".formatted(quota));
            }
            TimeUnit.NANOSECONDS.sleep(throttle.delay(n, System.nanoTime()));
            copied.accept(n);
            to.write(buffer, 0, n);
            smallReads = n < small.length ? smallReads + 1 : 0;
            if (n == buffer.length && buffer.length != throttle.chunk()) {
                buffer = new byte[throttle.chunk()];
            } else if (smallReads > 8) {
                buffer = small;
            }
        }
    }

    void reset() {
        // A reset can block on a full connection, which must not delay the other one.
        Thread.startVirtualThread(source::reset);
        Thread.startVirtualThread(target::reset);
    }
}
