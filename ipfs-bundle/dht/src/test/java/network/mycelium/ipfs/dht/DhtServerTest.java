package network.mycelium.ipfs.dht;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.ipfs.dht.DhtMessage.Type;
import network.mycelium.libp2p.Multiaddr;
import org.junit.jupiter.api.Test;

class DhtServerTest {
    private static final byte[] KEY = {1, 2, 3};

    private final Random random = new Random(1);
    private final SimulatedSwarm swarm = new SimulatedSwarm(1, 1);
    private final SimulatedSwarm.Node node = swarm.nodes.getFirst();
    private final Contact stranger = in("20.0");

    private Contact in(String network) {
        return SimulatedSwarm.contact(random, "/ip4/%s.0.%d/tcp/4001".formatted(network, random.nextInt(250)));
    }

    private Optional<DhtMessage> send(Contact from, DhtMessage request) throws IOException {
        return node.server.respond(from.id(), from.addresses().getFirst(), request);
    }

    private List<Contact> providers() throws IOException {
        return send(stranger, DhtMessage.of(Type.GET_PROVIDERS, KEY))
                .orElseThrow()
                .providers();
    }

    @Test
    void a_provider_record_lives_for_48_hours_without_its_private_addresses() throws IOException {
        var both = new Contact(
                stranger.id(),
                List.of(
                        Multiaddr.parse("/ip4/10.0.0.1/tcp/1"),
                        stranger.addresses().getFirst()));
        assertThat(send(stranger, DhtMessage.addProvider(KEY, both))).isEmpty();

        swarm.simulation.run(Duration.ofHours(47));
        assertThat(providers()).containsExactly(stranger);
        swarm.simulation.run(Duration.ofHours(1));
        assertThat(providers()).isEmpty();
        node.dht.refresh(true, () -> {});
        assertThat(node.dht.storedRecords()).isZero();
    }

    @Test
    void invalid_requests_are_refused() throws IOException {
        send(stranger, DhtMessage.putValue(KEY, new byte[] {2}));
        Map.of(
                        DhtMessage.addProvider(KEY, in("21.0")), "only itself",
                        DhtMessage.addProvider(new byte[81], stranger), "Invalid key",
                        DhtMessage.of(Type.FIND_NODE, new byte[0]), "Invalid key",
                        DhtMessage.of(Type.PUT_VALUE, KEY), "Invalid DHT record",
                        DhtMessage.putValue(KEY, new byte[] {3, 3}), "Invalid DHT record",
                        DhtMessage.putValue(KEY, new byte[] {1}), "newer record")
                .forEach((request, why) ->
                        assertThatThrownBy(() -> send(stranger, request)).hasMessageContaining(why));
        assertThat(node.dht.storedRecords()).isOne();
    }

    @Test
    void a_network_past_its_request_rate_is_refused_and_others_are_served() throws IOException {
        DhtMessage request = DhtMessage.of(Type.FIND_NODE, KEY);
        for (int i = 0; i < 200; i++) {
            send(in("20.0"), request);
        }

        assertThatThrownBy(() -> send(in("20.0"), request)).hasMessageContaining("Too many");
        assertThat(send(in("21.0"), request)).isPresent();
        swarm.simulation.run(Duration.ofSeconds(1));
        assertThat(send(in("20.0"), request)).isPresent();
    }

    @Test
    void the_store_limits_each_network_and_all_together_but_renews_known_records() {
        var store = new RecordStore();
        KadKey first = KadKey.of(KEY);
        store.addProvider(first, stranger, "0", 0);
        List<Integer> accepted = new ArrayList<>();
        for (int network = 0; network < 20; network++) {
            int count = 0;
            while (store.addProvider(new KadKey(network, count), stranger, "" + network, 0)) {
                count++;
            }
            accepted.add(count);
        }

        assertThat(accepted.get(1)).isBetween(1_000, 1_300).isEqualTo(accepted.get(15));
        assertThat(accepted.getLast()).isZero();
        assertThat(store.addProvider(first, stranger, "0", 1)).isTrue();
        store.removeExpired(RecordStore.LIFETIME);
        assertThat(store.count()).isOne();
        assertThat(store.addProvider(new KadKey(19, 0), stranger, "19", RecordStore.LIFETIME))
                .isTrue();
    }

    @Test
    void one_network_cannot_take_all_places_of_a_key() throws IOException {
        for (int i = 0; i < 4; i++) {
            Contact sybil = in("20.0");
            send(sybil, DhtMessage.addProvider(KEY, sybil));
        }
        assertThatThrownBy(() -> send(stranger, DhtMessage.addProvider(KEY, stranger)))
                .isInstanceOf(IOException.class);

        Contact honest = in("21.0");
        send(honest, DhtMessage.addProvider(KEY, honest));
        assertThat(providers()).hasSize(5).contains(honest);
    }

    @Test
    void the_routing_table_takes_three_peers_of_a_network_and_keeps_old_peers() {
        var table = new RoutingTable(KadKey.of(KEY));
        IntStream.range(0, 100).forEach(_ -> table.seen(in("20.0"), 0));
        assertThat(table.size()).isEqualTo(3);

        IntStream.range(0, 250).forEach(i -> table.seen(in("21." + i), 0));
        List<Contact> old = table.closest(KadKey.of(KEY), 1_000);
        IntStream.range(0, 250).forEach(i -> table.seen(in("22." + i), 1));
        assertThat(table.closest(KadKey.of(KEY), 1_000)).containsAll(old).hasSizeLessThan(8 * Dht.K);
    }
}
