package network.mycelium.nat.relay;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.identity.Rendezvous;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.nat.peer.Hosts;
import network.mycelium.nat.peer.Members;
import network.mycelium.nat.peer.Tasks;
import network.mycelium.nat.relay.RelayMessage.Leg;
import network.mycelium.nat.relay.RelayMessage.Reserve;
import network.mycelium.nat.relay.RelayMessage.Reserved;
import network.mycelium.support.rate.Backoff;

/// Keeps this node's reservations at relays, and announces their addresses. Thread-safe; no method blocks.
public final class Reservations {
    /// One relay carries a connection, and the other takes over if it fails.
    public static final int WANTED = 2;

    private static final Logger LOG = System.getLogger(Reservations.class.getName());
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    private static final Duration SEARCH = Duration.ofSeconds(15);
    private static final long MIN_RENEWAL_SECONDS = 5;
    private static final long MAX_RENEWAL_SECONDS = 600;
    private static final int ADDRESSES_OF_RELAY = 2;
    private static final int MAX_ADDRESS_PARTS = 8;
    private static final String RESERVE = "reserve";
    private static final String TAG = "relay";

    /// A relay that this node uses or has tried.
    private static final class Relay {
        private final Map<Multiaddr, AutoCloseable> announced = new HashMap<>();
        /// That of the reservation; null without one.
        private Connection connection;

        private boolean chosen;
        private long due = System.nanoTime();
        private int failures;
        private String problem = "";
    }

    private final Host host;
    private final AddressManager addresses;
    private final Members members;
    private final Tasks tasks;
    private final Runnable changed;
    private final Map<PeerId, Relay> relays = new HashMap<>();
    private long nextSearch = System.nanoTime();

    public Reservations(Host host, AddressManager addresses, Members members, Tasks tasks, Runnable changed) {
        this.host = host;
        this.addresses = addresses;
        this.members = members;
        this.tasks = tasks;
        this.changed = changed;
    }

    /// @param needed whether this node chooses relays itself
    /// @param configured relays to use in place of those, each ending in its peer id
    public synchronized void update(boolean needed, List<Multiaddr> configured) {
        Map<PeerId, List<Multiaddr>> fixed = configured.stream()
                .collect(Collectors.groupingBy(address -> address.peer().orElseThrow()));
        Set<PeerId> chosen = needed && fixed.isEmpty() ? choose() : fixed.keySet();
        chosen.forEach(peer -> relays.computeIfAbsent(peer, _ -> new Relay()));
        relays.forEach((peer, relay) -> {
            relay.chosen = chosen.contains(peer);
            if (!relay.chosen || relay.connection != null && !relay.connection.isOpen()) {
                drop(peer, relay);
            }
            if (relay.chosen && isDue(relay)) {
                tasks.start(RESERVE, peer, () -> reserve(peer, fixed.getOrDefault(peer, List.of())));
            }
        });
        relays.entrySet()
                .removeIf(e -> !e.getValue().chosen
                        && (e.getValue().failures == 0
                                || host.connection(e.getKey()).isEmpty()));
        if (needed && fixed.isEmpty() && chosen.size() < WANTED && System.nanoTime() - nextSearch >= 0) {
            nextSearch = System.nanoTime() + SEARCH.toNanos();
            tasks.start("search", this, this::search);
        }
    }

    private static boolean isDue(Relay relay) {
        return System.nanoTime() - relay.due >= 0;
    }

    /// Prefers relays that need none themselves, then those in use, because tickets name them. Rendezvous hashing
    /// spreads the members over the others.
    private Set<PeerId> choose() {
        List<PeerId> usable = Hosts.offering(host, RelayServer.HOP).stream()
                .map(Connection::peer)
                .filter(peer -> !relays.containsKey(peer) || relays.get(peer).failures == 0 || isDue(relays.get(peer)))
                .toList();
        return Rendezvous.order(host.id().toString(), usable, PeerId::toString).stream()
                .sorted(Comparator.comparing((PeerId peer) -> Hosts.offers(host, peer, CircuitTransport.STOP))
                        .thenComparing(peer -> !relays.containsKey(peer) || !relays.get(peer).chosen))
                .limit(WANTED)
                .collect(Collectors.toSet());
    }

    /// In a large network this node may have no connection to a relay. Dials one member that could be one.
    private void search() throws IOException {
        List<Map.Entry<PeerId, List<Multiaddr>>> reachable =
                new ArrayList<>(members.alive().entrySet());
        reachable.removeIf(member -> member.getKey().equals(host.id())
                || host.connection(member.getKey()).isPresent()
                || member.getValue().stream().anyMatch(Multiaddr::isRelayed)
                || member.getValue().stream().noneMatch(Addresses::isPublic));
        Collections.shuffle(reachable);
        if (!reachable.isEmpty()) {
            host.connect(reachable.getFirst().getKey(), reachable.getFirst().getValue());
        }
    }

