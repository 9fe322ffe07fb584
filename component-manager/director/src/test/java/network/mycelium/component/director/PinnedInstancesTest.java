package network.mycelium.component.director;

import static network.mycelium.component.director.StatefulNetwork.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.director.StatefulNetwork.Node;
import network.mycelium.component.director.StatefulWorkload.Kind;
import network.mycelium.component.director.state.Homes;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the network knows of where data is, and what operators can do with that.
class PinnedInstancesTest {
    private StatefulNetwork network = new StatefulNetwork(Kind.LOCAL_VOLUME, Seeds.first(), 3);

    private Node deployed() {
        network.deploy(1);
        network.seconds(10);
        Node owner = network.serving().getFirst();
        owner.workload.write("kept");
        return owner;
    }

    private Node other(Node node) {
        return network.nodes.get((node.number + 1) % network.nodes.size());
    }

    @Test
    void a_move_is_known_after_a_restart_of_all_and_on_a_new_node() {
        network = new StatefulNetwork(Kind.VM_DISK, Seeds.first(), 3);
        Node first = deployed();
        first.maintained = true;
        network.seconds(20);
        assertThat(first.undrained).contains(List.of());
        first.maintained = false;
        Node second = network.serving().getFirst();
        assertThat(second).isNotEqualTo(first);

        network.nodes.forEach(Node::kill);
        network.nodes.stream().filter(node -> !node.equals(second)).forEach(Node::boot);
        Node fresh = network.join();
        network.seconds(20);
        assertThat(network.serving()).isEmpty();
        assertThat(fresh.shortfall())
                .containsExactly("waits for node%d, which has its data and is unreachable".formatted(second.number));
        second.revoked = true;
        network.seconds(5);
        assertThat(fresh.shortfall())
                .containsExactly(
                        "waits for node%d, which has its data and is no longer a member".formatted(second.number));
    }

    @Test
    void a_drain_names_what_stays_and_waits_for_the_rest() {
        Node owner = deployed();
        network.direct(StatefulNetwork.instance("web", 3, 1, 100, Map.of(), Once.NO));
        network.seconds(10);
        owner.maintained = true;
        network.seconds(1);
        var stays = new Remaining(KEY, true, "stays, because its data is on this node");
        assertThat(owner.undrained)
                .contains(List.of(stays, new Remaining("containers/web", false, "is stopping here")));
        network.seconds(10);
        assertThat(owner.undrained).contains(List.of(stays));
        assertThat(network.serving()).containsExactly(owner);
    }

    @Test
    void a_drain_names_a_replica_that_waits_on_the_node_with_its_data() {
        Node owner = deployed();
        network.direct(StatefulNetwork.instance("large", 1, 9, 900, Map.of("node", "n" + owner.number), Once.NO));
        network.seconds(30);
        assertThat(network.serving()).isEmpty();
        owner.maintained = true;
        network.seconds(1);

        assertThat(owner.undrained.orElseThrow())
                .contains(new Remaining(KEY, true, "stays, because its data is on this node"));
    }

    @Test
    void an_operator_starts_it_empty_and_can_go_back_to_the_old_copy() {
        Node owner = deployed();
        Node next = other(owner);
        owner.kill();
        network.direct(Homes.choose(network.directive(), next.ledger.view(), 0, next.peer, true));
        network.seconds(10);
        assertThat(next.workload.data).isEmpty();
        owner.boot();
        for (int second = 0; second < 15; second++) {
            network.seconds(1);
            assertThat(network.serving()).containsExactly(next);
        }
        network.direct(Homes.choose(network.directive(), next.ledger.view(), 0, owner.peer, false));
        network.seconds(10);
        assertThat(network.serving()).containsExactly(owner);
        assertThat(owner.workload.data).containsExactly("kept");
    }

    @Test
    void replicas_return_to_their_data_after_scaling_and_after_a_new_deployment() {
        network.deploy(2);
        network.seconds(10);
        List<Node> owners = network.serving();
        assertThat(owners).hasSize(2);
        IntStream.range(0, 3).forEach(more -> network.join());
        for (int count : new int[] {1, 0, 2}) {
            network.deploy(count);
            network.seconds(10);
            assertThat(network.serving()).hasSize(count).isSubsetOf(owners);
        }
        network.withdraw(KEY);
        network.seconds(10);
        owners.forEach(owner -> network.direct(StatefulNetwork.instance(
                "load" + owner.number, 1, 1, 700, Map.of("node", "n" + owner.number), Once.NO)));
        network.deploy(2);
        network.seconds(10);
        assertThat(network.serving()).isEqualTo(owners);
    }

