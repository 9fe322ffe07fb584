package network.mycelium.libp2p.provider.yamux;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.libp2p.core.congestion.CongestionControl;
import network.mycelium.libp2p.provider.channel.BufferPool;
import network.mycelium.libp2p.provider.channel.Wire;
import network.mycelium.libp2p.provider.yamux.StreamDeadline.Call;

/// Batches the frames of many threads into few writes. A thread that finds no writer becomes the writer and drains the
/// queue; the others only append. Data waits for its turn, for buffer space and for [CongestionControl], so little is
/// ever ahead of an urgent frame. The reader's responses never wait, but are bounded.
final class FrameWriter {
    private static final int MAX_PENDING = 128 * 1024 - Frame.HEADER;
    private static final int SMALL = 1024;
    /// After so many writes on others' behalf a thread hands the rest to a virtual thread and returns.
    private static final int MAX_ROUNDS = 16;
    /// A write that takes longer waited for the peer.
    private static final long CONGESTED_NANOS = 1_000_000;
    private static final byte[] NONE = {};

    private final Wire wire;
    private final int maxControl;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();
    private final CongestionControl congestion = new CongestionControl();
    private final SendQueue queue;
    private byte[] pending = NONE;
    private int length;
    /// Whether a ping was sent. Congestion control starts with the first keepalive.
    private boolean paced;

    private boolean writing;
    /// Whether the last write waited. If so, those that follow are made by threads of this class's own: who interrupts
    /// a virtual thread that waits for a socket closes it, and with it the streams of everybody else.
    private volatile boolean congested;
    private IOException failure;

    FrameWriter(Wire wire, int maxControl, Uplink uplink) {
        this.wire = wire;
        this.maxControl = maxControl;
        this.queue = new SendQueue(congestion, uplink);
    }

    /// Appends one data frame when it may be sent, and sees that it is.
    ///
    /// @return how many of the bytes it has, at least one
    /// @throws SocketTimeoutException if it is not appended until the deadline
    int data(TrafficClass traffic, int flags, int stream, byte[] from, int offset, int most, Call deadline)
            throws IOException {
        int size;
        lock.lock();
        try {
            long now = System.nanoTime();
            size = admit(traffic, null, most, now);
            if (size == 0) {
                size = awaitTurn(traffic, most, deadline);
                now = System.nanoTime();
            }
            append(Frame.DATA, flags, stream, size, from, offset, size);
            queue.sent(traffic);
            if (paced && congestion.sent(traffic, size, now)) {
                appendPing(now);
            }
            if (writing) {
                return size;
            }
            writing = true;
        } finally {
            lock.unlock();
        }
        write(false);
        return size;
    }

    /// How many bytes a writer may append now.
    private int admit(TrafficClass traffic, Condition writer, int most, long now) {
        if (!queue.isFirst(traffic, writer) || queue.yields(traffic, now)) {
            return 0;
        }
        int size = paced ? Math.min(most, congestion.allowance(traffic, now)) : most;
        return length > 0 && length + Frame.HEADER + size > MAX_PENDING ? 0 : size;
    }

