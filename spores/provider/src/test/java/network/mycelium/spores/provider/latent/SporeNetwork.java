package network.mycelium.spores.provider.latent;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.record.Envelope;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;

/// Latent spores of several nodes over a network in memory, with real signatures. Who is heard, the test says.
public final class SporeNetwork implements AutoCloseable {
    /// One node, connected to all before it.
    public final class Node implements Envelopes, Members {
        final NodeKey key;
        public final MemoryHost host;
        public final LatentSpore spore;
        Duration ahead = Duration.ZERO;

        Node(byte[] seed, List<Node> others, int records) throws IOException {
            key = new NodeKey(seed);
            host = network.host(key.peerId());
            members.add(host.id());
            living.add(host.id());
            spore = new LatentSpore(
                    host,
                    this,
                    this,
                    Map::of,
                    () -> InstantSource.system().instant().plus(ahead),
                    records);
            spore.start();
            for (Node other : others) {
                if (living.contains(other.host.id()) && !other.host.id().equals(host.id())) {
                    host.connect(other.host.id(), List.of());
                }
            }
        }

        /// It goes on without its latent spore.
        public void unload() throws Exception {
            unloaded.add(this);
            spore.stop();
        }

        /// It is gone, and the others have noticed.
        public void die() {
            host.close();
            heard(false);
        }

        /// Whether the others take it for alive.
        void heard(boolean heard) {
            if (heard) {
                living.add(host.id());
            } else {
                living.remove(host.id());
            }
            listeners.forEach(Runnable::run);
        }

        @Override
        public PeerId self() {
            return key.peerId();
        }

        @Override
        public byte[] seal(String domain, byte[] type, byte[] payload) {
            return Envelope.seal(key, domain, type, payload);
        }

        @Override
        public Opened open(String domain, byte[] envelope) {
            Envelope opened = Envelope.open(domain, envelope);
            return new Opened(opened.signer().peerId(), opened.payloadType(), opened.payload());
        }

        @Override
        public boolean test(PeerId peer) {
            return members.contains(peer);
        }

        @Override
        public Set<PeerId> living() {
            return Set.copyOf(living);
        }

        @Override
        public List<Multiaddr> addresses(PeerId peer) {
            return living.contains(peer) ? List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/4001")) : List.of();
        }

        @Override
        public Set<String> roles(PeerId peer) {
            return roles.getOrDefault(peer, Set.of());
        }

        @Override
        public List<PeerId> seeds() {
            return List.of();
        }

        @Override
        public Duration ahead() {
            return ahead;
        }

        @Override
        public AutoCloseable listen(Runnable listener) {
            listeners.add(listener);
            return () -> listeners.remove(listener);
        }
    }

    private final Random random = new Random(7);
    private final MemoryNetwork network = new MemoryNetwork(7, Conditions.LOCAL);
    private final List<Node> nodes = new ArrayList<>();
    private final List<Node> unloaded = new ArrayList<>();
    private final Set<PeerId> members = ConcurrentHashMap.newKeySet();
    private final Set<PeerId> living = ConcurrentHashMap.newKeySet();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    public final Map<PeerId, Set<String>> roles = new HashMap<>();

    public Node node() throws IOException {
        byte[] seed = new byte[NodeKey.SEED_SIZE];
        random.nextBytes(seed);
        return node(seed);
    }

    /// With the key of another one, if it is given its seed.
    public Node node(byte[] seed) throws IOException {
        return node(seed, 10_000);
    }

    /// One that keeps no records of others.
    public Node client() throws IOException {
        byte[] seed = new byte[NodeKey.SEED_SIZE];
        random.nextBytes(seed);
        return node(seed, 0);
    }

    private Node node(byte[] seed, int records) throws IOException {
        var node = new Node(seed, nodes, records);
        nodes.add(node);
        return node;
    }

    public Host host(byte[] seed) {
        return network.host(new NodeKey(seed).peerId());
    }

    @Override
    public void close() throws Exception {
        for (Node node : nodes) {
            if (!unloaded.contains(node)) {
                node.unload();
            }
        }
        network.close();
    }
}
