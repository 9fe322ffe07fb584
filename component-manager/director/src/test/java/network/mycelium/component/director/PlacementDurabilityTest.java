package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.State;
import network.mycelium.component.director.StatefulNetwork.Node;
import network.mycelium.component.director.StatefulWorkload.Kind;
import network.mycelium.component.director.state.Inventory;
import network.mycelium.testing.DurabilityTable;
import network.mycelium.testing.DurabilityTable.Departure;
import network.mycelium.testing.DurabilityTable.Outcome;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The rows of the durability table whose state the director places.
@Tag("slow")
class PlacementDurabilityTest {
    private static final int SEEDS = 3;

    @TestFactory
    Stream<DynamicTest> local_volume() {
        return DurabilityTable.row("local volume", SEEDS, seed -> new Deployed(Kind.LOCAL_VOLUME, seed));
    }

    @TestFactory
    Stream<DynamicTest> host_path() {
        return DurabilityTable.row("host path", SEEDS, seed -> new Deployed(Kind.HOST_PATH, seed));
    }

    @TestFactory
    Stream<DynamicTest> host_path_of_an_earlier_release() {
        return DurabilityTable.row(
                "undeclared host path", SEEDS, seed -> new Deployed(Kind.UNDECLARED_HOST_PATH, seed));
    }

    @TestFactory
    Stream<DynamicTest> network_volume() {
        return DurabilityTable.row("network volume", SEEDS, seed -> new Deployed(Kind.NETWORK_VOLUME, seed));
    }

    @TestFactory
    Stream<DynamicTest> vm_disk() {
        return DurabilityTable.row("VM disk", SEEDS, seed -> new Deployed(Kind.VM_DISK, seed));
    }

    @TestFactory
    Stream<DynamicTest> replicated_vm() {
        return DurabilityTable.row("replicated VM", SEEDS, seed -> new Deployed(Kind.REPLICATED_VM, seed));
    }

    /// The client reaches both sides of a partition.
    private static final class Deployed implements DurabilityTable.Cluster {
        private final Kind kind;
        private final StatefulNetwork network;
        private final Map<String, Long> written = new HashMap<>();
        private final Set<String> unsaved = new HashSet<>();
        private Node left;
        private boolean mustWait;
        private Runnable restore;
        private long snapshotMillis;
        private Inventory cloned;

        Deployed(Kind kind, long seed) {
            this.kind = kind;
            this.network = new StatefulNetwork(kind, seed, 4);
            network.deploy(kind.places);
        }

        @Override
        public boolean write(String value) {
            written.put(value, network.now);
            return network.serving().stream().anyMatch(node -> node.workload.write(value));
        }

        @Override
        public void advance(int seconds) {
            for (int i = 0; i < seconds; i++) {
                network.seconds(1);
                assertThat(network.serving()).as("writers").hasSizeLessThan(2);
            }
        }

        @Override
        public void snapshot() {
            restore = network.serving().getFirst().snapshot();
            snapshotMillis = network.now;
            Node node = network.serving().getFirst();
            Inventory own = node.ledger.inventories().stream()
                    .filter(one -> one.peer().equals(node.peer))
                    .findFirst()
                    .orElseThrow();
            cloned = new Inventory(own.peer(), own.name(), own.version() + 1_000, own.bindings(), own.copies());
        }

        /// The manual states that data with a single copy goes back with its disk.
        private void rollBack() {
            left.kill();
            advance(30);
            restore.run();
            left.boot();
            written.forEach((value, at) -> {
                if (kind != Kind.NETWORK_VOLUME && kind != Kind.REPLICATED_VM && at >= snapshotMillis) {
                    unsaved.add(value);
                }
            });
        }

        /// A clone reaches the others only through its inventory, which is old and has a higher version.
        private void startClone() {
            for (Node node : network.nodes) {
                if (!node.equals(left)) {
                    assertDoesNotThrow(() -> node.ledger.merge(cloned));
                }
            }
        }

        @Override
        public void leave(Departure departure) {
            left = network.serving().getFirst();
            Map<String, String> there = Map.of("node", "n" + left.number);
            switch (departure) {
                case REBALANCE -> network.direct(StatefulNetwork.instance("large", 1, 1, 750, there, Once.NO));
                case PREEMPTION -> network.direct(StatefulNetwork.instance("large", 1, 9, 900, there, Once.NO));
                case MAINTENANCE -> left.maintained = true;
                case STOP, RELOAD -> {
                    left.workload.stop();
                    left.kill();
                }
                case DEATH, REVOKE -> left.kill();
                case PARTITION -> left.side = 1;
                case ROLLBACK, CLONE -> {}
            }
            left.revoked = departure == Departure.REVOKE;
            mustWait = (kind.state == State.Kind.PER_REPLICA || kind.isPath())
                    && Set.of(Departure.PREEMPTION, Departure.STOP, Departure.DEATH, Departure.REVOKE)
                            .contains(departure);
            if (departure == Departure.RELOAD) {
                left.boot();
            }
            if (kind == Kind.NETWORK_VOLUME
                    && Set.of(Departure.DEATH, Departure.REVOKE, Departure.PARTITION, Departure.ROLLBACK)
                            .contains(departure)) {
                written.forEach((value, at) -> {
                    if (network.now - at <= StatefulWorkload.SAVE_MILLIS) {
                        unsaved.add(value);
                    }
                });
            }
            if (departure == Departure.ROLLBACK) {
                rollBack();
            } else if (departure == Departure.CLONE) {
                startClone();
            }
            advance(1);
        }

        @Override
        public void recover(Departure departure) {
            if (departure == Departure.MAINTENANCE) {
                assertThat(left.workload.serving)
                        .as("stays on the drained node")
                        .isEqualTo(kind == Kind.LOCAL_VOLUME || kind.isPath());
            }
            network.withdraw("containers/large");
            mustWait = false;
            left.maintained = false;
            left.revoked = false;
            left.side = 0;
            if (!left.alive) {
                left.boot();
            }
        }

        @Override
        public Outcome read() {
            advance(30);
            assertThat(network.serving()).as("writers, as the manual states").hasSize(mustWait ? 0 : 1);
            if (mustWait) {
                assertThat(network.witness().shortfall()).anyMatch(why -> why.contains("waits for node" + left.number));
            }
            return network.serving().isEmpty()
                    ? new DurabilityTable.Waiting(
                            String.join("; ", network.witness().shortfall()))
                    : new DurabilityTable.Served(Set.copyOf(network.serving().getFirst().workload.data));
        }

        @Override
        public boolean mayLose(String value) {
            return unsaved.contains(value);
        }
    }
}
