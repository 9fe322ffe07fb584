package network.mycelium.ipfs.dht;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import network.mycelium.ipfs.dht.DhtNetwork.Response;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.simulation.Simulation;

/// DHT servers in simulated time. A request takes 40 to 400 ms, and one to a departed peer fails after five seconds.
final class SimulatedSwarm {
    static final Predicate<Multiaddr> PUBLIC = DhtAddresses::isGlobal;

    /// A value is valid if it is one byte, which is its sequence number.
    static final ValueValidator ONE_BYTE = (_, value) ->
            value.length == 1 ? Optional.of(new ValueValidator.Version(value[0], Instant.MAX)) : Optional.empty();

    final Simulation simulation;
    final List<Node> nodes = new ArrayList<>();
    final List<Contact> dialled = new ArrayList<>();
    boolean recordsDials;
    long requests;

    private final Map<PeerId, Node> byId = new HashMap<>();

    final class Node implements DhtNetwork {
        final Contact contact;
        final Dht dht;
        final DhtServer server;
        final long delayMillis = 10L + simulation.random().nextInt(90);
        boolean isGone;

        /// Replaces what the node responds.
        UnaryOperator<DhtMessage> tampering = UnaryOperator.identity();

        private Node(Contact contact) {
            this.contact = contact;
            this.dht = new Dht(contact.id(), this, PUBLIC, ONE_BYTE, simulation.random());
            this.server = new DhtServer(dht, _ -> List.of());
        }

        @Override
        public void send(Contact to, DhtMessage request, Consumer<Optional<Response>> callback) {
            requests++;
            if (recordsDials) {
                dialled.add(to);
            }
            Node far = byId.get(to.id());
            if (far == null || far.isGone || isGone) {
                after(5_000, () -> callback.accept(Optional.empty()));
                return;
            }
            long oneWay = delayMillis + far.delayMillis;
            after(oneWay, () -> {
                Optional<Response> response = far.respond(this, request);
                after(oneWay, () -> callback.accept(response));
            });
        }

        private Optional<Response> respond(Node from, DhtMessage request) {
            dht.discovered(from.contact);
            try {
                DhtMessage response = server.respond(
                                from.contact.id(), from.contact.addresses().getFirst(), request)
                        .orElse(request);
                return Optional.of(new Response(contact, tampering.apply(response)));
            } catch (IOException e) {
                return Optional.empty();
            }
        }

        @Override
        public void after(long millis, Runnable task) {
            simulation.after(millis * 1_000, task);
        }

        @Override
        public long now() {
            return simulation.nowMillis();
        }
    }

    /// The nodes join one after the other, through the first one.
    SimulatedSwarm(long seed, int size) {
        simulation = new Simulation(seed);
        for (int i = 0; i < size; i++) {
            Node node = add(contact(simulation.random(), "/ip4/%d.%d.0.1/tcp/4001".formatted(11 + i / 250, i % 250)));
            node.dht.bootstrapFrom(List.of(nodes.getFirst().contact));
            node.dht.refresh(true, () -> {});
            simulation.run(Duration.ofMillis(500));
        }
        simulation.run(Duration.ofMinutes(1));
    }

    Node add(Contact contact) {
        var node = new Node(contact);
        nodes.add(node);
        byId.put(contact.id(), node);
        return node;
    }

    static Contact contact(Random random, String address) {
        return new Contact(PeerId.parse(key(random)), List.of(Multiaddr.parse(address)));
    }

    static byte[] key(Random random) {
        byte[] digest = new byte[32];
        random.nextBytes(digest);
        return new Multihash(Multicodec.SHA2_256.code(), digest).bytes();
    }

    Node anyPresent() {
        while (true) {
            Node node = nodes.get(simulation.random().nextInt(nodes.size()));
            if (!node.isGone) {
                return node;
            }
        }
    }

    void remove(int percent) {
        for (int i = 0; i < nodes.size() * percent / 100; i++) {
            anyPresent().isGone = true;
        }
    }

    /// The present nodes that are closest to a key.
    List<Node> closest(byte[] key) {
        return nodes.stream()
                .filter(node -> !node.isGone)
                .map(node -> Map.entry(node.contact.key(), node))
                .sorted(Map.Entry.comparingByKey(KadKey.of(key).byDistance()))
                .limit(Dht.K)
                .map(Map.Entry::getValue)
                .toList();
    }

    /// Runs an operation to its end.
    <T> T result(Consumer<Consumer<T>> operation) {
        List<T> results = new ArrayList<>();
        operation.accept(results::add);
        for (int step = 0; results.isEmpty() && step < 60_000; step++) {
            simulation.run(Duration.ofMillis(10));
        }
        assertThat(results).hasSize(1);
        return results.getFirst();
    }
}
