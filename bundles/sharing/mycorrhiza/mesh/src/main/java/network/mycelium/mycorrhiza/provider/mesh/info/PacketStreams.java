package network.mycelium.mycorrhiza.provider.mesh.info;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.mycorrhiza.core.packet.PacketRouter;
import network.mycelium.mycorrhiza.core.packet.Reception;
import network.mycelium.node.command.CallerSlots;
import network.mycelium.wire.Delimited;

/// Carries frames over `/mycelium/packet/1`. A stream goes one way and stays open between frames, so a frame costs no
/// round trip. Thread-safe.
final class PacketStreams implements AutoCloseable {
    static final String PROTOCOL = "/mycelium/packet/1";

    private static final Logger LOG = System.getLogger(PacketStreams.class.getName());
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    /// The sender closes an idle stream well before the receiver does.
    private static final Duration IDLE = Duration.ofSeconds(20);

    private static final int STREAMS_PER_PEER = 4;

    private final Host host;
    private final BiConsumer<PeerId, Boolean> written;
    private final Map<PeerId, Writer> writers = new HashMap<>();
    private final CallerSlots inbound = new CallerSlots(Integer.MAX_VALUE, STREAMS_PER_PEER, 0);
    private final Set<Stream> reading = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private record Writer(Thread thread, BlockingQueue<byte[]> frames) {}

    /// @param written is called with the outcome of each [#write], on the writer's thread
    PacketStreams(Host host, BiConsumer<PeerId, Boolean> written) {
        this.host = host;
        this.written = written;
    }

    /// Does not block. The router bounds the queue, because it hands over one frame per peer at a time.
    synchronized void write(PeerId peer, byte[] frame) {
        if (!closed) {
            writers.computeIfAbsent(peer, this::start).frames().add(frame);
        }
    }

    private Writer start(PeerId peer) {
        BlockingQueue<byte[]> frames = new LinkedBlockingQueue<>();
        return new Writer(Thread.ofVirtual().name("info-link").start(() -> run(peer, frames)), frames);
    }

    private synchronized boolean retire(PeerId peer, BlockingQueue<byte[]> frames) {
        return frames.isEmpty() && writers.remove(peer) != null;
    }

    private void run(PeerId peer, BlockingQueue<byte[]> frames) {
        Stream stream = null;
        try {
            while (!closed) {
                byte[] frame = frames.poll(IDLE.toMillis(), TimeUnit.MILLISECONDS);
                if (frame != null) {
                    Stream reused = stream == null ? null : send(peer, stream, frame);
                    stream = reused == null ? send(peer, null, frame) : reused;
                    written.accept(peer, stream != null);
                } else if (retire(peer, frames)) {
                    return;
                }
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } finally {
            if (stream != null) {
                stream.close();
            }
        }
    }

    /// @param open null to open a stream
    /// @return the stream that took the frame, or null
    private Stream send(PeerId peer, Stream open, byte[] frame) {
        Stream stream = open;
        try {
            if (stream == null) {
                stream = host.open(peer, PROTOCOL);
                watch(stream);
            }
            Delimited.write(stream, frame);
            return stream;
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, () -> "a packet to %s was not sent: %s".formatted(peer, e));
            if (stream != null) {
                stream.reset();
            }
            return null;
        }
    }

    /// Resets the stream when the receiver closes it, because later writes could succeed and still be lost.
    private static void watch(Stream stream) {
        stream.timeout(WRITE_TIMEOUT);
        Thread.ofVirtual().name("info-link-watch").start(() -> {
            while (true) {
                try {
                    var _ = stream.input().read();
                    stream.reset();
                    return;
                } catch (SocketTimeoutException quiet) {
                    LOG.log(Level.TRACE, "the stream is still open");
                } catch (IOException ended) {
                    return;
                }
            }
        });
    }

    /// Reads the frames of an inbound stream until it ends, or until one proves the peer faulty.
    void read(Stream stream, Function<byte[], Reception> receiver) throws IOException {
        try (var _ = inbound.take(stream.peer().toString(), false)
                .orElseThrow(() -> new IOException(stream.peer() + " has too many open packet streams"))) {
            reading.add(stream);
            stream.timeout(IDLE.multipliedBy(3));
            InputStream in = stream.input();
            while (!closed) {
                stream.idle(true);
                byte[] frame = Delimited.readOrEnd(in, PacketRouter.MAX_FRAME);
                if (frame == null) {
                    return;
                }
                stream.idle(false);
                Reception outcome = receiver.apply(frame);
                if (outcome == Reception.FORGED) {
                    throw new IOException(stream.peer() + " sent a forged packet");
                }
            }
        } finally {
            reading.remove(stream);
        }
    }

    /// Resets the inbound streams, or their senders would write the next frames to a router that has stopped.
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            writers.values().forEach(writer -> writer.thread().interrupt());
            writers.clear();
        }
        reading.forEach(Stream::reset);
    }
}
