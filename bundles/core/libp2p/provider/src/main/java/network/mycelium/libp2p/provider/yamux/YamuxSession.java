package network.mycelium.libp2p.provider.yamux;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.provider.channel.Wire;
import network.mycelium.libp2p.provider.limits.Scope;

/// Many streams over one wire, by hashicorp/yamux spec.md. [#run] reads until the wire ends; it never waits for a
/// stream or for the peer to read, so one stream never holds up another.
public final class YamuxSession implements Closeable {
    public static final String PROTOCOL = "/yamux/1.0.0";

    private static final int MAX_UNACKNOWLEDGED = 256;
    /// Frames after which the reader lets other threads go first: who always has something to say must not
    /// keep a core.
    private static final int MAX_IN_TURN = 64;
    private static final Duration FAREWELL = Duration.ofMillis(250);

    /// What the owner does.
    public interface Owner {
        /// The peer opened a stream. Called by the reader: it must not block. The owner says
        /// [YamuxStream#served] when it has done with it.
        void streamOpened(YamuxStream stream);
    }

    private final Wire wire;
    private final boolean client;
    private final YamuxConfig config;
    private final Scope scope;
    private final Owner owner;
    private final FrameWriter writer;
    private final ConcurrentHashMap<Integer, YamuxStream> streams = new ConcurrentHashMap<>(1);
    private final ConcurrentHashMap<Integer, Boolean> unacknowledged = new ConcurrentHashMap<>(1);
    private final Semaphore openings = new Semaphore(MAX_UNACKNOWLEDGED);
    private final AtomicInteger nextId;
    private final AtomicInteger held = new AtomicInteger();
    private final LongAdder bytesIn = new LongAdder();
    private final Keepalive keepalive = new Keepalive();
    private final Uplink uplink;
    private volatile boolean goneAway;
    private volatile IOException end;

    /// @param client whether this side dialled: its streams have odd numbers
    /// @param scope where streams and memory are counted
    public YamuxSession(Wire wire, boolean client, YamuxConfig config, Scope scope, Uplink uplink, Owner owner) {
        this.wire = wire;
        this.client = client;
        this.config = config;
        this.scope = scope;
        this.owner = owner;
        this.uplink = uplink;
        this.writer = new FrameWriter(wire, config.maxControl(), uplink);
        this.nextId = new AtomicInteger(client ? 1 : 2);
    }

    FrameWriter writer() {
        return writer;
    }

    Uplink uplink() {
        return uplink;
    }

    Keepalive keepalive() {
        return keepalive;
    }

    /// The last measured round trip; 0 if there is none yet.
    public long roundTripNanos() {
        return keepalive.roundTrip();
    }

    public long bytesIn() {
        return bytesIn.sum();
    }

    public Collection<YamuxStream> streams() {
        return List.copyOf(streams.values());
    }

    public boolean isOpen() {
        return end == null && !goneAway;
    }

    /// Opens a stream; the peer learns of it with the first bytes written.
    ///
    /// @throws Libp2pException LIMIT or CLOSED
    public YamuxStream open() throws IOException {
        if (!isOpen()) {
            throw new Libp2pException(Kind.CLOSED, "The connection is closed or closing");
        }
        reserveStream();
        int id = nextId.getAndAdd(2);
        if (id < 0) {
            giveBackStream();
            throw new Libp2pException(Kind.LIMIT, "All stream IDs of a connection are used up");
        }
        var stream = new YamuxStream(this, id, scope, config.maxWindow(), Frame.SYN);
        streams.put(id, stream);
        if (end != null) {
            remove(stream);
            throw new Libp2pException(Kind.CLOSED, "The connection is closed");
        }
        return stream;
    }

