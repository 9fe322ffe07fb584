package network.mycelium.federation.provider.bridge;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.provider.stream.UnavailableException;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.rate.TokenBuckets;

/// Bounds what peers may use before they prove an agreement. Keys that an agreement lists have budgets of their own, so
/// strangers cannot displace them. Thread-safe.
final class Strangers implements ConnectionGate {
    static final int MAX_CONNECTIONS = 16;
    static final int MAX_REQUESTS = 4;

    private static final int MAX_STREAMS = 16;
    private static final double PER_SECOND = 2;
    private static final double BURST = 10;

    /// One request that is being served.
    interface Slot extends AutoCloseable {
        @Override
        void close();
    }

    private final Host host;
    private final BridgeMetrics metrics;
    private final Timing timing;
    private final Collection<PartnerLink> links;
    /// By the key of a partner's bridge; strangers share the empty one.
    private final Map<Optional<PeerId>, Integer> active = new HashMap<>();

    private final TokenBuckets<Optional<PeerId>> rates =
            new TokenBuckets<>(PER_SECOND, BURST, TimeUnit.NANOSECONDS, 2 * Agreement.MAX * BridgeEntry.MAX);
    /// Since when each connection has had no session. Of the thread that calls [#sweep].
    private final Map<Connection, Long> idle = new HashMap<>();

    /// @param host the separate one, which other networks connect to
    Strangers(Host host, BridgeMetrics metrics, Timing timing, Collection<PartnerLink> links) {
        this.host = host;
        this.metrics = metrics;
        this.timing = timing;
        this.links = links;
    }

    private boolean isKnown(PeerId peer) {
        return links.stream().anyMatch(link -> link.knows(peer));
    }

    @Override
    public Optional<String> refusePeer(PeerId peer, Multiaddr address, boolean outbound) {
        if (outbound
                || isKnown(peer)
                || host.connections().stream()
                                .filter(connection -> !isKnown(connection.peer()))
                                .count()
                        < MAX_CONNECTIONS) {
            return Optional.empty();
        }
        metrics.refusals.with("connection").add();
        return Optional.of("the bridge has %d connections without an agreement".formatted(MAX_CONNECTIONS));
    }

    Slot admit(PeerId peer) throws UnavailableException {
        Optional<PeerId> account = Optional.of(peer).filter(this::isKnown);
        synchronized (this) {
            long now = System.nanoTime();
            if (active.getOrDefault(account, 0) >= MAX_REQUESTS
                    || !rates.of(account, now).tryTake(now)) {
                throw new UnavailableException("the bridge has too many requests; try again later");
            }
            active.merge(account, 1, Integer::sum);
        }
        return () -> release(account);
    }

    private synchronized void release(Optional<PeerId> account) {
        active.computeIfPresent(account, (_, count) -> count == 1 ? null : count - 1);
    }

    /// Closes the connections that have had no session for too long, and those of strangers with too many streams.
    ///
    /// @return whether any connection is open
    boolean sweep() {
        long now = System.nanoTime();
        List<Connection> without = host.connections().stream()
                .filter(connection -> links.stream().noneMatch(link -> link.uses(connection)))
                .toList();
        idle.keySet().retainAll(without);
        for (Connection connection : without) {
            boolean known = isKnown(connection.peer());
            long limit = timing.dead().multipliedBy(known ? 3 : 1).toNanos();
            if (now - idle.computeIfAbsent(connection, _ -> now) > limit
                    || (!known && connection.streams().size() > MAX_STREAMS)) {
                connection.close();
            }
        }
        return !host.connections().isEmpty();
    }
}
