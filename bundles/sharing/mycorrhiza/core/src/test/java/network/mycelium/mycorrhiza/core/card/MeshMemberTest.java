package network.mycelium.mycorrhiza.core.card;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.card.CardExchange.Kind;
import network.mycelium.mycorrhiza.core.card.SimulatedMembers.Node;
import network.mycelium.mycorrhiza.core.graph.GraphShape;
import network.mycelium.mycorrhiza.core.graph.HealthScores;
import network.mycelium.mycorrhiza.core.packet.NumberedSigner;
import network.mycelium.mycorrhiza.mesh.ConnectionStrength;
import network.mycelium.mycorrhiza.mesh.NetworkMap;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class MeshMemberTest {
    /// All members have one connected map of all, with the links that really exist.
    private static void assertAgree(SimulatedMembers network) {
        List<Node> all = network.running();
        for (Node node : all) {
            NetworkMap map = node.member.graph().map();
            assertThat(map.nodes()).as("the map of %d", node.number).hasSameSizeAs(all);
            assertThat(map.unconfirmed()).isZero();
            assertThat(GraphShape.giantComponent(node.member.graph())).isEqualTo(1);
            for (Node other : all) {
                assertThat(node.member.graph().neighbours(other.id))
                        .containsExactlyInAnyOrderElementsOf(other.member.neighbours());
            }
            assertThat(node.tags.keySet()).containsExactlyInAnyOrderElementsOf(node.member.neighbours());
        }
    }

    private static NodeCard cardAt(Node viewer, Node author) {
        return viewer.member.graph().card(author.id).orElseThrow();
    }

    @Test
    void one_node_is_healthy_and_sends_nothing() {
        var network = SimulatedMembers.settled(1, 1);
        assertThat(HealthScores.of(network.node(0).member.graph()).overall()).isEqualTo(1);
        assertThat(network.node(0).published).hasSize(1);
        assertThat(network.requests).isZero();
    }

    @Test
    void two_nodes_link_within_a_second_and_one_remains() {
        var network = new SimulatedMembers(1);
        Node first = network.add().start(NodeType.GENESIS_HIVE);
        Node second = network.add().start(NodeType.EDGE_SENSOR);
        network.run(1);
        assertAgree(network);
        second.stop();
        network.run(0.1);
        assertAgree(network);
        assertThat(second.tags).isEmpty();
        assertThat(first.member.neighbours()).isEmpty();
    }

    @Test
    void members_of_all_types_agree_on_the_map_and_respect_their_caps() {
        Seeds.each(20, seed -> {
            var network = new SimulatedMembers(seed);
            for (int i = 0; i < 30; i++) {
                network.add().start(NodeType.values()[i % 6]);
                network.run(seed % 3 * network.simulation.random().nextDouble(10));
            }
            network.run(120);
            assertAgree(network);
            for (Node node : network.running()) {
                NodeType type = cardAt(network.node(0), node).type();
                assertThat(type).isEqualTo(NodeType.values()[node.number % 6]);
                assertThat(node.member.neighbours()).hasSizeBetween(type.links(), type.maxConnections());
            }
        });
    }

    @Test
    void a_killed_hub_is_replaced_within_five_seconds_without_the_membership() {
        Seeds.each(20, seed -> {
            var network = SimulatedMembers.settled(seed, 20);
            Node hub = Collections.max(
                    network.running(),
                    Comparator.comparingInt(one -> one.member.neighbours().size()));
            hub.kill();
            network.run(5);
            for (Node node : network.running()) {
                assertThat(node.member.neighbours()).doesNotContain(hub.id).hasSizeGreaterThanOrEqualTo(4);
            }
            network.updateMembership();
            network.run(60);
            assertAgree(network);
        });
    }

    @Test
    void a_link_that_silently_fails_is_replaced_within_five_seconds_of_a_failed_message() {
        var network = SimulatedMembers.settled(1, 20);
        Node node = network.node(0);
        Node peer = network.node(node.member.neighbours().getFirst());
        network.reachable =
                (from, to) -> !(from.equals(node) && to.equals(peer)) && !(from.equals(peer) && to.equals(node));
        node.change(member -> member.sent(peer.id, false, network.now()));
        network.run(5.2);
        assertThat(node.member.neighbours()).doesNotContain(peer.id).hasSizeGreaterThanOrEqualTo(4);
        network.run(120);
        assertAgree(network);
    }

    @Test
    void both_sides_of_a_partition_heal_and_join_again() {
        Seeds.each(20, seed -> {
            var network = SimulatedMembers.settled(seed, 20);
            long border = 1 + seed % 10;
            network.reachable = (from, to) -> (from.number < border) == (to.number < border);
            network.updateMembership();
            network.run(seed % 2 == 0 ? 60 : 600);
            assertThat(network.node(19).member.graph().size()).isEqualTo(20 - border);
            assertThat(GraphShape.giantComponent(network.node(19).member.graph()))
                    .isEqualTo(1);
            network.reachable = (_, _) -> true;
            network.updateMembership();
            network.run(150);
            assertAgree(network);
        });
    }

    @Test
    void lost_pushes_restarts_and_kills_end_in_one_map() {
        Seeds.each(30, seed -> {
            var network = SimulatedMembers.settled(seed, 15);
            var random = network.simulation.random();
            network.loss = 0.5;
            for (int fault = 0; fault < 30; fault++) {
                Node node = network.node(random.nextInt(15));
                if (node.member == null) {
                    node.dead = false;
                    node.start(NodeType.values()[random.nextInt(6)]);
                } else if (random.nextBoolean()) {
                    node.stop();
                } else {
                    node.kill();
                }
                network.run(random.nextDouble(5));
                network.updateMembership();
            }
            network.run(300);
            assertAgree(network);
        });
    }

    @Test
    void a_member_that_restarts_without_the_mesh_leaves_every_map() {
        var network = SimulatedMembers.settled(1, 20);
        network.node(3).kill();
        network.node(3).dead = false;
        network.run(90);
        assertAgree(network);
    }

    @Test
    void three_members_with_the_mesh_find_each_other_among_twenty() {
        Seeds.each(10, seed -> {
            var network = new SimulatedMembers(seed);
            IntStream.range(0, 20).forEach(_ -> network.add());
            IntStream.range(0, 3).forEach(i -> network.node(i).start(NodeType.GENESIS_HIVE));
            network.run(300);
            assertAgree(network);
        });
    }

    @Test
    void a_card_changes_at_most_every_30_seconds() {
        var network = SimulatedMembers.settled(1, 5);
        Node node = network.node(0);
        node.published.clear();
        for (int second = 1; second <= 300; second++) {
            var measured = new NodeCard.Capacities(second, 0, 0, 0, 0, 0, 0, "ssd", 0);
            node.change(member -> member.capacities(measured));
            network.run(1);
        }
        network.run(30);
        assertThat(node.published).hasSize(11);
        for (int i = 1; i < node.published.size(); i++) {
            assertThat(node.published.get(i) - node.published.get(i - 1)).isGreaterThanOrEqualTo(30_000);
        }
        assertThat(cardAt(network.node(4), node).capacities().milliCpus()).isEqualTo(300);
    }

    @Test
    void an_operators_changes_arrive_within_a_second_and_cause_one_card_a_second() {
        var network = SimulatedMembers.settled(1, 5);
        Node node = network.node(0);
        node.published.clear();
        for (int i = 1; i <= 200; i++) {
            node.configure(node.member.profile().card().withInterests(List.of("subject" + i)));
            network.run(0.01);
        }
        network.run(1);
        assertThat(node.published).hasSize(3);
        assertThat(cardAt(network.node(4), node).interests()).containsExactly("subject200");
    }

    @Test
    void an_idle_network_sends_only_heartbeats() {
        var network = SimulatedMembers.settled(1, 20);
        network.running().forEach(node -> node.published.clear());
        network.requests = 0;
        network.bytes = 0;
        network.run(3_000);
        assertThat(network.running())
                .allSatisfy(node -> assertThat(node.published).isEmpty());
        assertThat(network.requests).isLessThanOrEqualTo(20 * 4 * 100);
        assertThat(network.bytes / network.requests).isLessThan(25);
    }

    @Test
    void a_node_whose_clock_went_back_outranks_its_old_card() {
        var network = SimulatedMembers.settled(1, 6);
        Node node = network.node(0);
        node.kill();
        node.dead = false;
        node.clockMillis -= 3_600_000;
        node.start(NodeType.BACKUP_VAULT);
        network.run(60);
        assertThat(cardAt(network.node(5), node).type()).isEqualTo(NodeType.BACKUP_VAULT);
        assertAgree(network);
    }

    @Test
    void traffic_strengthens_a_link_and_a_lower_cap_closes_the_others() {
        var network = SimulatedMembers.settled(1, 8);
        Node node = network.node(0);
        Node peer = network.node(node.member.neighbours().getFirst());
        int idle = node.tags.get(peer.id);
        long bytes = Math.round(0.9 * 30 * NodeType.GENESIS_HIVE.bandwidth());
        node.traffic.put(peer.id, new MeshNetwork.Traffic(bytes, bytes));
        peer.traffic.put(node.id, new MeshNetwork.Traffic(bytes, 0));
        network.run(30);
        assertThat(node.member.card().link(peer.id).orElseThrow().strength()).isEqualTo(ConnectionStrength.SYMBIOTIC);
        assertThat(peer.member.card().link(node.id).orElseThrow().strength()).isEqualTo(ConnectionStrength.STRONG);
        assertThat(node.tags.get(peer.id)).isGreaterThan(idle);

        node.configure(CardCodecTest.card(node.id, 1, List.of(), List.of()));
        network.run(600);
        assertThat(node.member.neighbours()).containsExactly(peer.id);
        assertThat(node.tags).containsEntry(peer.id, idle);
        assertAgree(network);
    }

    @Test
    void a_requested_link_is_added_to_the_chosen_ones() {
        var network = SimulatedMembers.settled(1, 30);
        Node node = network.node(0);
        List<PeerId> expected = new ArrayList<>(node.member.neighbours());
        PeerId other = network.running().stream()
                .map(one -> one.id)
                .filter(id -> !id.equals(node.id) && !expected.contains(id))
                .findFirst()
                .orElseThrow();
        assertThat(node.member.linkRequest(node.id)).isEmpty();
        assertThat(node.member.linkRequest(expected.getFirst())).isEmpty();
        assertThat(node.member.linkRequest(NumberedSigner.of(99).self())).isEmpty();
        node.call(other, node.member.linkRequest(other).orElseThrow());
        network.run(120);
        expected.add(other);
        assertThat(node.member.neighbours()).containsExactlyInAnyOrderElementsOf(expected);
        assertAgree(network);
    }

    @Test
    void a_card_that_claims_links_to_all_adds_none_to_any_map() {
        var network = SimulatedMembers.settled(1, 20);
        Node faulty = network.node(0);
        Node viewer = network.node(faulty.member.neighbours().getFirst());
        List<PeerId> real = viewer.member.graph().neighbours(faulty.id);
        List<NodeCard.Link> claimed = network.running().stream()
                .skip(1)
                .map(one -> NodeCard.Link.idle(one.id, Duration.ZERO, 1))
                .toList();
        faulty.push(viewer.id, List.of(sign(faulty, 1, faulty.member.card().withLinks(claimed))));
        network.run(0.003);
        // Its next sync would show it the card, which it would then replace.
        network.reachable = (from, to) -> !from.equals(faulty) && !to.equals(faulty);
        network.run(1);
        for (Node node : network.running().subList(1, 20)) {
            assertThat(cardAt(node, faulty).links()).hasSize(19);
            assertThat(node.member.graph().neighbours(faulty.id)).isEqualTo(real);
            assertThat(node.member.graph().map().unconfirmed()).isEqualTo(19 - real.size());
        }
    }

    @Test
    void a_flood_of_cards_is_cut_off_and_an_old_card_is_ignored() {
        var network = SimulatedMembers.settled(1, 2);
        Node faulty = network.node(0);
        MeshMember receiver = network.node(1).member;
        long before = receiver.version(faulty.id);
        for (int i = 1; i <= 100; i++) {
            receiver.respond(
                    faulty.id,
                    CardExchange.of(Kind.PUSH, List.of(sign(faulty, i, faulty.member.card()))),
                    network.now());
        }
        assertThat(receiver.version(faulty.id)).isEqualTo(before + 30);
        receiver.respond(
                faulty.id,
                CardExchange.of(Kind.PUSH, List.of(sign(faulty, 1, faulty.member.card()))),
                network.now() + 60_000);
        assertThat(receiver.version(faulty.id)).isEqualTo(before + 30);
    }

    private static SignedCard sign(Node node, int ahead, NodeCard card) {
        return new CardCodec(NumberedSigner.of(node.number))
                .sign(node.member.version(node.id) + ahead, Optional.of(card));
    }
}