    /// Called before a stream's first frame: others refuse streams when too many wait for their acknowledgement.
    void beforeFirst(int id) throws Libp2pException {
        try {
            if (!openings.tryAcquire(30, TimeUnit.SECONDS)) {
                throw new Libp2pException(
                        Kind.LIMIT, "The peer has not acknowledged %d streams".formatted(MAX_UNACKNOWLEDGED));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Libp2pException(Kind.CLOSED, "The thread was interrupted", e);
        }
        unacknowledged.put(id, true);
        if (!streams.containsKey(id)) {
            acknowledged(id);
        }
    }

    private void reserveStream() throws Libp2pException {
        if (held.incrementAndGet() > config.maxStreams()) {
            held.decrementAndGet();
            throw new Libp2pException(
                    Kind.LIMIT, "The limit of %d streams of a connection is reached".formatted(config.maxStreams()));
        }
        try {
            scope.reserve(Scope.Resource.STREAMS, 1);
        } catch (Libp2pException e) {
            held.decrementAndGet();
            throw e;
        }
    }

    private void giveBackStream() {
        held.decrementAndGet();
        scope.release(Scope.Resource.STREAMS, 1);
    }

    void letGo(YamuxStream stream) {
        if (stream.place().letGo()) {
            giveBackStream();
        }
    }

    /// Gives up those whose other half the peer never closed. It does not wait for the peer.
    void resetAbandoned(long now) throws IOException {
        for (YamuxStream stream : streams.values()) {
            if (stream.failAbandoned(now)) {
                resetByReader(stream);
            }
        }
    }

    /// Asks for an answer, which measures the round trip.
    ///
    /// @param timeoutNanos how old an unanswered ping may be before the peer is taken for dead
    public void heartbeat(long timeoutNanos) {
        long now = System.nanoTime();
        Keepalive.Step step = keepalive.next(timeoutNanos, bytesIn(), now);
        try {
            if (step == Keepalive.Step.CLOSE) {
                end(new Libp2pException(Kind.CLOSED, "The peer does not answer any more"));
            } else if (step == Keepalive.Step.PING) {
                resetAbandoned(now);
                writer.ping();
            }
        } catch (IOException e) {
            end(e);
        }
    }

    /// Reads frames until the wire ends, then closes everything. Call it once, on a thread for it alone.
    ///
    /// @return why it ended
    public IOException run() {
        while (true) {
            Optional<IOException> why = runUntilIdle();
            if (why.isPresent()) {
                return why.get();
            }
        }
    }

    /// As [#run], but returns empty after a keepalive of a session without streams. The caller then continues on a new
    /// thread, because a virtual thread keeps the memory of its deepest stack.
    public Optional<IOException> runUntilIdle() {
        IOException why;
        try {
            byte[] header = new byte[Frame.HEADER];
            int frames = 0;
            for (int n; (n = wire.read(header, 0, Frame.HEADER)) >= 0; ) {
                wire.readFully(header, n, Frame.HEADER - n);
                dispatch(header);
                if (Frame.type(header) == Frame.PING && streams.isEmpty() && !wire.readable()) {
                    return Optional.empty();
                }
                if (++frames % MAX_IN_TURN == 0) {
                    Thread.yield();
                }
            }
            why = new Libp2pException(Kind.CLOSED, "The peer closed the connection");
        } catch (YamuxException e) {
            why = e;
            goAway(Frame.GO_AWAY_PROTOCOL_ERROR);
        } catch (IOException e) {
            why = e;
        } catch (RuntimeException | Error e) {
            // Whatever it is: what this session holds is given back.
            end(new IOException("The reader of a connection failed: " + e, e));
            throw e;
        }
        end(why);
        return Optional.of(why);
    }

    private void dispatch(byte[] header) throws IOException {
        int type = Frame.type(header);
        int flags = Frame.flags(header);
        int id = Frame.stream(header);
        int length = Frame.length(header);
        switch (type) {
            case Frame.PING -> ping(flags, length);
            case Frame.GO_AWAY -> {
                goneAway = true;
                if (length != Frame.GO_AWAY_NORMAL) {
                    throw new Libp2pException(Kind.CLOSED, "The peer ended the connection with code " + length);
                }
            }
            default -> stream(type, flags, id, length);
        }
    }

    private void ping(int flags, int value) throws IOException {
        if ((flags & Frame.SYN) != 0) {
            writer.answer(Frame.PING, Frame.ACK, 0, value);
            return;
        }
        long now = System.nanoTime();
        long roundTrip = writer.pong(value, now);
        if (roundTrip > 0) {
            keepalive.answered(roundTrip, now);
        }
    }

    private void stream(int type, int flags, int id, int length) throws IOException {
        YamuxStream stream = streams.get(id);
        if ((flags & Frame.SYN) != 0) {
            if (stream != null) {
                throw new YamuxException("The peer opened stream " + id + " twice");
            }
            stream = accept(id);
        }
        if ((flags & Frame.ACK) != 0) {
            acknowledged(id);
        }
        if (type == Frame.DATA && length != 0) {
            if (length < 0) {
                throw new YamuxException("A frame announces more than 2 GiB");
            }
            bytesIn.add(length);
            if (stream == null) {
                // Of a stream that ended on this side: on its way when it did.
                if (length > YamuxStream.INITIAL_WINDOW && length > config.maxWindow()) {
                    throw new YamuxException("A frame of %d bytes for no stream".formatted(length));
                }
                Frame.skip(wire, length);
            } else {
                stream.receive(wire, length);
            }
        } else if (type == Frame.WINDOW_UPDATE && stream != null) {
            stream.credit(length & 0xffffffffL);
        }
        if (stream != null && (flags & Frame.RST) != 0) {
            stream.fail(new Libp2pException(Kind.RESET, "The peer reset the stream"));
            remove(stream);
        } else if (stream != null && (flags & Frame.FIN) != 0) {
            stream.remoteClosed();
        }
    }

    private YamuxStream accept(int id) throws IOException {
        if (id <= 0 || id % 2 == (client ? 1 : 0)) {
            throw new YamuxException("The peer opened a stream with the invalid ID " + id);
        }
        try {
            if (goneAway || end != null) {
                throw new Libp2pException(Kind.CLOSED, "closing");
            }
            reserveStream();
        } catch (Libp2pException e) {
            writer.answer(Frame.WINDOW_UPDATE, Frame.RST, id, 0);
            return null;
        }
        var stream = new YamuxStream(this, id, scope, config.maxWindow(), Frame.ACK);
        streams.put(id, stream);
        if (end != null) {
            remove(stream);
            letGo(stream);
            throw end;
        }
        boolean taken = false;
        try {
            owner.streamOpened(stream);
            taken = true;
        } finally {
            if (!taken) {
                letGo(stream);
            }
        }
        return stream;
    }

    private void acknowledged(int id) {
        if (unacknowledged.remove(id) != null) {
            openings.release();
        }
    }

    void reset(YamuxStream stream) {
        remove(stream);
        try {
            writer.control(Frame.WINDOW_UPDATE, Frame.RST, stream.id(), 0);
        } catch (IOException e) {
            end(e);
        }
    }

    void resetByReader(YamuxStream stream) throws IOException {
        remove(stream);
        writer.answer(Frame.WINDOW_UPDATE, Frame.RST, stream.id(), 0);
    }

    void remove(YamuxStream stream) {
        if (streams.remove(stream.id(), stream)) {
            acknowledged(stream.id());
            letGo(stream);
            stream.removed();
        }
    }

    private void goAway(int code) {
        try {
            writer.answer(Frame.GO_AWAY, 0, 0, code);
        } catch (IOException e) {
            // It is told to a peer that is gone already.
            end(e);
        }
    }

    /// Tells the peer and ends the session. A peer that does not read holds this up for [#FAREWELL] at most.
    @Override
    public void close() {
        if (end == null) {
            try {
                writer.answer(Frame.GO_AWAY, 0, 0, Frame.GO_AWAY_NORMAL);
                writer.awaitIdle(FAREWELL.toNanos());
            } catch (IOException e) {
                // The peer is gone already.
                end(e);
            }
        }
        end(new Libp2pException(Kind.CLOSED, "The connection was closed on this side"));
    }

    private void end(IOException why) {
        synchronized (this) {
            if (end != null) {
                return;
            }
            end = why;
        }
        writer.fail(why);
        try {
            wire.close();
        } catch (IOException e) {
            why.addSuppressed(e);
        }
        for (YamuxStream stream : streams.values()) {
            stream.fail(why);
            remove(stream);
        }
    }
}
