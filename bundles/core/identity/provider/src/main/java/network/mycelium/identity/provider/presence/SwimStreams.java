package network.mycelium.identity.provider.presence;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import network.mycelium.identity.core.swim.message.Codec;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.provider.audit.AuditHeads;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;

/// The messages by which members watch each other, over connections that are there: each side opens a stream and writes
/// on it. What the clocks say goes along, and the heads of audit logs. Thread-safe.
public final class SwimStreams implements ProtocolHandler, ConnectionListener, Links.Listener, AutoCloseable {
    public static final String PROTOCOL = "/mycelium/swim/1.0.0";

    /// Called by the threads of the streams.
    interface Listener extends Links.Listener {
        void received(PeerId from, Message message);
    }

    private final Predicate<PeerId> isMember;
    private final AuditHeads heads;
    private final InstantSource clock;
    private final Clocks clocks;
    private final Listener listener;
    private final Links links;
    /// The stream that each member opened last.
    private final Map<PeerId, Stream> incoming = new ConcurrentHashMap<>();

    private volatile boolean closed;

    SwimStreams(Predicate<PeerId> isMember, AuditHeads heads, InstantSource clock, Listener listener) {
        this.isMember = isMember;
        this.heads = heads;
        this.clock = clock;
        this.clocks = new Clocks(clock);
        this.listener = listener;
        this.links = new Links(PROTOCOL, this);
    }

    /// What the members that are linked take for the time.
    Clocks clocks() {
        return clocks;
    }

    /// Never waits; who is not linked does not get it.
    void send(PeerId to, Message message) {
        links.get(to).ifPresent(link -> {
            byte[] bytes = Codec.encode(message);
            link.send(message instanceof Message.Beat beat && beat.sum() != 0 ? withAside(bytes, link) : bytes);
        });
    }

    private byte[] withAside(byte[] message, Link link) {
        byte[] head = heads.own();
        return new Piggyback(clock.millis(), link.isNews(head) ? head : new byte[0]).after(message);
    }

    @Override
    public void linked(PeerId peer) {
        listener.linked(peer);
    }

    @Override
    public void unlinked(PeerId peer) {
        clocks.forget(peer);
        listener.unlinked(peer);
    }

    @Override
    public void failed(PeerId peer) {
        listener.failed(peer);
    }

    @Override
    public void connected(Connection connection) {
        if (!closed && isMember.test(connection.peer())) {
            links.open(connection);
        }
    }

    @Override
    public void disconnected(Connection connection) {
        links.end(connection);
    }

    @Override
    public void handle(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        Stream before = incoming.put(peer, stream);
        if (before != null) {
            before.reset();
        }
        if (closed) {
            throw new IOException("This node is leaving");
        }
        try {
            connected(stream.connection());
            links.await(peer);
            for (byte[] next; (next = Delimited.readOrEnd(stream.input(), Codec.MAX_SIZE)) != null; ) {
                receive(peer, next);
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(peer + " sent an invalid membership message", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The thread was interrupted", e);
        } finally {
            incoming.remove(peer, stream);
        }
    }

    private void receive(PeerId from, byte[] bytes) {
        Message message = Codec.decode(bytes);
        if (message instanceof Message.Beat && bytes.length > 0) {
            Piggyback aside = Piggyback.parse(bytes);
            if (aside.clock() != 0) {
                clocks.heard(from, aside.clock());
            }
            heads.heard(from, aside.head());
        }
        listener.received(from, message);
    }

    @Override
    public void close() {
        closed = true;
        links.close();
        incoming.values().forEach(Stream::reset);
    }
}
