package network.mycelium.ipfs.dht;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.ipfs.dht.SimulatedSwarm.Node;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DhtSimulationTest {
    private static final byte[] KEY = "/ipns/name".getBytes(UTF_8);

    @Test
    @Tag("slow")
    void lookups_succeed_among_1000_peers_of_which_a_fifth_has_left() {
        var swarm = new SimulatedSwarm(Seeds.first(), 1_000);
        Map<PeerId, byte[]> provided = new LinkedHashMap<>();
        for (Node node : swarm.nodes) {
            byte[] key = SimulatedSwarm.key(swarm.simulation.random());
            provided.put(node.contact.id(), key);
            node.dht.provide(key, node.contact.addresses(), _ -> {});
            swarm.simulation.run(Duration.ofMillis(200));
        }
        swarm.simulation.run(Duration.ofMinutes(1));
        swarm.remove(20);

        List<Long> millis = new ArrayList<>();
        long requests = swarm.requests;
        provided.forEach((provider, key) -> {
            long start = swarm.simulation.nowMillis();
            List<PeerId> found = new ArrayList<>();
            swarm.<Integer>result(
                    done -> swarm.anyPresent().dht.findProviders(key, 1, one -> found.add(one.id()), done::accept));
            if (found.equals(List.of(provider))) {
                millis.add(swarm.simulation.nowMillis() - start);
            }
        });

        Collections.sort(millis);
        System.out.printf(
                "%d of 1000 lookups succeed: median %d ms, 99th percentile %d ms, %d requests each%n",
                millis.size(),
                millis.get(millis.size() / 2),
                millis.get(millis.size() * 99 / 100),
                (swarm.requests - requests) / 1_000);
        assertThat(millis).hasSizeGreaterThanOrEqualTo(990);
    }

    @Test
    void a_lookup_finds_the_closest_peers_without_waiting_for_departed_ones() {
        var swarm = new SimulatedSwarm(Seeds.first(), 100);
        swarm.remove(20);
        for (int round = 0; round < 10; round++) {
            byte[] key = SimulatedSwarm.key(swarm.simulation.random());
            Node node = swarm.anyPresent();
            long start = swarm.simulation.nowMillis();

            List<Contact> found = swarm.result(done -> node.dht.closest(key, done));

            assertThat(found)
                    .hasSize(Dht.K)
                    .containsAll(swarm.closest(key).stream()
                            .filter(other -> !other.equals(node))
                            .limit(Dht.K / 2)
                            .map(other -> other.contact)
                            .toList());
            assertThat(swarm.simulation.nowMillis() - start)
                    .as("simulated time")
                    .isLessThan(5_000);
        }
    }

    @Test
    void the_same_seed_gives_the_same_run() {
        assertThat(new SimulatedSwarm(7, 25).simulation.fingerprint())
                .isEqualTo(new SimulatedSwarm(7, 25).simulation.fingerprint());
    }

    @Test
    void the_newest_valid_value_wins_and_replaces_older_ones() {
        var swarm = new SimulatedSwarm(Seeds.first(), 14);
        swarm.<Integer>result(done -> swarm.nodes.get(0).dht.putValue(KEY, new byte[] {1}, done::accept));
        List<Node> outdated = swarm.nodes.subList(1, 9);
        outdated.forEach(node -> node.isGone = true);
        swarm.<Integer>result(done -> swarm.nodes.get(0).dht.putValue(KEY, new byte[] {2}, done::accept));
        outdated.forEach(node -> node.isGone = false);
        swarm.nodes.get(9).tampering =
                m -> new DhtMessage(m.type(), KEY, Optional.of(new byte[] {9, 9}), m.closer(), List.of());

        List<byte[]> found = new ArrayList<>();
        swarm.<Integer>result(done -> swarm.nodes.get(13).dht.getValue(KEY, found::add, done::accept));
        swarm.simulation.run(Duration.ofSeconds(5));

        assertThat(found.getLast()).containsExactly(2);
        assertThat(outdated)
                .allSatisfy(node -> assertThat(
                                node.dht.records.value(KadKey.of(KEY), 0).orElseThrow())
                        .containsExactly(2));
    }

    @Test
    void a_peer_is_found_by_its_id() {
        var swarm = new SimulatedSwarm(Seeds.first(), 40);
        Contact wanted = swarm.nodes.get(30).contact;
        PeerId unknown = PeerId.parse(SimulatedSwarm.key(new Random(-1)));
        Dht dht = swarm.nodes.get(3).dht;

        assertThat(swarm.<List<Multiaddr>>result(done -> dht.findPeer(wanted.id(), done)))
                .isEqualTo(wanted.addresses());
        assertThat(swarm.<List<Multiaddr>>result(done -> dht.findPeer(unknown, done)))
                .isEmpty();
    }

    @Test
    void private_addresses_from_a_public_peer_are_neither_dialled_nor_returned() {
        var swarm = new SimulatedSwarm(Seeds.first(), 3);
        Contact inside = SimulatedSwarm.contact(new Random(-1), "/ip4/192.168.1.1/tcp/80");
        swarm.nodes.get(1).tampering =
                m -> new DhtMessage(m.type(), m.key(), m.value(), List.of(inside), List.of(inside));
        swarm.recordsDials = true;

        List<Contact> found = new ArrayList<>();
        swarm.<Integer>result(done -> swarm.nodes.get(2).dht.findProviders(KEY, 5, found::add, done::accept));

        assertThat(found).containsExactly(new Contact(inside.id(), List.of()));
        assertThat(swarm.dialled).isNotEmpty().noneMatch(contact -> contact.id().equals(inside.id()));
    }

    @Test
    void a_chain_of_invented_peers_ends() {
        var swarm = new SimulatedSwarm(Seeds.first(), 2);
        swarm.nodes.getFirst().tampering = inventing(swarm);
        swarm.recordsDials = true;

        swarm.<List<Contact>>result(done -> swarm.nodes.get(1).dht.closest(KEY, done));

        assertThat(swarm.dialled.stream().map(Contact::id).distinct().count())
                .isBetween(100L, Lookup.MAX_REQUESTS + 1L);
    }

    /// Names one more such peer in each response, closer to the key than most before it.
    private static UnaryOperator<DhtMessage> inventing(SimulatedSwarm swarm) {
        Deque<Contact> chain = IntStream.range(0, 400)
                .mapToObj(_ -> SimulatedSwarm.contact(swarm.simulation.random(), "/ip4/12.0.0.1/tcp/1"))
                .sorted(Comparator.comparing(
                        Contact::key, KadKey.of(KEY).byDistance().reversed()))
                .collect(Collectors.toCollection(ArrayDeque::new));
        return new UnaryOperator<>() {
            @Override
            public DhtMessage apply(DhtMessage response) {
                if (!Arrays.equals(response.key(), KEY)) {
                    return response;
                }
                Node next = swarm.add(chain.pop());
                next.tampering = this;
                return new DhtMessage(response.type(), KEY, Optional.empty(), List.of(next.contact), List.of());
            }
        };
    }

    @Test
    void a_node_that_was_offline_returns_through_its_bootstrap_peer_and_a_server_drops_departed_peers() {
        var swarm = new SimulatedSwarm(Seeds.first(), 15);
        Node node = swarm.nodes.getLast();
        node.isGone = true;
        assertThat(swarm.<List<Contact>>result(done -> node.dht.closest(KEY, done)))
                .isEmpty();
        assertThat(node.dht.peers()).isZero();

        swarm.simulation.run(Duration.ofMinutes(11));
        Dht first = swarm.nodes.getFirst().dht;
        swarm.<Boolean>result(done -> first.refresh(true, () -> done.accept(true)));
        assertThat(first.peers()).isEqualTo(13);

        node.isGone = false;
        swarm.<Boolean>result(done -> node.dht.refresh(false, () -> done.accept(true)));
        assertThat(node.dht.peers()).isEqualTo(14);
    }
}
