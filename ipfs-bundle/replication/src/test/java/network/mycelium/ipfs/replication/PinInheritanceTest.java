package network.mycelium.ipfs.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import network.mycelium.ipfs.replication.PinStatus.State;
import network.mycelium.ipfs.replication.SimulatedPins.Node;
import network.mycelium.ipfs.replication.list.Page;
import network.mycelium.ipfs.replication.list.Wanted;
import network.mycelium.ipfs.replication.list.Wanted.Origin;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class PinInheritanceTest {
    private static final Cid FILE = SimulatedPins.root("file");

    /// Five nodes, of which the last has pinned the file.
    private static void each(BiConsumer<SimulatedPins, Node> test) {
        Seeds.each(10, seed -> {
            var network = new SimulatedPins(seed, 5);
            Node owner = network.nodes.getLast();
            owner.pin(FILE);
            network.settle();
            assertThat(network.holders(FILE)).isGreaterThanOrEqualTo(3);
            test.accept(network, owner);
        });
    }

    private static void revoke(SimulatedPins network, Node node) {
        node.up = false;
        network.revoked.add(node.id);
        network.settle();
    }

    private static List<Node> holders(SimulatedPins network) {
        return network.nodes.stream()
                .filter(node -> node.up && node.stores(FILE))
                .toList();
    }

    private static void unpinAll(SimulatedPins network) {
        network.operator().ledger.unpinAll(FILE);
        network.operator().publish();
        network.settle();
    }

    @Test
    void a_pin_outlives_every_node_that_ever_stored_it() {
        each((network, owner) -> {
            for (Node node : List.copyOf(network.nodes).reversed()) {
                network.join();
                revoke(network, node);
                network.nodes.stream().filter(other -> other.up).forEach(Node::restart);
                network.settle();
                assertThat(network.holders(FILE)).isGreaterThanOrEqualTo(3);
            }
            assertThat(network.nodes.getLast().status(FILE).orElseThrow().owners())
                    .containsExactly(owner.id);
        });
    }

    @Test
    void a_pin_is_reported_and_inherited_when_all_its_holders_were_down_at_the_revocation() {
        each((network, owner) -> {
            Node witness = network.join();
            network.settle();
            List<Node> holders = holders(network);
            holders.forEach(node -> node.up = false);
            revoke(network, owner);
            assertThat(witness.status(FILE).orElseThrow().state()).isEqualTo(State.UNAVAILABLE);
            holders.stream().filter(node -> node != owner).forEach(Node::restart);
            network.settle();
            assertThat(witness.status(FILE).orElseThrow().state()).isEqualTo(State.OK);
        });
    }

    @Test
    void an_operator_unpins_for_a_dead_owner_who_can_pin_again() {
        each((network, owner) -> {
            owner.up = false;
            network.settle();
            assertThatThrownBy(() -> network.nodes.get(1).ledger.unpinAll(FILE))
                    .hasMessageContaining("Only an operator");
            unpinAll(network);
            assertThat(network.holders(FILE)).isZero();

            owner.restart();
            network.settle();
            assertThat(holders(network)).as("its local pin stays").containsExactly(owner);
            owner.pin(FILE);
            network.settle();
            assertThat(network.holders(FILE)).isGreaterThanOrEqualTo(3);
        });
    }

    @Test
    void a_holder_that_was_away_does_not_bring_back_a_removed_pin_and_the_tombstone_goes() {
        each((network, owner) -> {
            Node away = holders(network).stream()
                    .filter(node -> node != owner && node != network.operator())
                    .findFirst()
                    .orElseThrow();
            away.up = false;
            revoke(network, owner);
            unpinAll(network);
            away.restart();
            network.settle();
            assertThat(network.holders(FILE)).isZero();
            assertThat(network.operator().pages.page(network.operator().id, Page.SPACE))
                    .hasValueSatisfying(page -> assertThat(page.unpins()).isEmpty());
        });
    }

    @Test
    void the_owner_unpins_under_its_new_key() {
        each((network, owner) -> {
            owner.rotateKey();
            network.settle();
            assertThat(network.holders(FILE)).isGreaterThanOrEqualTo(3);
            owner.unpin(FILE);
            network.settle();
            assertThat(network.holders(FILE)).isZero();
        });
    }

    @Test
    void an_expired_owner_gets_its_pin_back() {
        each((network, owner) -> {
            network.expired.add(owner.id);
            network.settle();
            assertThat(network.holders(FILE)).isGreaterThanOrEqualTo(3);
            network.expired.clear();
            network.settle();
            assertThat(network.operator().pages.root(FILE).wanted()).containsOnlyKeys(owner.id);
        });
    }

    @Test
    void dropping_a_hostile_member_drops_its_pins_under_any_name_and_no_others() {
        each((network, owner) -> {
            Node hostile = network.nodes.get(1);
            Cid junk = SimulatedPins.root("junk");
            Cid disguised = SimulatedPins.root("disguised");
            hostile.pin(junk);
            hostile.pin(FILE);
            revoke(network, owner);
            hostile.replicas.put(disguised, hostile.id);
            hostile.own.want(disguised, new Wanted(StorageClass.STANDARD, 1, 0, List.of(new Origin(owner.id, 1))));
            network.settle();
            assertThatThrownBy(() -> network.operator().ledger.unpinRevoked(List.of(hostile.id)))
                    .hasMessageContaining("not revoked");
            revoke(network, hostile);
            assertThat(network.holders(disguised)).isPositive();

            network.operator().ledger.unpinRevoked(List.of(hostile.id));
            network.settle();
            assertThat(network.holders(junk) + network.holders(disguised)).isZero();
            assertThat(network.holders(FILE)).isEqualTo(3);
        });
    }

    @Test
    void the_tombstone_of_a_member_that_is_no_operator_has_no_effect() {
        each((network, owner) -> {
            Node former = network.operator();
            former.ledger.unpinAll(FILE);
            network.nodes.add(network.nodes.removeFirst());
            former.publish();
            network.settle();
            assertThat(network.holders(FILE)).isGreaterThanOrEqualTo(3);
        });
    }

    @Test
    void two_nodes_are_limited_and_degraded_while_one_is_down() {
        var network = new SimulatedPins(Seeds.first(), 2);
        network.operator().pin(FILE);
        network.settle();
        assertThat(network.operator().status(FILE).map(pin -> pin.state() + " " + pin.reason()))
                .isEqualTo(Optional.of("LIMITED 2 of 3 replicas: too few nodes store replicas (2)"));
        network.nodes.getLast().up = false;
        assertThat(network.operator().status(FILE).orElseThrow().state()).isEqualTo(State.DEGRADED);
    }
}
