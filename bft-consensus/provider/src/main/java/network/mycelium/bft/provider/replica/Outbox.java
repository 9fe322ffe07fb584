package network.mycelium.bft.provider.replica;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.support.rate.Backoff;

/// What waits to be sent to one peer, on a stream that is open while there is something to say. Nobody waits for a slow
/// peer: beyond a bound the oldest messages are dropped, for the protocol says again what still counts.
///
/// Thread-safe. It has a virtual thread of its own while it sends.
public final class Outbox implements AutoCloseable {
    /// Bytes that wait for a peer at most: a frozen one costs the others no more.
    static final int MAX_BYTES = 16 << 20;

    /// Written at once at most, unless one message is longer.
    private static final int TURN_BYTES = 256 << 10;

    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));
    private static final Logger LOG = System.getLogger(Outbox.class.getName());

    /// Lets time pass.
    interface Pause {
        void millis(long time) throws InterruptedException;
    }

    private final Host host;
    private final PeerId peer;
    private final String protocol;
    private final Pause pause;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition more = lock.newCondition();
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private long bytes;
    private Thread thread;
    private boolean closed;

    public Outbox(Host host, PeerId peer, String protocol) {
        this(host, peer, protocol, Thread::sleep);
    }

    /// @param pause between two tries to reach the peer
    Outbox(Host host, PeerId peer, String protocol, Pause pause) {
        this.host = host;
        this.peer = peer;
        this.protocol = protocol;
        this.pause = pause;
    }

    /// Never waits.
    ///
    /// @param frame a message with its length before it; not copied
    public void send(byte[] frame) {
        lock.lock();
        try {
            waiting.add(frame);
            bytes += frame.length;
            while (bytes > MAX_BYTES) {
                bytes -= waiting.remove().length;
            }
            if (thread == null && !closed) {
                thread = Thread.ofVirtual().name(protocol + " to " + peer).start(this::run);
            }
            more.signal();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        int retries = 0;
        try {
            for (byte[] turn = next(); turn != null; turn = next()) {
                try (Stream stream = host.open(peer, protocol).trafficClass(TrafficClass.CONTROL)) {
                    for (; turn != null; turn = next()) {
                        stream.write(turn, 0, turn.length);
                        retries = 0;
                    }
                    return;
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "cannot send to {0}: {1}", peer, e.getMessage());
                    forget();
                    pause.millis(BACKOFF.delay(retries++).toMillis());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// How many bytes wait.
    long size() {
        lock.lock();
        try {
            return bytes;
        } finally {
            lock.unlock();
        }
    }

    /// What was said while nobody could hear it is old.
    private void forget() {
        lock.lock();
        try {
            waiting.clear();
            bytes = 0;
        } finally {
            lock.unlock();
        }
    }

    /// Waits for something to say.
    ///
    /// @return null if there was nothing for long, or this is closed: the thread ends then
    private byte[] next() throws InterruptedException {
        lock.lock();
        try {
            for (long left = IDLE.toNanos(); waiting.isEmpty() && !closed; left = more.awaitNanos(left)) {
                if (left <= 0) {
                    thread = null;
                    return null;
                }
            }
            return closed ? null : take();
        } finally {
            lock.unlock();
        }
    }

    private byte[] take() {
        int size = 0;
        int count = 0;
        for (byte[] frame : waiting) {
            if (count > 0 && size + frame.length > TURN_BYTES) {
                break;
            }
            size += frame.length;
            count++;
        }
        bytes -= size;
        if (count == 1) {
            return waiting.remove();
        }
        byte[] turn = new byte[size];
        for (int at = 0; count > 0; count--) {
            byte[] frame = waiting.remove();
            System.arraycopy(frame, 0, turn, at, frame.length);
            at += frame.length;
        }
        return turn;
    }

    /// Drops what waits.
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            if (thread != null) {
                thread.interrupt();
            }
        } finally {
            lock.unlock();
        }
    }
}
