package network.mycelium.mycorrhiza.core.packet;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.mesh.DeliveryReport;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.Packet;
import network.mycelium.mycorrhiza.mesh.PacketPriority;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PacketRoutingTest {
    private static final Information NOTE = Information.of("note", "{\"a\": 1}").withAcknowledged(true);
    private static final Destination GPU = new Destination.Gradient(Destination.Quantity.GPUS, 1);

    @Test
    void a_lone_node_delivers_to_itself_and_finds_nobody_else() {
        var mesh = SimulatedMesh.chain(1);
        assertThat(mesh.deliver(0, NOTE.to(mesh.members(0))).complete()).isTrue();
        assertThat(mesh.deliver(0, NOTE).unreached()).isEmpty();
        assertThat(mesh.deliver(0, NOTE.to(GPU)).complete()).isFalse();
        assertThat(mesh.deliver(0, NOTE.to(new Destination.Interest("vision"))).complete())
                .isFalse();
        assertThat(mesh.node(0).arrivals).hasSize(2);
        assertThat(mesh.frames).isZero();
    }

    @Test
    void two_nodes_with_clocks_an_hour_apart_reach_each_other_in_every_mode() {
        var mesh = SimulatedMesh.chain(2);
        mesh.node(1).clockOffset = Duration.ofHours(1).toMillis();
        for (int from = 0; from < 2; from++) {
            var other = mesh.node(1 - from);
            other.gpus(1);
            other.follow("vision");
            for (Destination to :
                    List.of(Destination.ALL, mesh.members(1 - from), new Destination.Interest("vision"), GPU)) {
                DeliveryReport report = mesh.deliver(from, NOTE.to(to).withLifetime(Duration.ofSeconds(1)));
                assertThat(report.delivered()).as("%s", to).containsExactly(other.id);
            }
        }
    }

    @Test
    void relays_carry_a_packet_that_cannot_go_directly_and_do_not_process_it() {
        var mesh = SimulatedMesh.chain(4);
        mesh.dials = false;
        Information sent = NOTE.to(mesh.members(3)).withRule("reason", "test");
        assertThat(mesh.deliver(0, sent).complete()).isTrue();
        assertThat(mesh.receivers()).containsExactly(3);
        Packet packet = mesh.node(3).arrivals.getFirst().packet();
        assertThat(packet.information()).isEqualTo(sent);
        assertThat(packet.path()).containsExactly(mesh.node(0).id, mesh.node(1).id, mesh.node(2).id);
        assertThat(mesh.deliver(0, sent.withHopLimit(2)).unreached()).containsExactly(mesh.node(3).id);
    }

    @Test
    void a_dead_member_is_listed_after_three_retries() {
        var mesh = SimulatedMesh.chain(3);
        mesh.node(2).alive = false;
        DeliveryReport report = mesh.deliver(0, NOTE.to(mesh.members(1, 2)));
        assertThat(report)
                .isEqualTo(
                        new DeliveryReport(report.id(), List.of(mesh.node(1).id), List.of(mesh.node(2).id), 3, true));
    }

    @Test
    void a_frame_expires_between_relays_that_fail_slowly() {
        var mesh = SimulatedMesh.chain(4);
        mesh.link(0, 3);
        mesh.nodes.subList(1, 4).forEach(node -> node.alive = false);
        mesh.failureMicros = 15_000_000;
        mesh.node(0)
                .router
                .send(NOTE.to(mesh.members(2)).withAcknowledged(false).withLifetime(Duration.ofMinutes(1)));
        mesh.simulation.run(Duration.ofHours(1));
        assertThat(mesh.frames).isEqualTo(4);
    }

    @Test
    void a_lost_acknowledgement_causes_a_retry_and_no_second_delivery() {
        var mesh = SimulatedMesh.chain(2);
        mesh.loses = (from, _) -> from.id.equals(mesh.node(1).id) && mesh.simulation.nowMillis() < 2_000;
        DeliveryReport report = mesh.deliver(0, NOTE.to(mesh.members(1)));
        assertThat(report.complete()).isTrue();
        assertThat(report.retries()).isEqualTo(2);
        assertThat(mesh.node(1).arrivals).hasSize(1);
    }

    @Test
    void a_retry_takes_a_relay_around_a_link_that_loses_silently() {
        var mesh = SimulatedMesh.chain(3);
        mesh.loses = (from, to) -> from.id.equals(mesh.node(0).id) && to.id.equals(mesh.node(2).id);
        assertThat(mesh.deliver(0, NOTE).delivered()).hasSize(2);
        assertThat(mesh.node(2).arrivals.getFirst().packet().path()).hasSize(2);
    }

    @Test
    void a_full_inbox_does_not_acknowledge_until_it_takes_a_retry() {
        var mesh = SimulatedMesh.chain(2);
        mesh.node(1).full = true;
        mesh.simulation.after(500_000, () -> mesh.node(1).full = false);
        assertThat(mesh.deliver(0, NOTE.to(mesh.members(1))).retries()).isEqualTo(1);
        assertThat(mesh.node(1).arrivals).hasSize(1);
    }

    @Test
    void only_interested_members_get_any_traffic() {
        var mesh = SimulatedMesh.grown(1, 30, 2);
        List.of(4, 17, 29).forEach(i -> mesh.node(i).follow("vision"));
        assertThat(mesh.deliver(0, NOTE.to(new Destination.Interest("vision"))).delivered())
                .hasSize(3);
        assertThat(mesh.receivers()).containsExactly(4, 17, 29);
        assertThat(mesh.frames).isEqualTo(6);
    }

    @Test
    void a_flood_reaches_exactly_the_members_within_its_hop_limit_once_and_without_a_loop() {
        Seeds.each(8, seed -> {
            var mesh = SimulatedMesh.grown(seed, 40, 2);
            int limit = 1 + (int) (seed % 4);
            mesh.deliver(39, NOTE.withAcknowledged(false).withHopLimit(limit));
            MeshGraph graph = mesh.node(0).graph();
            int[] hops = graph.hops(graph.number(mesh.node(39).id));
            for (var node : mesh.nodes) {
                assertThat(node.arrivals).hasSize(hops[graph.number(node.id)] <= limit ? 1 : 0);
                assertThat(node.router.counts().received()).doesNotContainKey(Reception.INVALID_PATH);
            }
            assertThat(mesh.frames).isLessThanOrEqualTo(2L * graph.map().links().size());
        });
    }

    @Test
    void a_gradient_climbs_to_the_best_discounted_value_and_passes_a_member_whose_card_is_stale() {
        var mesh = SimulatedMesh.chain(7);
        mesh.node(0).gpus(1);
        mesh.node(5).gpus(8);
        mesh.node(6).gpus(1);
        assertThat(mesh.deliver(2, NOTE.to(GPU)).delivered()).containsExactly(mesh.node(5).id);
        mesh.node(5).truthful = false;
        assertThat(mesh.deliver(2, NOTE.to(GPU)).delivered()).containsExactly(mesh.node(6).id);
    }

    @Test
    void a_gradient_floods_two_hops_at_a_dead_end() {
        var mesh = SimulatedMesh.chain(5);
        mesh.deliver(0, NOTE.to(GPU).withAcknowledged(false));
        assertThat(mesh.frames).isEqualTo(2);
        assertThat(mesh.node(2).router.counts().received()).containsEntry(Reception.ACCEPTED, 1L);
        assertThat(mesh.receivers()).isEmpty();
    }

    @Test
    @Tag("slow")
    void gradients_find_a_member_on_a_stale_map_with_a_fraction_of_the_frames_of_a_flood() {
        PacketBench.Searches searches = PacketBench.search(Seeds.first(), 400, 60);
        assertThat(searches.found()).isGreaterThanOrEqualTo(0.9);
        assertThat(searches.frames()).isLessThan(0.25 * searches.floodFrames());
    }

    @Test
    @Tag("slow")
    void an_urgent_packet_waits_for_one_frame_at_most_on_a_loaded_link() {
        assertThat(Arrays.stream(PacketBench.latencies(PacketPriority.URGENT, 4))
                        .max()
                        .orElseThrow())
                .isLessThan(20);
    }

    @Test
    void a_full_link_drops_bulk_packets_and_sends_an_urgent_one_next() {
        var mesh = SimulatedMesh.chain(2);
        Information large =
                Information.of("bulk", Map.of("data", "x".repeat(16_000))).to(mesh.members(1));
        PacketRouter router = mesh.node(0).router;
        for (int i = 0; i < 150; i++) {
            router.send(large.withPriority(PacketPriority.BULK));
        }
        String urgent = router.send(large.withPriority(PacketPriority.URGENT)).id();
        assertThat(router.counts().queuedBytes()).isLessThanOrEqualTo(LinkQueues.MAX_LINK_BYTES);
        mesh.simulation.run(Duration.ofSeconds(1));
        assertThat(mesh.node(1).arrivals.get(1).packet().id()).isEqualTo(urgent);
        assertThat(router.counts().dropped()).isPositive();
        assertThat(router.counts().sentBytes())
                .isBetween(SimulatedMesh.BANDWIDTH * 9 / 10, SimulatedMesh.BANDWIDTH * 11 / 10);
    }
}
