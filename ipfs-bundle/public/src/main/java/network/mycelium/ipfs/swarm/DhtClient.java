package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mycelium.ipfs.dht.Contact;
import network.mycelium.ipfs.dht.Dht;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;

/// Blocking calls to the DHT. Interrupting a call cancels it. Thread-safe.
final class DhtClient implements ContentRouting, AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Duration REFRESH_TIMEOUT = Duration.ofMinutes(10);
    private static final int MAX_LOOKUPS = 16;
    private static final int MAX_PROVIDERS = 10;

    /// Providers whose record has lost its addresses, and that are looked up.
    private static final int MAX_PEER_LOOKUPS = 3;

    private final Host host;
    private final StreamNetwork network;
    private final Dht dht;
    private final Labelled<Counter> lookups;
    private final Semaphore slots = new Semaphore(MAX_LOOKUPS, true);
    private final Map<Thread, CompletableFuture<?>> running = new ConcurrentHashMap<>();
    private final Set<Multihash> sought = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    DhtClient(Host host, StreamNetwork network, Dht dht, Metrics metrics) {
        this.host = host;
        this.network = network;
        this.dht = dht;
        this.lookups = metrics.counter("mycelium_ipfs_public_lookups_total", "DHT operations of this node.", "kind");
    }

    /// Starts an operation, and waits for its result.
    ///
    /// @param operation takes the receiver of the result, and returns the task that cancels it
    /// @return empty after the timeout
    private <T> Optional<T> call(String kind, Duration timeout, Function<Consumer<T>, Runnable> operation)
            throws IOException {
        var result = new CompletableFuture<T>();
        long deadline = System.nanoTime() + timeout.toNanos();
        Runnable cancel = () -> {};
        try {
            if (!slots.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException("%d DHT lookups are running already. Retry later.".formatted(MAX_LOOKUPS));
            }
            running.put(Thread.currentThread(), result);
            if (closed) {
                throw stopped();
            }
            lookups.with(kind).add();
            synchronized (network) {
                cancel = operation.apply(result::complete);
            }
            return Optional.of(result.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted during a DHT lookup");
        } finally {
            synchronized (network) {
                cancel.run();
            }
            if (running.remove(Thread.currentThread()) != null) {
                slots.release();
            }
        }
    }

    private static IOException stopped() {
        return new IOException("The component ipfs-public has stopped.");
    }

    private IOException unanswered() {
        return new IOException("No DHT server responded. Check the setting bootstrap of %s. %s"
                .formatted(PublicConfig.PID, network.lastFailure())
                .strip());
    }

    void refresh(List<Contact> bootstrap, boolean isServer) throws IOException {
        this.<Boolean>call("refresh", REFRESH_TIMEOUT, done -> {
            dht.bootstrapFrom(bootstrap);
            return dht.refresh(isServer, () -> done.accept(true));
        });
    }

    int peers() {
        synchronized (network) {
            return dht.peers();
        }
    }

    int storedRecords() {
        synchronized (network) {
            return dht.storedRecords();
        }
    }

    List<Multiaddr> findPeer(PeerId peer, Duration timeout) throws IOException {
        List<Multiaddr> found = this.<List<Multiaddr>>call("peer", timeout, done -> dht.findPeer(peer, done))
                .orElse(List.of());
        if (found.isEmpty() && peers() == 0) {
            throw unanswered();
        }
        return found;
    }

    /// @param found called under the DHT's lock; must not block
    void providers(Cid content, int limit, Duration timeout, Consumer<Contact> found) throws IOException {
        Optional<Integer> servers = call(
                "providers", timeout, done -> dht.findProviders(content.hash().bytes(), limit, found, done::accept));
        if (servers.equals(Optional.of(0))) {
            throw unanswered();
        }
    }

    @Override
    public void findProviders(Cid content, BiConsumer<PeerId, List<Multiaddr>> found) throws IOException {
        // Bitswap asks again while it waits, and hears of the providers from the first search.
        if (!sought.add(content.hash())) {
            return;
        }
        try {
            List<PeerId> withoutAddress = new CopyOnWriteArrayList<>();
            providers(content, MAX_PROVIDERS, TIMEOUT, provider -> {
                // Also one that offers only QUIC: the failed dial tells the user why nothing arrives.
                if (!provider.addresses().isEmpty()) {
                    found.accept(provider.id(), provider.addresses());
                } else if (withoutAddress.size() < MAX_PEER_LOOKUPS) {
                    withoutAddress.add(provider.id());
                }
            });
            for (PeerId provider : withoutAddress) {
                found.accept(provider, findPeer(provider, TIMEOUT));
            }
        } finally {
            sought.remove(content.hash());
        }
    }

    /// Bitswap announces nothing. Only the [Announcer] does, for published roots.
    @Override
    public void provide(Cid content) throws IOException {
        throw new IOException("%s is announced only by `ipfs publish`.".formatted(content));
    }

    /// @return the number of servers that store the provider record
    int announce(Cid root) throws IOException {
        List<Multiaddr> addresses = host.addresses();
        return stored(call("announce", TIMEOUT, done -> dht.provide(root.hash().bytes(), addresses, done::accept)));
    }

    /// @return the number of servers that store the record
    int putName(PeerId name, byte[] record) throws IOException {
        return stored(
                call("announce", TIMEOUT, done -> dht.putValue(RecordValidator.keyOf(name), record, done::accept)));
    }

    private int stored(Optional<Integer> servers) throws IOException {
        if (servers.orElse(0) == 0) {
            throw peers() == 0 ? unanswered() : new IOException("No DHT server accepted the record.");
        }
        return servers.orElseThrow();
    }

    /// The newest valid record that was found before the timeout.
    Optional<byte[]> getName(PeerId name, Duration timeout) throws IOException {
        var best = new AtomicReference<byte[]>();
        Optional<Integer> servers =
                call("name", timeout, done -> dht.getValue(RecordValidator.keyOf(name), best::set, done::accept));
        if (best.get() == null && servers.equals(Optional.of(0))) {
            throw unanswered();
        }
        return Optional.ofNullable(best.get());
    }

    @Override
    public void close() {
        closed = true;
        running.values().forEach(result -> result.completeExceptionally(stopped()));
    }
}