    private int awaitTurn(TrafficClass traffic, int most, Call deadline) throws IOException {
        Condition turn = lock.newCondition();
        queue.join(traffic, turn);
        boolean interrupted = false;
        try {
            while (true) {
                requireOpen();
                long now = System.nanoTime();
                int size = admit(traffic, turn, most, now);
                if (size > 0) {
                    return size;
                }
                boolean windowFull = queue.isFirst(traffic, turn) && congestion.allowance(traffic, now) == 0;
                if (windowFull && congestion.isStalled(now)) {
                    ping();
                }
                try {
                    deadline.await(turn, windowFull ? CongestionControl.PROBE_TIMEOUT : Long.MAX_VALUE, "read");
                } catch (Libp2pException e) {
                    // The stream may carry a relayed connection, which the interrupt of one of its users must not end.
                    if (traffic == TrafficClass.BULK || !deadline.isUnlimited()) {
                        throw e;
                    }
                    interrupted |= Thread.interrupted();
                }
            }
        } finally {
            queue.leave(traffic, turn);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Sends a ping, and does not wait for the socket.
    void ping() throws IOException {
        lock.lock();
        try {
            paced = true;
            appendPing(System.nanoTime());
            if (!writing) {
                writing = true;
                Thread.startVirtualThread(this::writeRest);
            }
        } finally {
            lock.unlock();
        }
    }

    private void appendPing(long now) throws IOException {
        // Random, so that a peer that does not read cannot answer.
        int id = ThreadLocalRandom.current().nextInt() & Integer.MAX_VALUE;
        append(Frame.PING, Frame.SYN, 0, id, NONE, 0, 0);
        congestion.probed(id, now);
    }

    /// Takes the response to a ping.
    ///
    /// @return its round trip in nanoseconds; 0 if no such ping is outstanding
    long pong(int id, long now) {
        lock.lock();
        try {
            queue.wake();
            return congestion.answered(id, now);
        } finally {
            lock.unlock();
        }
    }

    /// Appends a frame without data; it is sent with what follows, or by [#flush()].
    void later(int type, int flags, int stream, int value) throws IOException {
        lock.lock();
        try {
            append(type, flags, stream, value, NONE, 0, 0);
        } finally {
            lock.unlock();
        }
    }

    /// Sends a frame without data from a thread that may wait for the socket.
    void control(int type, int flags, int stream, int value) throws IOException {
        later(type, flags, stream, value);
        flush();
    }

    /// Sends a frame without data from the reader, which must never wait.
    ///
    /// @throws YamuxException if the peer makes this side answer and does not read the answers
    void answer(int type, int flags, int stream, int value) throws IOException {
        lock.lock();
        try {
            if (length > MAX_PENDING + maxControl) {
                throw new YamuxException("The peer sends requests but does not read the responses");
            }
            append(type, flags, stream, value, NONE, 0, 0);
            if (writing) {
                return;
            }
            writing = true;
        } finally {
            lock.unlock();
        }
        Thread.startVirtualThread(this::writeRest);
    }

    /// Waits until all is written or nothing more will be, at most so long.
    void awaitIdle(long nanos) {
        lock.lock();
        try {
            for (long left = nanos; (writing || length > 0) && failure == null && left > 0; ) {
                left = idle.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    void flush() throws IOException {
        lock.lock();
        try {
            if (writing || length == 0) {
                return;
            }
            writing = true;
        } finally {
            lock.unlock();
        }
        write(false);
    }

    private void requireOpen() throws IOException {
        if (failure != null) {
            throw new Libp2pException(Kind.CLOSED, "The connection is closed", failure);
        }
    }

    private void append(int type, int flags, int stream, int value, byte[] from, int offset, int size)
            throws IOException {
        requireOpen();
        int needed = length + Frame.HEADER + size;
        if (pending.length < needed) {
            grow(needed);
        }
        Frame.write(pending, length, type, flags, stream, value);
        System.arraycopy(from, offset, pending, length + Frame.HEADER, size);
        length = needed;
    }

    private void grow(int needed) {
        byte[] larger = needed <= SMALL
                ? new byte[Math.max(needed, 2 * pending.length)]
                : needed <= BufferPool.SIZE ? BufferPool.borrow() : new byte[needed + maxControl];
        System.arraycopy(pending, 0, larger, 0, length);
        recycle(pending);
        pending = larger;
    }

    private static void recycle(byte[] buffer) {
        if (buffer.length == BufferPool.SIZE) {
            BufferPool.giveBack(buffer);
        }
    }

    private void writeRest() {
        try {
            write(true);
        } catch (IOException e) {
            // The writer has failed for everybody, and the session learns of it by its own next call.
            System.getLogger(FrameWriter.class.getName()).log(System.Logger.Level.TRACE, "not written", e);
        }
    }

    /// @param aside whether this thread has nothing else to do
    private void write(boolean aside) throws IOException {
        for (int round = 0; ; round++) {
            byte[] out;
            int size;
            lock.lock();
            try {
                if (length == 0 || failure != null) {
                    writing = false;
                    idle.signalAll();
                    return;
                }
                if (!aside && (congested || round == MAX_ROUNDS)) {
                    Thread.startVirtualThread(this::writeRest);
                    return;
                }
                out = pending;
                size = length;
                pending = NONE;
                length = 0;
                queue.wake();
            } finally {
                lock.unlock();
            }
            long begin = System.nanoTime();
            try {
                wire.write(out, 0, size);
            } catch (IOException e) {
                fail(e);
                throw e;
            }
            congested = System.nanoTime() - begin > CONGESTED_NANOS;
            recycle(out);
        }
    }

    /// From now on nothing is written, and everybody who waits learns why.
    void fail(IOException why) {
        lock.lock();
        try {
            if (failure == null) {
                failure = why;
            }
            pending = NONE;
            length = 0;
            queue.wake();
            idle.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
