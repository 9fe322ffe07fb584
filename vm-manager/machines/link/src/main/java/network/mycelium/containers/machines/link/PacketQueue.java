package network.mycelium.containers.machines.link;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Packets on their way to another node, by one stream that is opened when there are any. Those for which there is no
/// room are dropped, as networks do.
final class PacketQueue implements Runnable, AutoCloseable {
    private static final Logger LOG = System.getLogger(PacketQueue.class.getName());
    private static final int MOST = 1 << 20;
    /// A node that cannot be reached is tried again after that.
    private static final Duration AGAIN = Duration.ofMillis(100);

    private final String node;
    private final Overlay.Streams streams;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private ByteArrayOutputStream waiting = new ByteArrayOutputStream();
    private boolean closed;

    PacketQueue(String node, Overlay.Streams streams) {
        this.node = node;
        this.streams = streams;
    }

    /// @return whether there was room
    boolean offer(ByteBuffer packet) {
        byte[] framed = new byte[2 + packet.remaining()];
        framed[0] = (byte) (packet.remaining() >> 8);
        framed[1] = (byte) packet.remaining();
        packet.get(packet.position(), framed, 2, packet.remaining());
        lock.lock();
        try {
            if (closed || waiting.size() + framed.length > MOST) {
                return false;
            }
            waiting.writeBytes(framed);
            changed.signal();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /// Sends until this is closed.
    @Override
    public void run() {
        while (true) {
            try (OutputStream stream = first() ? streams.open(node) : null) {
                if (stream == null) {
                    return;
                }
                var taken = new ByteArrayOutputStream();
                while ((taken = take(taken)).size() > 0) {
                    taken.writeTo(stream);
                    taken.reset();
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "Cannot send packets to {0}: {1}", node, e.getMessage());
                forget();
            }
        }
    }

    private boolean first() {
        lock.lock();
        try {
            while (!closed && waiting.size() == 0) {
                changed.awaitUninterruptibly();
            }
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /// Takes all that waits, and leaves an empty buffer for what comes meanwhile.
    private ByteArrayOutputStream take(ByteArrayOutputStream empty) {
        lock.lock();
        try {
            while (!closed && waiting.size() == 0) {
                changed.awaitUninterruptibly();
            }
            ByteArrayOutputStream all = waiting;
            waiting = empty;
            return closed ? empty : all;
        } finally {
            lock.unlock();
        }
    }

    /// What waits for a node that cannot be reached is old when it can.
    private void forget() {
        lock.lock();
        try {
            long left = AGAIN.toNanos();
            while (!closed && left > 0) {
                left = changed.awaitNanos(left);
            }
            waiting.reset();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            closed = true;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
