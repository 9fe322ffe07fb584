package network.mycelium.ipfs.replication;

import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.replication.Replication.Settings;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.ipfs.replication.members.Neighbour;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.ipfs.replication.placement.Strategy;
import network.mycelium.ipfs.replication.placement.Threat;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;

/// Nodes with real stores, exchanges and connections on loopback, in one process. Who lives is told by the test.
final class TestNodes implements AutoCloseable {
    /// Between two looks at everything.
    static final Duration TICK = Duration.ofMillis(500);

    final Map<PeerId, Node> living = new ConcurrentHashMap<>();
    final Map<PeerId, Access> access = new ConcurrentHashMap<>();
    final Map<PeerId, Double> trust = new ConcurrentHashMap<>();
    final Map<Cid, PlacementRule> rules = new ConcurrentHashMap<>();
    final Set<PeerId> revoked = ConcurrentHashMap.newKeySet();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final AtomicInteger lives = new AtomicInteger();

    TestNodes(Path folder) {
        this.folder = folder;
    }

    private void changed() {
        listeners.forEach(Runnable::run);
    }

    /// One of them, while it runs.
    final class Node implements ClusterView, AutoCloseable {
        final int number;
        final String life;
        final long quota;
        final NodeEnvelopes envelopes;
        final Swarm swarm;
        final TestStores stores;
        final BlockStore store;
        final int pinnedAtStart;
        final Exchange exchange;
        final Content content;
        final Replication replication;

        private Node(int number, String life, long quota) throws IOException {
            this.number = number;
            this.life = life;
            this.quota = quota;
            var key = new NodeKey(
                    ByteBuffer.allocate(NodeKey.SEED_SIZE).putInt(number + 1).array());
            envelopes = new NodeEnvelopes(key);
            swarm = new Swarm(key, network.mycelium.libp2p.provider.connections.Settings.DEFAULT, new PeerBook())
                    .start();
            swarm.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
            stores = TestStores.in(folder.resolve(life), "ipfs");
            store = new BlockStore(stores.stores().blocks("blocks", Blocks.Options.DEFAULT));
            List<Pin> pins = new ArrayList<>();
            store.pins().forEach(pins::add);
            pinnedAtStart = pins.size();
            exchange = new Exchange(swarm, Fakes.of(ContentRouting.class, Map.of()), store).start();
            content = new Content(store, store.pins(), exchange);
            for (Node other : living.values()) {
                swarm.connect(other.id(), other.swarm.addresses());
            }
            access.putIfAbsent(id(), Access.STANDARD);
            living.put(id(), this);
            replication = new Replication(
                            swarm,
                            envelopes,
                            stores.stores().log("replicas", Log.Options.DEFAULT),
                            store,
                            exchange,
                            this,
                            new Settings(
                                    quota,
                                    Strategy.PERIODIC,
                                    Strategy.PERIODIC.layout(),
                                    Threat.NONE,
                                    TICK,
                                    () -> 0,
                                    Optional.of(StorageClass.STANDARD)))
                    .start();
            changed();
        }

        PeerId id() {
            return swarm.id();
        }

        Cid add(byte[] data) throws IOException {
            return content.add(new ByteArrayInputStream(data), AddOptions.DEFAULT)
                    .cid();
        }

        Cid add(byte[] data, StorageClass storage) throws IOException {
            Cid root = add(data);
            replication.keep(root, storage, Consistency.SESSION, Duration.ofSeconds(90));
            return root;
        }

        boolean has(Cid root) {
            return store.pins().of(root).isPresent();
        }

        @Override
        public Map<PeerId, Neighbour> living() {
            Map<PeerId, Neighbour> all = new HashMap<>();
            living.keySet()
                    .forEach(peer -> all.put(peer, new Neighbour(peer, trust.getOrDefault(peer, 1.0), "", peer, 0)));
            return all;
        }

        @Override
        public Rights rights(PeerId peer) {
            return access.containsKey(peer) ? new Rights(access.get(peer), !isRevoked(peer)) : Rights.NONE;
        }

        @Override
        public boolean isRevoked(PeerId peer) {
            return revoked.contains(peer);
        }

        @Override
        public boolean hasDeparted(PeerId key) {
            return isRevoked(key);
        }

        @Override
        public PeerId currentKey(PeerId key) {
            return key;
        }

        @Override
        public PlacementRule rule(Cid root) {
            return rules.getOrDefault(root, PlacementRule.NONE);
        }

        @Override
        public AutoCloseable listen(Runnable listener) {
            listeners.add(listener);
            return () -> listeners.remove(listener);
        }

        /// Ends in good order; its store stays.
        void stop() throws Exception {
            living.remove(id());
            close();
            changed();
        }

        /// Once more, with its store.
        Node again() throws IOException {
            return new Node(number, life, quota);
        }

        /// As if its machine were gone.
        void kill() throws Exception {
            living.remove(id());
            swarm.close();
            close();
            changed();
        }

        @Override
        public void close() throws Exception {
            replication.close();
            exchange.close();
            swarm.close();
            stores.close();
        }
    }

    Node start(int number) throws IOException {
        return start(number, Long.MAX_VALUE / 4);
    }

    /// With an empty store.
    Node start(int number, long quota) throws IOException {
        return new Node(number, "life" + lives.incrementAndGet(), quota);
    }

    List<Node> start(int first, int count) throws IOException {
        List<Node> nodes = new ArrayList<>();
        for (int i = first; i < first + count; i++) {
            nodes.add(start(i));
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() -> living.values().stream()
                        .allMatch(node -> node.replication.overview().members() == living.size()));
        return nodes;
    }

    long holders(Cid root) {
        return living.values().stream().filter(node -> node.has(root)).count();
    }

    @Override
    public void close() throws Exception {
        for (Node node : living.values()) {
            node.close();
        }
    }
}
