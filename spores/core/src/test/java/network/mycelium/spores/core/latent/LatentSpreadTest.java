package network.mycelium.spores.core.latent;

import static network.mycelium.spores.core.latent.Samples.CLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.Simulation;
import network.mycelium.spores.core.latent.Evidence.Kind;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Many nodes with simulated links between them. Each is linked with five before and after it on the ring of
/// peer ids, and with three far ones.
class LatentSpreadTest {
    private static final int NEAR = 5;
    private static final int FAR = 3;
    private static final Duration COMPARISON = Duration.ofSeconds(30);

    private final class Node {
        final PeerId id;
        final int place;
        final LatentRecords records;
        final Exchange exchange;
        final List<Node> neighbours = new ArrayList<>();
        final List<Evidence> evidence = new ArrayList<>();

        Node(PeerId id, int place) {
            this.id = id;
            this.place = place;
            this.records = new LatentRecords(10_000, new Signers(id), all::contains);
            this.exchange = new Exchange(records);
        }

        void say(int health) {
            LatentRecord record = Samples.record(simulation.nowMillis(), health, new Attendance(9, 9, List.of()));
            take(List.of(Samples.told(id, record)), this, 0);
        }

        void take(List<UnverifiedRecord> told, Node from, int hops) {
            for (UnverifiedRecord one : told) {
                switch (records.offer(one, from.id, simulation.nowMillis(), CLOCK + simulation.nowMillis())) {
                    case Outcome.News news -> {
                        taken.add(hops);
                        pass(news.record(), from, hops);
                    }
                    case Outcome.Tampered tampered -> evidence.add(tampered.evidence());
                    case Outcome.Nothing nothing -> {}
                }
            }
        }

        private void pass(SignedRecord news, Node from, int hops) {
            List<Node> linked = linked();
            List<PeerId> peers = linked.stream().map(node -> node.id).toList();
            for (PeerId to : Spread.receivers(news, id, from.id, peers)) {
                Node receiver = linked.get(peers.indexOf(to));
                send(
                        receiver,
                        LatentMessage.of(List.of(Samples.told(news))),
                        m -> receiver.take(m.records(), this, hops + 1));
            }
        }

        /// Those with whom the connection did not break.
        private List<Node> linked() {
            return neighbours.stream()
                    .filter(node -> links.carries(place, node.place))
                    .toList();
        }

        void compare() {
            List<Node> linked = linked();
            Node other = linked.get(simulation.random().nextInt(linked.size()));
            send(
                    other,
                    exchange.begin(),
                    first -> other.send(this, other.exchange.answer(first), second -> {
                        if (second.isAboutSums()) {
                            send(other, exchange.give(second, simulation.nowMillis()), third -> {
                                other.take(third.records(), this, 0);
                                LatentMessage last = other.exchange.last(third, simulation.nowMillis());
                                other.send(this, last, m -> take(m.records(), other, 0));
                            });
                        }
                    }));
        }

        private void send(Node to, LatentMessage message, java.util.function.Consumer<LatentMessage> arrival) {
            byte[] bytes = message.toBytes();
            sent += bytes.length;
            links.send(place, to.place, bytes.length, () -> arrival.accept(LatentMessage.parse(bytes)));
        }
    }

    private Simulation simulation;
    private Links links;
    private List<PeerId> all;
    private List<Node> nodes;
    /// After how many hops each new record was taken, in the order of time.
    private final List<Integer> taken = new ArrayList<>();
    private long sent;

    private void network(long seed, int size) {
        simulation = new Simulation(seed);
        links = new Links(simulation, Conditions.INTERNET);
        all = Signers.peers(size).stream().sorted().toList();
        taken.clear();
        sent = 0;
        nodes = new ArrayList<>();
        IntStream.range(0, size).forEach(i -> nodes.add(new Node(all.get(i), i)));
        for (Node node : nodes) {
            for (int i = 1; i <= NEAR; i++) {
                link(node, nodes.get((node.place + i) % size));
            }
            for (int i = 0; i < FAR; i++) {
                link(node, nodes.get(simulation.random().nextInt(size)));
            }
        }
        nodes.forEach(node -> simulation.every(COMPARISON, node::compare));
    }

