package network.mycelium.libp2p.provider.yamux;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;

/// The timeout of the calls on a stream: per call, or for all together. Thread-safe.
public final class StreamDeadline {
    private volatile long eachNanos;
    /// In nanoseconds of the machine's clock; 0 for no such time.
    private volatile long until;

    /// @param limit how long any one call may wait from now on; zero for ever
    public void each(Duration limit) {
        eachNanos = limit.toNanos();
    }

    /// @param limit how long all calls from now on may take together, however little each waits; zero ends that
    public void all(Duration limit) {
        until = limit.isZero() ? 0 : System.nanoTime() + limit.toNanos();
    }

    /// Until when a call that begins now may wait.
    ///
    /// @return nanoseconds of the machine's clock; 0 for ever
    long deadline() {
        if (until != 0) {
            return until;
        }
        long each = eachNanos;
        return each == 0 ? 0 : System.nanoTime() + each;
    }

    /// Once: who calls looks again at what it waits for.
    @SuppressWarnings("WaitNotInLoop")
    static void await(Condition condition, long deadline, String what) throws IOException {
        try {
            if (deadline == 0) {
                condition.await();
                return;
            }
            long left = deadline - System.nanoTime();
            if (left <= 0 || !condition.await(left, TimeUnit.NANOSECONDS)) {
                throw new SocketTimeoutException("The peer did not %s in time".formatted(what));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Libp2pException(Kind.CLOSED, "The thread was interrupted", e);
        }
    }
}
