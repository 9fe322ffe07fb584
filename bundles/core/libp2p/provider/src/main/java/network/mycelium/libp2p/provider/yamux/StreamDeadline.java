package network.mycelium.libp2p.provider.yamux;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;

/// The timeout of the calls on a stream: per call, or for all together. Thread-safe.
public final class StreamDeadline {
    /// So many bytes renew the timeout of a write. Fewer do not, or a peer could hold it with a byte now and then.
    private static final int PROGRESS = 2 << 10;

    private final Keepalive path;
    private volatile long eachNanos;
    /// In nanoseconds of the machine's clock; 0 for no such time.
    private volatile long until;

    StreamDeadline(Keepalive path) {
        this.path = path;
    }

    /// @param limit how long any one call may wait without progress from now on; zero for ever
    public void each(Duration limit) {
        eachNanos = limit.toNanos();
    }

    /// @param limit how long all calls from now on may take together, however little each waits; zero ends that
    public void all(Duration limit) {
        until = limit.isZero() ? 0 : System.nanoTime() + limit.toNanos();
    }

    /// The deadline of one read or write. It starts with the first wait.
    final class Call {
        private long end;
        private boolean extended;
        private int moved;

        void progressed(int bytes) {
            moved += bytes;
            if (moved >= PROGRESS) {
                moved = 0;
                end = 0;
                extended = false;
            }
        }

        boolean isUnlimited() {
            return eachNanos == 0 && until == 0;
        }

        /// Waits once; the caller checks its condition again.
        ///
        /// @param most nanoseconds after which it returns in any case; [Long#MAX_VALUE] for no such time
        /// @param what the peer is expected to do
        @SuppressWarnings("WaitNotInLoop")
        void await(Condition condition, long most, String what) throws IOException {
            long left = Math.min(most, left(System.nanoTime()));
            if (left <= 0) {
                throw new SocketTimeoutException("The peer did not %s in time".formatted(what));
            }
            try {
                if (left == Long.MAX_VALUE) {
                    condition.await();
                } else {
                    var _ = condition.awaitNanos(left);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new Libp2pException(Kind.CLOSED, "The thread was interrupted", e);
            }
        }

        private long left(long now) {
            long each = eachNanos;
            if (until != 0) {
                return until - now;
            }
            if (end == 0) {
                if (each == 0) {
                    return Long.MAX_VALUE;
                }
                end = now + each;
            }
            if (end - now <= 0 && !extended) {
                // The time on the path is not the peer's, nor is that by which this node woke late.
                extended = true;
                end = now + Math.min(each, path.bound(now) + now - end);
            }
            return end - now;
        }
    }

    Call begin() {
        return new Call();
    }
}
