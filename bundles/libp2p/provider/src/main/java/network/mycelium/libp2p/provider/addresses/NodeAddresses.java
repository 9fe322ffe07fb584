package network.mycelium.libp2p.provider.addresses;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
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
    private final Map<Object, Multiaddr> added = new LinkedHashMap<>();
    private List<Multiaddr> told = List.of();
    /// What [#listened] stood for, and when.
    private List<Multiaddr> own;

    private long looked;
    private final ControlLoop loop =
            ControlLoop.every("libp2p-addresses", INTERVAL, this::changed).delayed();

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
        Set<Multiaddr> all = new LinkedHashSet<>(own());
        all.addAll(added.values());
        for (Observed observed : observations.all(clock.getAsLong())) {
            if (observed.confirmed()) {
                all.add(observed.address());
            }
        }
        return List.copyOf(all);
    }

    private List<Multiaddr> own() {
        long now = clock.getAsLong();
        if (own == null || now - looked > FRESH.toNanos()) {
            own = listened.get().stream()
                    .flatMap(address -> Interfaces.expand(address).stream())
                    .toList();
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

    /// Takes what a peer says of where it sees this node. Of a connection that this node dialled, that is a port for
    /// this connection alone, at which nobody listens.
    public void observed(Connection by, Multiaddr address) {
        if (by.outbound() || !address.isTcp() || isOfNoUse(address)) {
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
    public AutoCloseable listen(Consumer<List<Multiaddr>> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public void close() {
        loop.close();
    }
}
