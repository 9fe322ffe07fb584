package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.portmap.MappingProtocol.Mapping;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.support.rate.Backoff;

/// Keeps one port mapped on one router. It tries the protocols in order, and then renews with the one that worked. The
/// caller supplies the time in nanoseconds. One thread calls the methods; any thread may read [#state].
final class PortLease {
    /// Short, because a node that crashes cannot remove its mapping.
    static final Duration LIFETIME = Duration.ofMinutes(10);

    private static final Logger LOG = System.getLogger(PortLease.class.getName());
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(10));
    /// Between two requests, whatever lifetime a router grants.
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

    /// @param expires when the mapping counts as lost unless it is renewed
    record Grant(MappingProtocol protocol, InetSocketAddress external, long expires) {}

    /// @param failure why the last request failed; empty if it succeeded
    record State(Optional<Grant> grant, String failure) {}

    private final List<MappingProtocol> protocols;
    private final int port;
    private final Duration interval;
    private final Labelled<Counter> requests;
    private volatile State state = new State(Optional.empty(), "");
    private int externalPort;
    private Duration backoff = Duration.ZERO;
    private long lastRequest;
    private long due;

    /// @param interval between renewals; they also detect a reboot and a new external address
    /// @param requests counted by protocol and result
    PortLease(List<MappingProtocol> protocols, int port, Duration interval, Labelled<Counter> requests, long now) {
        this.protocols = protocols;
        this.port = port;
        this.externalPort = port;
        this.interval = interval;
        this.requests = requests;
        this.lastRequest = now;
        this.due = now;
    }

    State state() {
        return state;
    }

    /// Renews an existing mapping soon, because the router may have lost it.
    void suspect() {
        long soonest = lastRequest + 5 * MIN_INTERVAL.toNanos();
        if (state.grant().isPresent() && soonest - due < 0) {
            due = soonest;
        }
    }

    /// Sends the requests that are due.
    ///
    /// @return when to call again
    long maintain(long now) {
        if (now - due >= 0) {
            lastRequest = now;
            Duration wait = request(now);
            due = now + Math.max(wait.toNanos(), MIN_INTERVAL.toNanos());
        }
        return due;
    }

    private Duration request(long now) {
        Optional<Grant> held = state.grant().filter(grant -> grant.expires() - now > 0);
        List<String> failures = new ArrayList<>();
        // While a mapping may exist, another protocol would only create a second one.
        for (MappingProtocol protocol :
                held.map(grant -> List.of(grant.protocol())).orElse(protocols)) {
            if (Thread.currentThread().isInterrupted()) {
                return interval;
            }
            try {
                return granted(protocol, protocol.map(port, externalPort, LIFETIME), now);
            } catch (IOException e) {
                requests.with(protocol.name(), "failed").add();
                failures.add(protocol.name() + ": " + e.getMessage());
            }
        }
        String failure = String.join("; ", failures);
        if (!failure.equals(state.failure())) {
            LOG.log(Level.INFO, "the router does not map port {0}: {1}", Integer.toString(port), failure);
        }
        state = new State(held, failure);
        backoff = BACKOFF.next(backoff);
        return held.isPresent() ? min(backoff, interval) : backoff;
    }

    private Duration granted(MappingProtocol protocol, Mapping mapping, long now) {
        requests.with(protocol.name(), "granted").add();
        Duration lifetime = mapping.lifetime().isZero() ? LIFETIME : min(mapping.lifetime(), LIFETIME);
        if (!state.grant().map(Grant::external).equals(Optional.of(mapping.external()))) {
            LOG.log(
                    Level.INFO,
                    "the router forwards {0} to this node ({1})",
                    Multiaddr.tcp(mapping.external()),
                    protocol.name());
        }
        state = new State(Optional.of(new Grant(protocol, mapping.external(), now + lifetime.toNanos())), "");
        externalPort = mapping.external().getPort();
        backoff = Duration.ZERO;
        return min(lifetime.dividedBy(2), interval);
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /// Removes the mapping from the router.
    void release() {
        Optional<Grant> held = state.grant();
        state = new State(Optional.empty(), "");
        try {
            if (held.isPresent()) {
                held.get().protocol().unmap(port, externalPort);
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the router did not remove the port mapping: {0}", e.getMessage());
        }
    }
}
