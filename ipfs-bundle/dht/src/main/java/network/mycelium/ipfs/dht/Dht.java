package network.mycelium.ipfs.dht;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import network.mycelium.ipfs.dht.DhtMessage.Type;
import network.mycelium.ipfs.dht.DhtNetwork.Response;
import network.mycelium.ipfs.dht.ValueValidator.Version;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// One node of the DHT. Its operations never block: each reports its result to a callback, and returns a task that
/// cancels it. Not thread-safe.
public final class Dht {
    /// The size of a bucket, and the number of servers that store a record.
    public static final int K = 20;

    /// Values that end a search for the newest one.
    private static final int QUORUM = 16;

    private static final long SILENCE = Duration.ofMinutes(10).toMillis();
    private static final int PARALLEL_PROBES = 4;

    /// Finding a key for a bucket takes 2^bucket hashes.
    private static final int MAX_REFRESHED_BUCKET = 14;

    final RoutingTable table;
    final RecordStore records = new RecordStore();
    final Predicate<Multiaddr> accepted;
    final ValueValidator validator;

    private final PeerId self;
    private final DhtNetwork network;
    private final RandomGenerator random;
    private final Set<PeerId> probed = new HashSet<>();
    private List<Contact> bootstrap = List.of();

    /// @param accepted the addresses that this node dials, stores and passes on
    public Dht(
            PeerId self,
            DhtNetwork network,
            Predicate<Multiaddr> accepted,
            ValueValidator validator,
            RandomGenerator random) {
        this.self = self;
        this.network = new Tracking(network);
        this.accepted = accepted;
        this.validator = validator;
        this.random = random;
        this.table = new RoutingTable(KadKey.of(self.bytes()));
    }

    /// Updates the routing table with each outcome.
    private final class Tracking implements DhtNetwork {
        private final DhtNetwork inner;

        Tracking(DhtNetwork inner) {
            this.inner = inner;
        }

        @Override
        public void send(Contact to, DhtMessage request, Consumer<Optional<Response>> callback) {
            inner.send(to, request, response -> {
                if (response.isPresent()) {
                    table.seen(response.get().from().retain(accepted), now());
                } else if (request.type() != Type.PUT_VALUE && request.type() != Type.ADD_PROVIDER) {
                    // A healthy server may refuse a record, but not a query.
                    table.remove(to.id());
                }
                callback.accept(response);
            });
        }

        @Override
        public void after(long millis, Runnable task) {
            inner.after(millis, task);
        }

        @Override
        public long now() {
            return inner.now();
        }
    }

    long now() {
        return network.now();
    }

    /// Sets the peers that a lookup also asks while the routing table is nearly empty. Their addresses are trusted.
    public void bootstrapFrom(List<Contact> peers) {
        bootstrap = List.copyOf(peers);
    }

    /// The number of servers in the routing table.
    public int peers() {
        return table.size();
    }

    /// The number of records that this node stores for others.
    public int storedRecords() {
        return records.count();
    }

    private Runnable lookUp(Type type, byte[] key, Predicate<Response> visitor, Consumer<List<Contact>> done) {
        // Reserves stand in for the closest peers if those have left.
        List<Contact> seeds = new ArrayList<>(table.closest(KadKey.of(key), 2 * K));
        if (seeds.size() < K) {
            seeds.addAll(0, bootstrap);
        }
        var lookup = new Lookup(self, network, accepted, DhtMessage.of(type, key), visitor, done);
        lookup.start(seeds);
        return lookup::cancel;
    }

    /// Finds the closest servers that respond.
    public Runnable closest(byte[] key, Consumer<List<Contact>> done) {
        return lookUp(Type.FIND_NODE, key, _ -> true, done);
    }

    /// Finds the addresses of a peer.
    ///
    /// @param done receives an empty list if no server knows any
    public Runnable findPeer(PeerId peer, Consumer<List<Multiaddr>> done) {
        List<Multiaddr> found = new ArrayList<>();
        Predicate<Response> visitor = response -> {
            if (response.from().id().equals(peer)) {
                found.addAll(response.from().addresses());
            }
            response.message().closer().stream()
                    .filter(contact -> contact.id().equals(peer))
                    .forEach(contact -> found.addAll(contact.retain(accepted).addresses()));
            return found.isEmpty();
        };
        return lookUp(
                Type.FIND_NODE,
                peer.bytes(),
                visitor,
                _ -> done.accept(found.stream().distinct().toList()));
    }

    /// Finds the providers of a multihash.
    ///
    /// @param limit ends the search at this many providers
    /// @param found receives each provider once; its addresses may be missing
    /// @param done receives the number of close servers that responded
    public Runnable findProviders(byte[] key, int limit, Consumer<Contact> found, IntConsumer done) {
        Set<PeerId> seen = new HashSet<>();
        Predicate<List<Contact>> report = providers -> {
            for (Contact provider : providers) {
                if (seen.size() < limit && seen.add(provider.id())) {
                    found.accept(provider.retain(accepted));
                }
            }
            return seen.size() < limit;
        };
        if (!report.test(records.providers(KadKey.of(key), now()))) {
            done.accept(1);
            return () -> {};
        }
        return lookUp(
                Type.GET_PROVIDERS,
                key,
                response -> report.test(response.message().providers()),
                closest -> done.accept(closest.size()));
    }

