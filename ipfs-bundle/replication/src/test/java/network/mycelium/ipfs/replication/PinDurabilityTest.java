package network.mycelium.ipfs.replication;

import static network.mycelium.ipfs.replication.SimulatedPins.root;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.ipfs.replication.SimulatedPins.Node;
import network.mycelium.ipfs.replication.list.Page;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testing.DurabilityTable;
import network.mycelium.testing.DurabilityTable.Departure;
import network.mycelium.testing.DurabilityTable.Outcome;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class PinDurabilityTest {
    @TestFactory
    Stream<DynamicTest> confirmed_pins_survive_each_departure_of_the_node_that_added_them() {
        return DurabilityTable.row("pin", 3, Pins::new);
    }

    @Test
    void a_restored_node_that_starts_alone_does_not_replace_its_later_pages() {
        Seeds.each(5, seed -> {
            var network = new SimulatedPins(seed, 4);
            Node owner = network.nodes.getLast();
            Cid old = root("old");
            Cid later = IntStream.range(0, 10_000)
                    .mapToObj(number -> root("later " + number))
                    .filter(root -> Page.numberOf(root) == Page.numberOf(old))
                    .findFirst()
                    .orElseThrow();
            owner.pin(old);
            network.settle();
            Node restored = owner.copy();
            owner.pin(later);
            network.settle();

            network.nodes.set(3, restored);
            restored.side = 1;
            for (int round = 0; round < 10; round++) {
                restored.demand = round % 2;
                network.run(1);
            }
            restored.side = 0;
            network.settle();
            assertThat(network.holders(later)).isGreaterThan(1);
        });
    }

    /// A write is `ipfs add --confirm` on the owner, or on the operator's node while the owner is down.
    private static final class Pins implements DurabilityTable.Cluster {
        private final SimulatedPins network;
        private Node owner;
        private Node snapshot;
        private final Set<String> written = new LinkedHashSet<>();

        Pins(long seed) {
            network = new SimulatedPins(seed, 4);
            owner = network.nodes.getLast();
        }

        @Override
        public boolean write(String value) {
            Node node = owner.up ? owner : network.operator();
            written.add(value);
            node.pin(root(value));
            for (int tick = 0; tick < 10; tick++) {
                network.run(1);
                if (node.status(root(value)).orElseThrow().state() == PinStatus.State.OK) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public void advance(int seconds) {
            network.run(seconds / 5);
        }

        @Override
        public void snapshot() {
            snapshot = owner.copy();
        }

        /// Pins are no workload, so they are neither rebalanced nor preempted. What can happen to them then is that
        /// nodes join, or that the component gives way on the owner.
        @Override
        public void leave(Departure departure) {
            switch (departure) {
                case REBALANCE -> network.join();
                case PREEMPTION, MAINTENANCE, STOP, DEATH -> owner.up = false;
                case PARTITION -> owner.side = 1;
                case REVOKE -> {
                    owner.up = false;
                    owner.wipe();
                    network.revoked.add(owner.id);
                }
                case ROLLBACK -> {
                    network.nodes.set(network.nodes.indexOf(owner), snapshot);
                    owner = snapshot;
                    network.nodes.forEach(Node::restart);
                }
                case CLONE -> network.nodes.add(snapshot);
                case RELOAD -> network.nodes.forEach(Node::restart);
            }
        }

        @Override
        public void recover(Departure departure) {
            owner.side = 0;
            if (departure == Departure.CLONE) {
                network.nodes.remove(snapshot);
            }
            network.nodes.stream().filter(node -> !network.hasDeparted(node.id)).forEach(Node::restart);
        }

        /// Only what is pinned counts: a garbage collection removes the rest.
        @Override
        public Outcome read() {
            network.run(20);
            return new DurabilityTable.Served(written.stream()
                    .filter(value -> network.operator().reachable().stream().anyMatch(node -> node.stores(root(value))))
                    .collect(Collectors.toSet()));
        }
    }
}
