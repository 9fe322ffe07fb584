package network.mycelium.libp2p.provider.connections;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.provider.channel.Multistream;
import network.mycelium.libp2p.provider.channel.RawWire;
import network.mycelium.libp2p.provider.channel.SecureWire;
import network.mycelium.libp2p.provider.limits.Origin;
import network.mycelium.libp2p.provider.limits.Scope;
import network.mycelium.libp2p.provider.yamux.YamuxSession;
import network.mycelium.libp2p.provider.yamux.YamuxStream;

/// A connection whose peer is known and whose muxer runs.
public final class SwarmConnection implements Connection, YamuxSession.Owner {
    private static final Logger LOG = System.getLogger(SwarmConnection.class.getName());

    private final ConnectionManager manager;
    private final RawWire wire;
    private final Multiaddr local;
    private final PeerId peer;
    private final boolean outbound;
    private final boolean relayed;
    private final String security;
    private final byte[] binding;
    private final Scope scope;
    private final Instant opened = Instant.now();
    /// Done when this connection may be used; failed when it may not.
    private final CompletableFuture<Void> admitted = new CompletableFuture<>();
    private final YamuxSession session;
    private final LongAdder bytesOut = new LongAdder();
    private final Origin origin;
    private final AtomicBoolean released = new AtomicBoolean();
    /// Whether others were told of it, and whether it has ended: who comes second takes it back. Guarded by this.
    private boolean told;

    private boolean ended;
    private volatile boolean used;
    private volatile Multiaddr dialledAt;
    private volatile Multiaddr observed;

    /// @param scope where it is counted already
    SwarmConnection(ConnectionManager manager, RawWire wire, SecureWire secure, boolean outbound, Scope scope) {
        this.manager = manager;
        this.wire = wire;
        this.local = wire.local();
        this.peer = secure.remote().peerId();
        this.origin = Origin.of(wire, Optional.of(peer));
        this.relayed = wire.remote().isRelayed();
        this.outbound = outbound;
        this.security = secure.protocol();
        this.binding = secure.binding();
        this.scope = scope;
        this.session = new YamuxSession(secure, outbound, manager.settings().yamux(), scope, manager.uplink(), this);
    }

    YamuxSession session() {
        return session;
    }

    CompletableFuture<Void> admitted() {
        return admitted;
    }

    Scope scope() {
        return scope;
    }

    /// The address that a dial was given, which may be a name; else the remote address.
    public Multiaddr dialledAt() {
        return dialledAt == null ? remote() : dialledAt;
    }

    public void dialledAt(Multiaddr address) {
        dialledAt = address;
    }

    /// Where the peer is.
    Origin origin() {
        return origin;
    }

    /// Whether it is or was among the host's connections.
    public boolean wasUsed() {
        return used;
    }

    void used() {
        used = true;
    }

    /// Others were told of it.
    ///
    /// @return false if it has ended meanwhile
    synchronized boolean told() {
        told = true;
        return !ended;
    }

    /// Nothing more comes or goes.
    ///
    /// @return whether others were told of it
    synchronized boolean ended() {
        ended = true;
        return told;
    }

    /// Whether one side has said that it opens no more streams, and there are none left.
    boolean isFinished() {
        return !session.isOpen() && session.streams().isEmpty();
    }

    /// Gives back its place among the connections allowed; once, however often it is called.
    void release() {
        if (released.compareAndSet(false, true)) {
            manager.release(this, wire);
        }
    }

    /// Nobody will use it, and nobody reads it.
    public void discard() {
        session.close();
        release();
    }

    void wrote(long bytes) {
        bytesOut.add(bytes);
    }

    @Override
    public PeerId peer() {
        return peer;
    }

    @Override
    public Multiaddr local() {
        return local;
    }

    @Override
    public Multiaddr remote() {
        return wire.remote();
    }

    @Override
    public boolean outbound() {
        return outbound;
    }

    @Override
    public boolean relayed() {
        return relayed;
    }

    @Override
    public Optional<Multiaddr> observed() {
        return Optional.ofNullable(observed);
    }

    public void observed(Multiaddr address) {
        observed = address;
    }

    @Override
    public String security() {
        return security;
    }

    @Override
    public String muxer() {
        return YamuxSession.PROTOCOL;
    }

    @Override
    public byte[] binding() {
        return binding.clone();
    }

    @Override
    public Instant opened() {
        return opened;
    }

    @Override
    public long bytesIn() {
        return session.bytesIn();
    }

    @Override
    public long bytesOut() {
        return bytesOut.sum();
    }

    @Override
    public Optional<Duration> roundTrip() {
        return Optional.of(session.roundTripNanos()).filter(nanos -> nanos > 0).map(Duration::ofNanos);
    }

    @Override
    public List<Stream> streams() {
        return session.streams().stream()
                .map(YamuxStream::attachment)
                .filter(Objects::nonNull)
                .map(Stream.class::cast)
                .toList();
    }

    @Override
    public Stream open(String... protocols) throws IOException {
        if (protocols.length == 0) {
            throw new IllegalArgumentException("A stream needs a protocol");
        }
        YamuxStream yamux = session.open();
        boolean lazy = protocols.length == 1 && manager.book().offers(peer, protocols[0]);
        try {
            String agreed = protocols[0];
            if (!lazy) {
                yamux.deadline().all(manager.settings().handshake());
                agreed = Multistream.select(yamux, List.of(protocols));
                yamux.deadline().all(Duration.ZERO);
            }
            return attach(yamux, agreed, lazy);
        } catch (IOException e) {
            yamux.reset();
            throw e;
        }
    }

    /// @throws Libp2pException LIMIT if there are too many streams of that protocol
    private SwarmStream attach(YamuxStream yamux, String protocol, boolean lazy) throws Libp2pException {
        yamux.place().whenFree(manager.streams().count(protocol, peer, yamux.isOutbound()));
        var stream = new SwarmStream(this, yamux, protocol, lazy);
        yamux.attach(stream);
        return stream;
    }

    @Override
    public boolean isOpen() {
        return session.isOpen();
    }

    /// Its place is free when this returns, so who closes it can dial again at once.
    @Override
    public void close() {
        session.close();
        release();
    }

    @Override
    public void reset() {
        try {
            wire.reset();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the connection to {0} was closed before its reset: {1}", peer, e.getMessage());
        }
        close();
    }

    @Override
    public void streamOpened(YamuxStream yamux) {
        Thread.startVirtualThread(() -> serve(yamux));
    }

    private void serve(YamuxStream yamux) {
        try {
            yamux.deadline().all(manager.settings().handshake());
            var found = new ProtocolTable.Offer[1];
            var protocol = Multistream.answer(
                    yamux, name -> (found[0] = manager.protocols().get(name)) != null);
            if (protocol.isEmpty()) {
                yamux.close();
                return;
            }
            if (!manager.admissions().isOpenBefore(protocol.get())) {
                manager.admissions().await(this);
            }
            yamux.deadline().all(Duration.ZERO);
            found[0].serve(attach(yamux, protocol.get(), false));
            yamux.close();
        } catch (SocketTimeoutException e) {
            LOG.log(Level.DEBUG, "{0} opened a stream and named no protocol", peer);
            yamux.reset();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, () -> "a stream of " + peer + " ended", e);
            yamux.reset();
        } catch (RuntimeException | Error e) {
            LOG.log(Level.WARNING, "a protocol's handler failed on a stream of " + peer, e);
            yamux.reset();
        } finally {
            yamux.served();
            if (!session.isOpen()) {
                manager.scopes().forgetIfEmpty(peer);
            }
        }
    }
}
