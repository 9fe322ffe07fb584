package network.mycelium.identity.provider.presence;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.wire.Delimited;

/// What goes to one connected member, in order. Who puts something in never waits; a thread of the link writes.
final class Link implements AutoCloseable {
    /// At the bound the link ends: the next one begins with a comparison.
    static final int MAX_WAITING = 2 << 20;

    final Stream stream;
    private final Queue<byte[]> waiting = new ArrayDeque<>();
    private int bytes;
    private boolean closed;
    private Thread writer;
    /// The last head of this node's audit log that was told here.
    private byte[] head = {};

    Link(Stream stream) {
        this.stream = stream.trafficClass(TrafficClass.CONTROL);
    }

    synchronized void send(byte[] message) {
        if (closed) {
            return;
        }
        if (bytes + message.length > MAX_WAITING) {
            close();
            return;
        }
        bytes += message.length;
        waiting.add(message);
        LockSupport.unpark(writer);
    }

    /// @return whether it was told another one before
    synchronized boolean isNews(byte[] next) {
        boolean news = !Arrays.equals(head, next);
        head = next;
        return news;
    }

    /// Writes until the link ends.
    void write() throws IOException, InterruptedException {
        for (byte[] next; (next = take()) != null; ) {
            Delimited.write(stream, next);
        }
    }

    /// Parks, because a virtual thread that waits on a monitor is resumed through one more thread.
    private byte[] take() throws InterruptedException {
        while (true) {
            synchronized (this) {
                writer = Thread.currentThread();
                if (closed) {
                    return null;
                }
                if (!waiting.isEmpty()) {
                    bytes -= waiting.element().length;
                    return waiting.remove();
                }
            }
            LockSupport.park(this);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            LockSupport.unpark(writer);
            // It may have to wait for the peer, and nobody here may.
            Thread.ofVirtual().name("presence end").start(stream::reset);
        }
    }
}
