package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import network.mycelium.libp2p.DialMode;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.provider.connections.ConnectionManager;
import network.mycelium.libp2p.provider.connections.SwarmConnection;

/// Runs one dial at a time per peer. A concurrent caller waits for that dial, and dials itself if that fails and it
/// knows other addresses. Thread-safe.
final class Dials {
    /// @param given what the one who dials was asked to try
    /// @param result empty if the thread that dialled was interrupted
    private record Dial(List<Multiaddr> given, CompletableFuture<Optional<SwarmConnection>> result) {}

    /// How long what a router says of a peer holds.
    private static final Duration ROUTED = Duration.ofMinutes(30);

    private final PeerId self;
    private final ConnectionManager manager;
    private final Dialer dialer;
    private final Connector connector;
    private final Routers routers;
    private final Map<PeerId, Dial> running = new ConcurrentHashMap<>();

    Dials(PeerId self, ConnectionManager manager, Routers routers, Connector connector) {
        this.connector = connector;
        this.routers = routers;
        this.self = self;
        this.manager = manager;
        this.dialer = new Dialer(manager, connector);
    }

    SwarmConnection connect(PeerId peer, List<Multiaddr> addresses) throws IOException {
        while (true) {
            Optional<SwarmConnection> open = manager.best(peer);
            if (open.isPresent()) {
                return open.get();
            }
            checkAllowed(peer);
            var mine = new Dial(List.copyOf(addresses), new CompletableFuture<>());
            Dial before = running.putIfAbsent(peer, mine);
            if (before == null) {
                return dial(peer, mine);
            }
            Optional<SwarmConnection> dialled = await(before, addresses);
            if (dialled.isPresent()) {
                return dialled.get();
            }
            // Who dialled was interrupted or did not know all addresses, so it is this thread's turn.
        }
    }

    private void checkAllowed(PeerId peer) throws Libp2pException {
        if (peer.equals(self)) {
            throw new Libp2pException(Kind.INVALID, "A node does not connect to itself");
        }
        if (manager.isClosed()) {
            throw new Libp2pException(Kind.CLOSED, "This node is stopping");
        }
    }

    /// A further connection, beside those that exist and the dial that may be running.
    SwarmConnection connect(PeerId peer, Multiaddr address, DialMode mode, Duration timeout) throws IOException {
        checkAllowed(peer);
        if (!address.isTcp() && mode != DialMode.NEW_PORT) {
            throw new Libp2pException(Kind.UNREACHABLE, address + " cannot be dialled directly: it is not plain TCP");
        }
        SwarmConnection connection;
        try {
            connection = connector.connect(peer, address, mode, timeout);
        } catch (IOException e) {
            Kind kind = e instanceof Libp2pException known ? known.kind() : Kind.UNREACHABLE;
            throw new Libp2pException(kind, "No connection to %s: %s: %s".formatted(peer, address, e.getMessage()), e);
        }
        if (!connection.wasUsed()) {
            manager.begin(connection);
        }
        return connection;
    }

    private SwarmConnection dial(PeerId peer, Dial mine) throws IOException {
        try {
            SwarmConnection connection = dialOrAsk(peer, mine.given());
            manager.begin(connection);
            if (!connection.relayed()) {
                // A name is kept, so that the next dial looks it up again.
                manager.book().reached(peer, connection.dialledAt());
            }
            running.remove(peer, mine);
            mine.result().complete(Optional.of(connection));
            return connection;
        } catch (IOException | RuntimeException | Error e) {
            running.remove(peer, mine);
            if (Thread.currentThread().isInterrupted()) {
                mine.result().complete(Optional.empty());
            } else {
                mine.result().completeExceptionally(e);
            }
            throw e;
        }
    }

    /// Where no address leads to the peer, those are asked who find peers.
    private SwarmConnection dialOrAsk(PeerId peer, List<Multiaddr> given) throws IOException {
        List<Multiaddr> known =
                manager.book().info(peer).map(PeerInfo::addresses).orElse(List.of());
        try {
            return dialer.dial(peer, given, known);
        } catch (Libp2pException e) {
            // Where another peer answers, this one has moved.
            if (e.kind() != Kind.UNREACHABLE && e.kind() != Kind.INVALID) {
                throw e;
            }
            List<Multiaddr> found =
                    new ArrayList<>(routers.findPeer(peer, manager.settings().dial()));
            found.replaceAll(Multiaddr::withoutPeer);
            found.removeAll(known);
            found.removeAll(given);
            if (found.isEmpty()) {
                throw e;
            }
            manager.book().found(peer, found, ROUTED);
            return dialer.dial(peer, found, List.of());
        }
    }

    private static Optional<SwarmConnection> await(Dial running, List<Multiaddr> addresses) throws IOException {
        try {
            return running.result().get();
        } catch (ExecutionException e) {
            if (!running.given().containsAll(addresses)) {
                return Optional.empty();
            }
            Kind kind = e.getCause() instanceof Libp2pException known ? known.kind() : Kind.UNREACHABLE;
            throw new Libp2pException(kind, e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Libp2pException(Kind.CLOSED, "The thread was interrupted while it waited for a dial", e);
        }
    }
}