    private void reserve(PeerId peer, List<Multiaddr> at) {
        try {
            Connection any = host.connect(peer, at);
            Connection connection = Hosts.direct(host, peer).orElse(any);
            try (var stream = connection.open(RelayServer.HOP)) {
                stream.timeout(RelayServer.TIMEOUT);
                if (!(new Reserve().call(stream, Leg.HOP) instanceof Reserved reserved)) {
                    throw new IOException("the relay sent no reservation");
                }
                reserved(peer, connection, reserved);
            }
        } catch (IOException e) {
            failed(peer, e);
        } finally {
            changed.run();
        }
    }

    private synchronized void reserved(PeerId peer, Connection connection, Reserved reserved) {
        Relay relay = relays.get(peer);
        if (relay == null || !relay.chosen) {
            return;
        }
        if (relay.connection == null) {
            LOG.log(Level.INFO, "this node is reachable through the relay {0}", peer);
        }
        long left = reserved.expires() - Instant.now().getEpochSecond();
        long renewal = Math.clamp(left / 2, MIN_RENEWAL_SECONDS, MAX_RENEWAL_SECONDS);
        relay.due = System.nanoTime() + Duration.ofSeconds(renewal).toNanos();
        relay.connection = connection;
        relay.failures = 0;
        relay.problem = "";
        host.tag(peer, TAG, Integer.MAX_VALUE);
        announce(relay, circuits(connection, reserved.addresses()));
    }

    /// The relay's widest addresses, first those of the host that this node is connected to.
    private static List<Multiaddr> circuits(Connection connection, List<Multiaddr> sent) {
        Stream<Multiaddr> dialled =
                connection.outbound() || sent.isEmpty() ? Stream.of(connection.remote()) : Stream.of();
        List<Multiaddr> all = Stream.concat(sent.stream().map(Multiaddr::withoutPeer), dialled)
                .filter(address -> address.parts().size() <= MAX_ADDRESS_PARTS)
                .toList();
        return Addresses.widest(all).stream()
                .sorted(Comparator.comparing(address -> !Addresses.sameHost(address, connection.remote())))
                .limit(ADDRESSES_OF_RELAY)
                .map(address -> Addresses.circuit(address, connection.peer()))
                .toList();
    }

    private void announce(Relay relay, List<Multiaddr> circuits) {
        circuits.forEach(circuit -> relay.announced.computeIfAbsent(circuit, addresses::add));
        for (Multiaddr circuit : List.copyOf(relay.announced.keySet())) {
            if (!circuits.contains(circuit)) {
                Hosts.withdraw(relay.announced.remove(circuit));
            }
        }
    }

    private synchronized void failed(PeerId peer, IOException failure) {
        String problem = String.valueOf(failure.getMessage());
        LOG.log(Level.DEBUG, "no reservation at {0}: {1}", peer, problem);
        Relay relay = relays.get(peer);
        if (relay != null && relay.connection != null && failure instanceof SocketTimeoutException) {
            // A busy relay still has the reservation. A dead one loses its connection.
            relay.due = System.nanoTime() + BACKOFF.first().toNanos();
        } else if (relay != null) {
            drop(peer, relay);
            relay.problem = problem;
            relay.due = System.nanoTime() + BACKOFF.delay(relay.failures++).toNanos();
        }
    }

    private void drop(PeerId peer, Relay relay) {
        if (relay.connection != null) {
            LOG.log(Level.INFO, "this node no longer uses the relay {0}", peer);
            relay.connection = null;
            relay.due = System.nanoTime();
            host.tag(peer, TAG, 0);
            announce(relay, List.of());
        }
    }

    /// A peer's protocols or addresses have changed. A relay may have restarted and lost the reservation.
    public synchronized void identified(PeerId peer) {
        Relay relay = relays.get(peer);
        if (relay != null) {
            relay.due = System.nanoTime();
        }
    }

    /// Also while the request for a reservation is running, because a circuit can overtake its response.
    public synchronized boolean isChosen(PeerId peer) {
        return relays.containsKey(peer) && relays.get(peer).chosen;
    }

    /// The relays at which this node has a reservation.
    public synchronized List<PeerId> held() {
        return relays.keySet().stream()
                .filter(peer -> relays.get(peer).connection != null)
                .sorted()
                .toList();
    }

    /// Why the last request to each other relay failed.
    public synchronized Map<PeerId, String> problems() {
        return relays.entrySet().stream()
                .filter(e -> !e.getValue().problem.isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().problem));
    }
}
