package network.mycelium.libp2p.provider.protocols;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.record.PeerRecord;
import network.mycelium.wire.Delimited;

/// libp2p/specs identify: asks each new peer who it is and what it offers, answers the same, and pushes to connected
/// peers when what this node offers or where it listens has changed. Changes within a moment go out together. A peer is
/// told one thing after the other: nothing in a message says which of two is the newer.
public final class Identify implements ConnectionListener, AutoCloseable {
    public static final String PROTOCOL = "/ipfs/id/1.0.0";
    public static final String PUSH = "/ipfs/id/push/1.0.0";

    private static final Logger LOG = System.getLogger(Identify.class.getName());
    private static final int MAX_MESSAGE = 64 * 1024;
    /// Of one message in all its parts: go sends the signed record in a second one.
    private static final int MAX_PARTS = 10;
    /// As many as others keep of one peer.
    private static final int MAX_ADDRESSES = 32;

    private static final long UNTOLD = -1;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration GATHER = Duration.ofMillis(20);

    /// Takes what a peer told of itself.
    @FunctionalInterface
    public interface Learner {
        void identified(Connection by, IdentifyMessage told);
    }

    private final Host host;
    private final NodeKey key;
    private final String agent;
    private final Learner learner;
    private final Semaphore changes = new Semaphore(0);
    private final AtomicLong version = new AtomicLong();
    private final Map<Connection, PushState> told = new ConcurrentHashMap<>();
    private Thread pusher;
    private byte[] sealed;
    private List<Multiaddr> sealedAddresses = List.of();

    /// What a connection's peer was told last.
    private static final class PushState {
        private final ReentrantLock turn = new ReentrantLock();
        private volatile long version = UNTOLD;
    }

    /// @param host who is told of
    public Identify(Host host, NodeKey key, String agent, Learner learner) {
        this.host = host;
        this.key = key;
        this.agent = agent;
        this.learner = learner;
    }

    public void start() {
        pusher = Thread.ofVirtual().name("libp2p-identify-push").start(this::push);
    }

    /// What this node offers, or where it listens, is another now.
    public void changed() {
        version.incrementAndGet();
        changes.release();
    }

    /// Asks the peer, and tells it of changes from now on.
    @Override
    public void connected(Connection connection) {
        told.put(connection, new PushState());
        Thread.startVirtualThread(() -> ask(connection));
    }

    @Override
    public void disconnected(Connection connection) {
        told.remove(connection);
    }

    private void push() {
        try {
            while (true) {
                changes.acquire();
                Thread.sleep(GATHER);
                changes.drainPermits();
                for (Connection connection : host.connections()) {
                    if (host.peer(connection.peer())
                            .filter(p -> p.protocols().contains(PUSH))
                            .isPresent()) {
                        Thread.startVirtualThread(() -> push(connection));
                    }
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.TRACE, "identify stops");
        }
    }

    private void push(Connection connection) {
        try (Stream stream = connection.open(PUSH)) {
            answer(stream);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, () -> connection.peer() + " did not receive the identify push", e);
        }
    }

    private void ask(Connection connection) {
        try (Stream stream = connection.open(PROTOCOL)) {
            learn(stream);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, () -> connection.peer() + " did not answer the identify request", e);
            return;
        }
        // A change between this side's answer and this moment was not pushed, for the peer was not known to want it.
        PushState last = told.get(connection);
        if (last != null && last.version != UNTOLD && last.version < version.get()) {
            push(connection);
        }
    }

    /// Tells who asks.
    public void answer(Stream stream) throws IOException {
        stream.timeout(TIMEOUT);
        PushState last = told.get(stream.connection());
        if (last == null) {
            throw new IOException("The connection has ended meanwhile");
        }
        last.turn.lock();
        try {
            last.version = version.get();
            write(stream);
            // It ends the stream when it has taken the message.
            stream.input().read();
        } finally {
            last.turn.unlock();
        }
    }

    private void write(Stream stream) throws IOException {
        List<Multiaddr> addresses =
                host.addresses().stream().limit(MAX_ADDRESSES).toList();
        var message = new IdentifyWriter()
                .field(1, key.publicKey().message())
                .field(4, stream.connection().remote().bytes())
                .field(5, "ipfs/0.1.0")
                .field(6, agent);
        addresses.forEach(a -> message.field(2, a.bytes()));
        message.field(8, certified(addresses));
        host.protocols().forEach(p -> message.field(3, p));
        byte[] all = message.framed();
        stream.write(all, 0, all.length);
        stream.closeWrite();
    }

    /// The record is signed again only when the addresses change.
    private synchronized byte[] certified(List<Multiaddr> addresses) {
        if (sealed == null || !sealedAddresses.equals(addresses)) {
            sealedAddresses = addresses;
            sealed = new PeerRecord(key.peerId(), System.currentTimeMillis(), addresses).seal(key);
        }
        return sealed;
    }

    /// Takes what the peer tells.
    public void learn(Stream stream) throws IOException {
        stream.timeout(TIMEOUT);
        var message = new ByteArrayOutputStream();
        message.writeBytes(Delimited.read(stream.input(), MAX_MESSAGE));
        for (int parts = 1; parts < MAX_PARTS; parts++) {
            byte[] more = Delimited.readOrEnd(stream.input(), MAX_MESSAGE - message.size());
            if (more == null) {
                break;
            }
            // Protocol buffers that follow each other are one message with the fields of all.
            message.writeBytes(more);
        }
        try {
            learner.identified(stream.connection(), IdentifyMessage.parse(stream.peer(), message.toByteArray()));
        } catch (IllegalArgumentException e) {
            throw new IOException("An identify message is not valid: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        if (pusher != null) {
            pusher.interrupt();
        }
    }
}
