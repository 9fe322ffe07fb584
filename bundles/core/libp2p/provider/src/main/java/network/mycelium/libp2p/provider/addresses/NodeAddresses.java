package network.mycelium.libp2p.provider.addresses;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.libp2p.provider.limits.Origin;
import network.mycelium.support.loop.ControlLoop;

/// Puts together where this node is reached, and notices when that changes: at once when it is told of it, and within
/// [#INTERVAL] when an interface of the machine gets another address.
public final class NodeAddresses implements AddressManager, ConnectionListener, AutoCloseable {
    private static final Logger LOG = System.getLogger(NodeAddresses.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    /// To look at the interfaces takes longer than to tell a peer where this node is.
    private static final Duration FRESH = Duration.ofSeconds(1);

    private final Supplier<List<Multiaddr>> listened;
    private final LongSupplier clock;
    private final List<Consumer<List<Multiaddr>>> listeners = new CopyOnWriteArrayList<>();
    // Guarded by this.
    private final Observations observations = new Observations();
    private final Map<Connection, Multiaddr> reports = new LinkedHashMap<>();
    private final Map<Object, Multiaddr> added = new LinkedHashMap<>();
    private final Map<Object, Multiaddr> addedCandidates = new LinkedHashMap<>();
    private List<Multiaddr> told = List.of();
    /// What [#listened] stood for, and when.
    private List<Multiaddr> own;

    /// What [#added] stood for at the same time.
    private final Map<Multiaddr, List<Multiaddr>> expanded = new HashMap<>();

    private long looked;
    private final ControlLoop loop = ControlLoop.every("libp2p-addresses", INTERVAL, this::changed)
            .delayed()
            .aligned();

    /// @param listened where this node listens, as it was asked to, with real ports
    public NodeAddresses(Supplier<List<Multiaddr>> listened) {
        this(listened, System::nanoTime);
    }

    NodeAddresses(Supplier<List<Multiaddr>> listened, LongSupplier clock) {
        this.listened = listened;
        this.clock = clock;
    }

    public void start() {
        loop.start();
    }

    @Override
    public synchronized List<Multiaddr> addresses() {
        SequencedSet<Multiaddr> all = new LinkedHashSet<>(own());
        added.values().forEach(address -> all.addAll(expanded.computeIfAbsent(address, Interfaces::expand)));
        for (Observed observed : observations.all(clock.getAsLong())) {
            if (observed.confirmed()) {
                all.add(observed.address());
            }
        }
        // An interface can have many IPv6 addresses, and tickets and heartbeats carry only the first few of the list.
        for (Multiaddr address : own()) {
            if (address.value(Protocol.IP6).isPresent()) {
                all.addLast(address);
            }
        }
        return List.copyOf(all);
    }

    private List<Multiaddr> own() {
        long now = clock.getAsLong();
        if (own == null || now - looked > FRESH.toNanos()) {
            own = Interfaces.expand(listened.get());
            expanded.clear();
            looked = now;
        }
        return own;
    }

    @Override
    public synchronized List<Observed> observed() {
        return observations.all(clock.getAsLong());
    }

    /// Looks whether anything is another now, and tells those who listen.
    public synchronized void changed() {
        own = null;
        List<Multiaddr> now = addresses();
        if (loop.isClosed() || now.equals(told)) {
            return;
        }
        told = now;
        for (Consumer<List<Multiaddr>> listener : listeners) {
            try {
                listener.accept(now);
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "a listener for addresses failed: " + listener, e);
            }
        }
    }

    @Override
    public synchronized List<Multiaddr> candidates() {
        List<String> ports = own().stream().map(NodeAddresses::port).distinct().toList();
        // What a peer saw of a listening port counts for more than any number of guesses.
        Map<Multiaddr, Integer> seen = new LinkedHashMap<>();
        Map<Multiaddr, Integer> guessed = new LinkedHashMap<>();
        reports.forEach((by, address) -> {
            if (by.local().isTcp() && ports.contains(port(by.local()))) {
                seen.merge(address, 1, Integer::sum);
            } else {
                ports.forEach(port -> guessed.merge(withPort(address, port), 1, Integer::sum));
            }
        });
        return Stream.of(addedCandidates.values().stream(), mostReportedFirst(seen), mostReportedFirst(guessed))
                .flatMap(some -> some)
                .distinct()
                .filter(address -> !own().contains(address))
                .limit(Observations.MOST)
                .toList();
    }

    private static Stream<Multiaddr> mostReportedFirst(Map<Multiaddr, Integer> reports) {
        return reports.keySet().stream().sorted(Comparator.comparing(reports::get, Comparator.reverseOrder()));
    }

    private static String port(Multiaddr address) {
        return address.value(Protocol.TCP).orElseThrow();
    }

    private static Multiaddr withPort(Multiaddr address, String port) {
        return new Multiaddr(List.of(address.parts().getFirst(), new Multiaddr.Part(Protocol.TCP, port)));
    }

    /// Takes a peer's report of this node's address. On an outbound connection that is only a candidate, because the
    /// router may accept nobody else at that port.
    public void observed(Connection by, Multiaddr reported) {
        // Of a protocol on top of TCP, such as WebSocket, only the IP address counts.
        var address = new Multiaddr(reported.parts().stream().limit(2).toList());
        if (by.relayed() || !address.isTcp() || isOfNoUse(address)) {
            return;
        }
        synchronized (this) {
            reports.put(by, address.withoutPeer());
            if (!by.isOpen()) {
                reports.remove(by);
            }
        }
        if (by.outbound() || !reported.isTcp()) {
            return;
        }
        synchronized (this) {
            if (own().contains(address)) {
                return;
            }
            observations.told(by, Origin.of(by.remote()), address.withoutPeer());
            if (!by.isOpen()) {
                // Its end may have been told before.
                observations.ended(by);
            }
        }
        changed();
    }

    private static boolean isOfNoUse(Multiaddr address) {
        return address.value(Protocol.IP4)
                .or(() -> address.value(Protocol.IP6))
                .map(InetAddress::ofLiteral)
                .filter(ip -> !ip.isLoopbackAddress() && !ip.isAnyLocalAddress() && !ip.isLinkLocalAddress())
                .isEmpty();
    }

    @Override
    public synchronized void disconnected(Connection connection) {
        observations.ended(connection);
        reports.remove(connection);
    }

    @Override
    public AutoCloseable add(Multiaddr address) {
        var key = new Object();
        synchronized (this) {
            added.put(key, address.withoutPeer());
        }
        changed();
        return () -> {
            synchronized (this) {
                added.remove(key);
            }
            changed();
        };
    }

    @Override
    public synchronized AutoCloseable addCandidate(Multiaddr address) {
        var key = new Object();
        addedCandidates.put(key, address.withoutPeer());
        tellAgain();
        return () -> {
            synchronized (this) {
                addedCandidates.remove(key);
                tellAgain();
            }
        };
    }

    private void tellAgain() {
        told = null;
        changed();
    }

    @Override
    public AutoCloseable listen(Consumer<List<Multiaddr>> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public void close() {
        loop.close();
    }
}
