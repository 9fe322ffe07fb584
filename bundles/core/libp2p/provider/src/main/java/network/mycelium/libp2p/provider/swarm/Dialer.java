package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.provider.connections.ConnectionManager;
import network.mycelium.libp2p.provider.connections.SwarmConnection;

/// Dials a peer's addresses, best first, the next one after a moment or a failure, a few at once (as RFC
/// 8305 does); the first that becomes a connection is kept.
final class Dialer {
    private static final Duration STAGGER = Duration.ofMillis(250);

    /// Exactly one of the last three is set.
    private record Outcome(
            Multiaddr address, SwarmConnection connection, List<Multiaddr> resolved, IOException failure) {}

    /// The attempts of one dial: the first connection wins, unless the dial is over by then. Who made a
    /// connection that does not win closes it; so does the dial with one that won and that it does not give
    /// to its caller.
    private static final class Race {
        private final LinkedBlockingQueue<Outcome> outcomes = new LinkedBlockingQueue<>();
        private SwarmConnection winner;
        private boolean over;

        private synchronized boolean won(Outcome outcome) {
            if (over || winner != null) {
                return false;
            }
            winner = outcome.connection();
            outcomes.add(outcome);
            return true;
        }

        /// @return who won before, if that was so
        private synchronized Optional<SwarmConnection> end() {
            over = true;
            return Optional.ofNullable(winner);
        }
    }

    private final ConnectionManager manager;
    private final Connector connector;
    private final DialBackoff backOffs = new DialBackoff();

    Dialer(ConnectionManager manager, Connector connector) {
        this.connector = connector;
        this.manager = manager;
    }

    /// @param given asked for by the caller: tried whatever happened before
    /// @param known tried unless they wait after a failure
    SwarmConnection dial(PeerId peer, List<Multiaddr> given, List<Multiaddr> known) throws IOException {
        DialQueue queue = queue(peer, given, known);
        var race = new Race();
        Map<Multiaddr, IOException> failures = new LinkedHashMap<>();
        Set<Multiaddr> backedOff = new HashSet<>();
        boolean returned = false;
        try {
            long began = System.nanoTime();
            long lastStart = began + manager.settings().dial().toNanos();
            // An attempt that has begun ends by its own timeouts, unless a name lookup or a gate hangs.
            long until = began + 3 * (lastStart - began);
            int flying = 0;
            for (long now = began; now - until < 0; now = System.nanoTime()) {
                boolean more = !queue.isEmpty() && now - lastStart < 0;
                if (!more && flying == 0) {
                    break;
                }
                Optional<Multiaddr> next = more ? queue.next(flying, Duration.ofNanos(now - began)) : Optional.empty();
                if (next.isPresent()) {
                    flying++;
                    Thread.startVirtualThread(() -> attempt(peer, next.get(), race));
                }
                Outcome outcome = poll(race.outcomes, more && !queue.isEmpty() ? STAGGER.toNanos() : until - now);
                if (outcome == null) {
                    continue;
                }
                flying--;
                Multiaddr source = queue.source(outcome.address());
                if (outcome.connection() != null) {
                    backOffs.reached(peer, source);
                    outcome.connection().dialledAt(source);
                    returned = true;
                    return outcome.connection();
                }
                if (outcome.resolved() != null) {
                    queue.resolved(outcome.address(), outcome.resolved());
                    failures.put(outcome.address(), new IOException("resolves to " + outcome.resolved()));
                } else {
                    failures.put(outcome.address(), outcome.failure());
                    if (backedOff.add(source)) {
                        backOffs.failed(peer, source);
                    }
                }
            }
            Optional<SwarmConnection> last = race.end();
            if (last.isPresent()) {
                returned = true;
                return last.get();
            }
            Stream.concat(given.stream(), known.stream())
                    .filter(address -> !connector.canDial(address) && needsComponent(address))
                    .findFirst()
                    .ifPresent(address -> failures.put(address, new IOException(missingTransport(address))));
            Set<Multiaddr> reported = new LinkedHashSet<>(queue.all());
            reported.addAll(failures.keySet());
            throw failure(peer, reported, failures);
        } finally {
            if (!returned) {
                race.end().ifPresent(SwarmConnection::discard);
            }
        }
    }

    private static Outcome poll(LinkedBlockingQueue<Outcome> outcomes, long nanos) throws IOException {
        try {
            return outcomes.poll(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Libp2pException(Kind.CLOSED, "The thread was interrupted while it dialled", e);
        }
    }

    private void attempt(PeerId peer, Multiaddr address, Race race) {
        try {
            List<Multiaddr> resolved = connector.resolve(peer, address);
            if (!resolved.equals(List.of(address))) {
                race.outcomes.add(new Outcome(address, null, dialable(resolved), null));
                return;
            }
            SwarmConnection connection = connector.connect(peer, address);
            if (!race.won(new Outcome(address, connection, null, null))) {
                connection.discard();
            }
        } catch (IOException e) {
            race.outcomes.add(new Outcome(address, null, null, e));
        } catch (RuntimeException | Error e) {
            race.outcomes.add(new Outcome(address, null, null, new IOException("dialling failed: " + e, e)));
        }
    }

    private List<Multiaddr> dialable(List<Multiaddr> addresses) {
        return addresses.stream()
                .map(Multiaddr::withoutPeer)
                .filter(connector::canDial)
                .toList();
    }

    private DialQueue queue(PeerId peer, List<Multiaddr> given, List<Multiaddr> known) throws Libp2pException {
        List<Multiaddr> usable = new ArrayList<>(given);
        known.stream().filter(address -> !backOffs.waits(peer, address)).forEach(usable::add);
        var queue = new DialQueue(dialable(usable));
        if (queue.isEmpty()) {
            int all = given.size() + known.size();
            throw new Libp2pException(
                    Kind.UNREACHABLE,
                    "No address of %s can be dialled: %d known, %d of them in backoff after a failure%s"
                            .formatted(
                                    peer,
                                    all,
                                    all - usable.size(),
                                    usable.isEmpty() ? "" : "; " + missingTransport(usable.getLast())));
        }
        return queue;
    }

    private static boolean needsComponent(Multiaddr address) {
        return address.parts().stream()
                .map(Multiaddr.Part::protocol)
                .anyMatch(Set.of(Protocol.P2P_CIRCUIT, Protocol.WS, Protocol.WSS, Protocol.DNSADDR)::contains);
    }

    /// Why an address cannot be dialled, and what to do.
    static String missingTransport(Multiaddr address) {
        if (address.isRelayed()) {
            return "a relay address requires the component nat";
        }
        return needsComponent(address)
                ? "WebSocket and /dnsaddr addresses require the component websocket"
                : "no loaded transport supports " + address.withoutPeer();
    }

    private static Libp2pException failure(
            PeerId peer, Set<Multiaddr> addresses, Map<Multiaddr, IOException> failures) {
        Kind kind = failures.values().stream()
                .map(e -> e instanceof Libp2pException known ? known.kind() : Kind.UNREACHABLE)
                .filter(k -> k != Kind.UNREACHABLE)
                .findFirst()
                .orElse(Kind.UNREACHABLE);
        var text = new StringBuilder("No connection to " + peer + ":");
        for (Multiaddr address : addresses) {
            IOException why = failures.get(address);
            text.append(' ').append(address).append(": ");
            text.append(why == null ? "no answer in time" : why.getMessage()).append(';');
        }
        text.setLength(text.length() - 1);
        var failure = new Libp2pException(kind, text.toString());
        failures.values().forEach(failure::addSuppressed);
        return failure;
    }
}