    /// Announces this node as a provider of a multihash.
    ///
    /// @param done receives the number of servers that accepted the record
    public Runnable provide(byte[] key, List<Multiaddr> addresses, IntConsumer done) {
        var record = DhtMessage.addProvider(key, new Contact(self, addresses).retain(accepted));
        return closest(key, servers -> sendToAll(servers, record, done));
    }

    /// Stores a value on the closest servers.
    ///
    /// @param done receives the number of servers that accepted it
    public Runnable putValue(byte[] key, byte[] value, IntConsumer done) {
        return closest(key, servers -> sendToAll(servers, DhtMessage.putValue(key, value), done));
    }

    private void sendToAll(List<Contact> servers, DhtMessage request, IntConsumer done) {
        List<Boolean> outcomes = new ArrayList<>();
        for (Contact server : servers) {
            network.send(server, request, response -> {
                outcomes.add(response.isPresent());
                if (outcomes.size() == servers.size()) {
                    done.accept(Collections.frequency(outcomes, true));
                }
            });
        }
        if (servers.isEmpty()) {
            done.accept(0);
        }
    }

    /// Finds the newest valid value of a key, and sends it to the close servers that lack it.
    ///
    /// @param found receives each value that is newer than those before
    /// @param done receives the number of close servers that responded
    public Runnable getValue(byte[] key, Consumer<byte[]> found, IntConsumer done) {
        var search = new ValueSearch(key, found);
        records.value(KadKey.of(key), now()).ifPresent(value -> search.offer(self, value));
        Predicate<Response> visitor = response -> {
            response.message()
                    .value()
                    .ifPresent(value -> search.offer(response.from().id(), value));
            return search.versions.size() < QUORUM;
        };
        return lookUp(Type.GET_VALUE, key, visitor, closest -> {
            if (search.best != null) {
                List<Contact> outdated = closest.stream()
                        .filter(server -> !search.version.equals(search.versions.get(server.id())))
                        .toList();
                sendToAll(outdated, DhtMessage.putValue(key, search.best), _ -> {});
            }
            done.accept(closest.size());
        });
    }

    private final class ValueSearch {
        private final byte[] key;
        private final Consumer<byte[]> found;
        private final Map<PeerId, Version> versions = new HashMap<>();
        private byte[] best;
        private Version version;

        ValueSearch(byte[] key, Consumer<byte[]> found) {
            this.key = key;
            this.found = found;
        }

        void offer(PeerId from, byte[] value) {
            // Most servers return the same bytes, whose signature needs only one check.
            Optional<Version> valid =
                    Arrays.equals(value, best) ? Optional.of(version) : validator.validate(key, value);
            valid.ifPresent(offered -> {
                versions.put(from, offered);
                if (best == null || offered.compareTo(version) > 0) {
                    best = value;
                    version = offered;
                    found.accept(value);
                }
            });
        }
    }

    /// Tells of a peer that claims to be a server. It enters the routing table if it responds to a request.
    public void discovered(Contact peer) {
        if (probed.size() < PARALLEL_PROBES && table.wants(peer.retain(accepted)) && probed.add(peer.id())) {
            network.send(peer, DhtMessage.of(Type.FIND_NODE, self.bytes()), _ -> probed.remove(peer.id()));
        }
    }

    /// Looks this node up, so that its neighbours know it, and fills the routing table. Call it every ten minutes.
    ///
    /// @param isServer whether others rely on the table, so that silent peers have to be probed
    public Runnable refresh(boolean isServer, Runnable done) {
        records.removeExpired(now());
        Deque<Contact> silent = new ArrayDeque<>(isServer ? table.silentSince(now() - SILENCE) : List.of());
        var cancelled = new AtomicBoolean();
        probe(
                silent,
                cancelled,
                () -> closest(self.bytes(), _ -> fill(new ArrayDeque<>(table.sparseBuckets()), cancelled, done)));
        return () -> cancelled.set(true);
    }

    private void probe(Deque<Contact> silent, AtomicBoolean cancelled, Runnable done) {
        if (silent.isEmpty()) {
            done.run();
        } else if (!cancelled.get()) {
            List<Contact> batch = new ArrayList<>();
            while (batch.size() < PARALLEL_PROBES && !silent.isEmpty()) {
                batch.add(silent.pop());
            }
            sendToAll(batch, DhtMessage.of(Type.FIND_NODE, self.bytes()), _ -> probe(silent, cancelled, done));
        }
    }

    private void fill(Deque<Integer> buckets, AtomicBoolean cancelled, Runnable done) {
        if (buckets.isEmpty() || buckets.peek() > MAX_REFRESHED_BUCKET) {
            done.run();
        } else if (!cancelled.get()) {
            closest(randomIdIn(buckets.pop()), _ -> fill(buckets, cancelled, done));
        }
    }

    private byte[] randomIdIn(int bucket) {
        KadKey own = KadKey.of(self.bytes());
        while (true) {
            byte[] digest = new byte[32];
            random.nextBytes(digest);
            byte[] id = new Multihash(Multicodec.SHA2_256.code(), digest).bytes();
            if (own.commonPrefix(KadKey.of(id)) == bucket) {
                return id;
            }
        }
    }
}
