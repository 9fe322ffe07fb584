package network.mycelium.containers.machines.link;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import network.mycelium.ram.GuestOutput;

/// The network link of one VM: QEMU's `-netdev stream,server=on` on a Unix socket. It is the VM's only network. It
/// connects automatically, and reconnects when either end restarts.
///
/// Outgoing frames are buffered while output is held; at the limit, QEMU blocks too. Incoming frames for a VM that does
/// not read are dropped at a limit, as on a real network. Thread-safe.
public final class GuestLink implements GuestOutput, AutoCloseable {
    private static final Logger LOG = System.getLogger(GuestLink.class.getName());
    private static final Duration AGAIN = Duration.ofMillis(50);
    /// For a thread that does nothing but end.
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    /// What QEMU takes and sends at most.
    private static final int LARGEST = 69_632;

    private static final int LENGTH = 4;
    private static final int IN = 1 << 18;
    private static final int OUT = 1 << 20;

    private final Path socket;
    private final Segment segment;
    private final OutputBuffer held;
    private final InputRecord input = new InputRecord();
    private final Consumer<GuestLink> end;
    private final Selector selector;
    private final Thread thread;
    private final AtomicLong dropped = new AtomicLong();
    private volatile boolean closed;

    /// Guarded by itself: what is read, up to the limit.
    private final ByteBuffer in = ByteBuffer.allocateDirect(IN).limit(0);
    /// Guarded by itself: what waits to be written, up to the position.
    private final ByteBuffer out = ByteBuffer.allocateDirect(OUT);
    /// Changed by the link's own thread, under both of these.
    private SocketChannel channel;

    private boolean blocked;

    private GuestLink(Path socket, Lease lease, Consumer<ByteBuffer> outward, Consumer<GuestLink> end)
            throws IOException {
        this.socket = socket;
        this.end = end;
        this.held = new OutputBuffer(outward);
        this.segment = new Segment(lease, frame -> send(frame, false), held::take);
        this.selector = Selector.open();
        this.thread =
                Thread.ofPlatform().daemon().name("link-" + lease.hostName()).unstarted(this::run);
    }

    /// @param socket where QEMU listens, now or later
    /// @param outward takes packets that the machine sends to others, one at a time; valid during the call
    /// @param end hears when this is about to be closed
    static GuestLink start(Path socket, Lease lease, Consumer<ByteBuffer> outward, Consumer<GuestLink> end)
            throws IOException {
        var link = new GuestLink(socket, lease, outward, end);
        link.thread.start();
        return link;
    }

    /// Gives a packet to the machine, or drops it. Never waits.
    public void deliver(ByteBuffer packet) {
        if (input.accept(packet)) {
            send(packet, true);
        }
    }

    /// Begins or ends keeping a copy of the delivered packets, for a VM that may resume on another node.
    public void record(boolean isOn) {
        input.record(isOn);
    }

    /// Gives the recorded packets and all later ones to the target instead of the VM.
    void divert(Consumer<ByteBuffer> target) {
        input.divert(target);
    }

    /// Whether the guest responds at its address. Each call sends a probe, whose response a later call reports.
    public boolean isGuestUp() {
        boolean isUp = segment.presence().probed(System.nanoTime());
        segment.probe();
        return isUp;
    }

    /// How many packets and frames were dropped: wrong ones, and those for which there was no room.
    public long dropped() {
        return dropped.get();
    }

    /// Whether so much is held back that the machine's sending waits.
    boolean waits() {
        return held.full();
    }

    private void send(ByteBuffer frame, boolean packet) {
        int length = frame.remaining() + (packet ? Segment.HEADER : 0);
        synchronized (out) {
            if (channel == null || out.remaining() < LENGTH + length) {
                dropped.incrementAndGet();
                return;
            }
            out.putInt(length);
            if (packet) {
                segment.head(out);
            }
            out.put(frame.duplicate());
            if (!blocked) {
                flush();
                if (blocked) {
                    selector.wakeup();
                }
            }
        }
    }

    /// Writes what the socket takes.
    private void flush() {
        out.flip();
        try {
            while (out.hasRemaining() && channel.write(out) > 0) {
                // Until it takes no more.
            }
        } catch (IOException e) {
            // The reader sees the same failure and reconnects.
            LOG.log(Level.DEBUG, "Cannot send frames to {0}: {1}", socket, e.getMessage());
            out.position(out.limit());
        }
        out.compact();
        blocked = out.position() > 0;
    }

    private void run() {
        while (!closed) {
            try (SocketChannel fresh = SocketChannel.open(StandardProtocolFamily.UNIX)) {
                fresh.connect(UnixDomainSocketAddress.of(socket));
                fresh.configureBlocking(false);
                connected(fresh);
                serve(fresh);
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "{0} is not connected: {1}", socket, e.getMessage());
            } catch (RuntimeException e) {
                LOG.log(Level.ERROR, "Reconnecting the network of a VM", e);
            }
            connected(null);
            pause();
        }
        try {
            selector.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot close the selector of {0}: {1}", socket, e.getMessage());
        }
    }

    private void connected(SocketChannel now) {
        segment.presence().reset();
        synchronized (in) {
            synchronized (out) {
                channel = now;
                blocked = false;
                in.limit(0);
                out.clear();
            }
        }
    }

    private void pause() {
        try {
            if (!closed) {
                selector.select(AGAIN.toMillis());
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Retrying {0} without a delay: {1}", socket, e.getMessage());
        }
    }

    private void serve(SocketChannel current) throws IOException {
        SelectionKey key = current.register(selector, SelectionKey.OP_READ);
        while (!closed) {
            boolean room = pump();
            synchronized (out) {
                if (blocked) {
                    flush();
                }
                key.interestOps((room ? SelectionKey.OP_READ : 0) | (blocked ? SelectionKey.OP_WRITE : 0));
            }
            selector.select(ready -> {});
        }
    }

    /// Takes all that the machine has sent, unless too much is held back.
    ///
    /// @return whether there is room for more
    private boolean pump() throws IOException {
        synchronized (in) {
            while (channel != null) {
                while (in.remaining() >= LENGTH && in.remaining() - LENGTH >= length()) {
                    if (held.full()) {
                        return false;
                    }
                    int length = in.getInt();
                    if (!segment.take(in.slice(in.position(), length))) {
                        dropped.incrementAndGet();
                    }
                    in.position(in.position() + length);
                }
                in.compact();
                int count;
                try {
                    count = channel.read(in);
                } finally {
                    in.flip();
                }
                if (count < 0) {
                    throw new IOException("QEMU has ended");
                }
                if (count == 0) {
                    break;
                }
            }
            return true;
        }
    }

    private int length() throws IOException {
        int length = in.getInt(in.position());
        if (length < 0 || length > LARGEST) {
            throw new IOException("QEMU sent a frame with an invalid length of %d bytes".formatted(length));
        }
        return length;
    }

    @Override
    public void hold() {
        held.hold();
    }

    /// Of a machine that is stopped, all that it sent is in the part.
    @Override
    public long mark() {
        try {
            pump();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Stopped reading frames from {0}: {1}", socket, e.getMessage());
        }
        return held.mark();
    }

    @Override
    public void release(long mark) {
        held.release(mark);
        selector.wakeup();
    }

    @Override
    public void flow() {
        held.flow();
        selector.wakeup();
    }

    /// Pulls the cable. What was held back is gone.
    @Override
    public void close() {
        end.accept(this);
        closed = true;
        selector.wakeup();
        try {
            thread.join(PATIENCE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
