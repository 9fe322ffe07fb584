package network.mycelium.ipfs.replication;

import static network.mycelium.ipfs.replication.SimulatedPins.root;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.ipfs.replication.SimulatedPins.Node;
import network.mycelium.testing.DurabilityTable;
import network.mycelium.testing.DurabilityTable.Departure;
import network.mycelium.testing.DurabilityTable.Outcome;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class PinDurabilityTest {
    @TestFactory
    Stream<DynamicTest> confirmed_pins_survive_each_departure_of_the_node_that_added_them() {
        return DurabilityTable.row("pin", 3, Pins::new);
    }

    /// A write is `ipfs add --confirm` on the owner, or on the operator's node while the owner is down.
    private static final class Pins implements DurabilityTable.Cluster {
        private final SimulatedPins network;
        private final Node owner;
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
                case RELOAD -> network.nodes.forEach(Node::restart);
            }
        }

        @Override
        public void recover(Departure departure) {
            owner.side = 0;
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