    private static void link(Node one, Node other) {
        if (one != other && !one.neighbours.contains(other)) {
            one.neighbours.add(other);
            other.neighbours.add(one);
        }
    }

    private long knowing(Node author, int health) {
        return nodes.stream()
                .filter(node -> node.records
                        .get(author.id)
                        .filter(one -> one.record().health() == health)
                        .isPresent())
                .count();
    }

    @Test
    void a_change_reaches_nearly_all_of_a_thousand_nodes_within_two_seconds_and_fifteen_hops() {
        Seeds.each(3, seed -> {
            network(seed, 1_000);
            nodes.get(3).say(50);
            simulation.run(Duration.ofSeconds(2));
            assertThat(knowing(nodes.get(3), 50)).isGreaterThanOrEqualTo(950);
            assertThat(taken.stream().sorted().toList().get(949)).isLessThanOrEqualTo(15);
        });
    }

    @Test
    void halves_go_on_by_themselves_and_merge_when_the_cut_heals_with_each_conflict_reported() {
        Seeds.each(5, seed -> {
            network(seed, 60);
            nodes.forEach(node -> node.say(90));
            simulation.run(Duration.ofSeconds(60));
            nodes.forEach(node -> assertThat(node.records.all()).hasSize(60));
            nodes.forEach(node -> links.side(node.place, node.place % 2));
            simulation.run(Duration.ofSeconds(5));
            nodes.forEach(node -> node.say(node.place));
            // One whose key is used twice: both copies say something under one number, one on each side.
            Node copied = nodes.get(10);
            LatentRecord one = Samples.record(99_000, 1, new Attendance(9, 9, List.of()));
            copied.take(List.of(Samples.told(copied.id, one)), copied, 0);
            Node far = nodes.get(11);
            LatentRecord other = Samples.record(99_000, 2, new Attendance(9, 9, List.of()));
            far.take(List.of(Samples.told(copied.id, other)), far, 0);
            // Who missed a word has it by one of the next comparisons, with whomever.
            simulation.run(Duration.ofSeconds(110));
            assertThat(knowing(nodes.get(7), 7)).isEqualTo(30);

            links.heal();
            simulation.run(Duration.ofSeconds(110));
            for (Node node : nodes) {
                assertThat(Sums.versions(node.records.all()))
                        .isEqualTo(Sums.versions(nodes.getFirst().records.all()));
                assertThat(knowing(node, node == copied ? health(copied) : node.place))
                        .isEqualTo(60);
            }
            List<Evidence> found =
                    nodes.stream().flatMap(node -> node.evidence.stream()).toList();
            assertThat(found).isNotEmpty().allSatisfy(evidence -> {
                assertThat(evidence.kind()).isEqualTo(Kind.CONTRADICTION);
                assertThat(evidence.against()).isEqualTo(copied.id);
                assertThat(evidence.said()).hasSize(2);
            });
        });
    }

    private int health(Node node) {
        ToIntFunction<Optional<SignedRecord>> health =
                one -> one.orElseThrow().record().health();
        return health.applyAsInt(nodes.getFirst().records.get(node.id));
    }

    @Test
    void where_nothing_changes_little_is_sent() {
        network(1, 100);
        nodes.forEach(node -> node.say(90));
        simulation.run(Duration.ofMinutes(3));
        sent = 0;
        simulation.run(Duration.ofMinutes(2));
        double bytes = sent / 120.0 / nodes.size();
        System.out.printf("%.0f bytes a second and node, nothing changes%n", bytes);
        assertThat(bytes).isLessThan(100);
    }
}