    @Test
    void a_directive_of_an_older_version_is_pinned_to_the_newest_copy() {
        Node stale = network.nodes.get(0);
        Node current = network.nodes.get(2);
        stale.workload.inherit(Set.of("old"), 1_000);
        current.workload.inherit(Set.of("old", "new"), 5_000);
        network.seconds(5);
        network.direct(StatefulNetwork.instance("db", 1, 1, 200, Map.of(), Once.NO));
        network.seconds(10);
        assertThat(network.serving()).containsExactly(current);
        current.kill();
        network.seconds(30);
        assertThat(network.serving()).isEmpty();
        assertThat(stale.shortfall()).containsExactly("waits for node2, which has its data and is unreachable");
    }

    @Test
    void without_a_record_nothing_starts_empty_while_a_node_is_unreachable() {
        network.nodes.get(2).kill();
        network.seconds(10);
        network.direct(StatefulNetwork.instance("db", 1, 1, 200, Map.of(), Once.NO));
        network.seconds(10);
        // Signed again by this version, which cannot know where it ran either.
        network.deploy(1);
        network.seconds(10);
        assertThat(network.serving()).isEmpty();
        assertThat(network.nodes).anyMatch(node -> node.workload.problem.endsWith("unreachable node: node2"));
    }

    @Test
    void without_a_record_nothing_starts_empty_while_the_node_with_the_data_boots() {
        Node holder = network.nodes.get(2);
        holder.kill();
        holder.workload.inherit(Set.of("kept"), 1_000);
        network.seconds(10);
        network.direct(StatefulNetwork.instance("db", 1, 1, 200, Map.of(), Once.NO));
        network.seconds(10);
        holder.booting = true;
        holder.boot();
        network.seconds(20);
        assertThat(network.serving()).isEmpty();
        assertThat(network.nodes).anyMatch(node -> node.workload.problem.endsWith("listed its data yet: node2"));
        holder.booting = false;
        network.seconds(20);
        assertThat(network.serving()).containsExactly(holder);
        assertThat(holder.workload.data).containsExactly("kept");
    }

    @Test
    void a_node_that_lists_its_data_slowly_keeps_its_claim() {
        // The holder with the data still scans, or only another holder of the component is registered.
        for (Set<String> awaited : List.of(Set.<String>of(), Set.of("containers"))) {
            network = new StatefulNetwork(Kind.LOCAL_VOLUME, Seeds.first(), 3);
            Node holder = network.nodes.get(2);
            holder.kill();
            holder.workload.inherit(Set.of("kept"), 1_000);
            holder.workload.scanning = true;
            holder.awaited = awaited;
            // So that the replica is placed on a node without data.
            holder.maintained = true;
            network.seconds(10);
            holder.boot();
            network.direct(StatefulNetwork.instance("db", 1, 1, 200, Map.of(), Once.NO));
            network.seconds(60);
            assertThat(network.serving()).isEmpty();
            assertThat(network.nodes).anyMatch(node -> node.workload.problem.endsWith("listed its data yet: node2"));

            holder.workload.scanning = false;
            holder.awaited = Set.of();
            holder.maintained = false;
            network.seconds(20);
            assertThat(network.serving()).containsExactly(holder);
            assertThat(holder.workload.data).containsExactly("kept");
        }
    }

    @Test
    void nobody_waits_for_a_listing_from_a_node_of_format_2() {
        Node old = network.nodes.get(2);
        old.old = true;
        old.maintained = true;
        network.seconds(5);
        network.direct(StatefulNetwork.instance("db", 1, 1, 200, Map.of(), Once.NO));
        network.seconds(15);
        assertThat(network.serving()).hasSize(1).doesNotContain(old);
    }

    @Test
    void a_replica_that_never_started_leaves_a_node_in_maintenance() {
        network.deploy(1);
        Node home = network.node(network.directive().state().homes().getFirst().peer());
        home.maintained = true;
        network.seconds(15);
        assertThat(network.serving()).hasSize(1);
        assertThat(network.nodes).filteredOn(node -> node.workload.data != null).isEqualTo(network.serving());
    }

    @Test
    @Tag("slow")
    void there_is_one_writer_whatever_happens_to_nodes_and_cables() {
        Seeds.each(5, seed -> {
            network = new StatefulNetwork(Kind.VM_DISK, seed, 5);
            deployed();
            Set<String> acknowledged = new HashSet<>(Set.of("kept"));
            for (int second = 0; second < 200; second++) {
                disturb(network.nodes.get(network.random.nextInt(5)));
                network.seconds(1);
                assertThat(network.serving()).hasSizeLessThan(2);
                for (Node node : network.serving()) {
                    assertThat(node.workload.data).containsAll(acknowledged);
                    node.workload.write("at " + second);
                    acknowledged.add("at " + second);
                }
            }
        });
    }

    private void disturb(Node node) {
        switch (network.random.nextInt(12)) {
            case 0 -> node.kill();
            case 1 -> node.side = 1;
            case 2, 3 -> node.side = 0;
            case 4, 5 -> node.maintained = !node.maintained;
            default -> {
                if (!node.alive) {
                    node.boot();
                }
            }
        }
    }
}
