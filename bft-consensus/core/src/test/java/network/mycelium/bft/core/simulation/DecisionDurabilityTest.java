package network.mycelium.bft.core.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.simplex.SimplexConfig;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.testing.DurabilityTable;
import network.mycelium.testing.DurabilityTable.Departure;
import network.mycelium.testing.DurabilityTable.Outcome;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// The row "decision". The [Invariants] fail at any fork, so a number stays decided while a later one is.
class DecisionDurabilityTest {
    @TestFactory
    Stream<DynamicTest> decisions_survive_each_departure_of_a_validator() {
        return DurabilityTable.row("decision", 4, FourValidators::new);
    }

    private static final class FourValidators implements DurabilityTable.Cluster {
        private final BftSimulation group;
        private final SimulatedValidator left;
        private final List<String> asked = new ArrayList<>();
        private List<JournalRecord> snapshot = List.of();

        FourValidators(long seed) {
            group = new BftSimulation(seed, Conditions.LOCAL, SimplexConfig.DEFAULT, 4);
            left = group.validator(group.simulation.random().nextInt(4));
        }

        /// The last number that all other validators have.
        private int decided() {
            return (int) group.honest().stream()
                    .filter(node -> !node.equals(left))
                    .mapToLong(node -> node.state().last())
                    .min()
                    .orElseThrow();
        }

        @Override
        public boolean write(String value) {
            asked.add(value);
            group.ask(asked.size());
            group.await(Duration.ofSeconds(30), value, () -> decided() == asked.size());
            return true;
        }

        @Override
        public void advance(int seconds) {
            group.run(Duration.ofSeconds(seconds));
        }

        @Override
        public void snapshot() {
            snapshot = left.disk.read();
            group.invariants.forgetful = left.number;
        }

        @Override
        public void leave(Departure departure) {
            switch (departure) {
                case PARTITION, REVOKE -> group.links.side(left.machine.number(), 1);
                case RELOAD -> {
                    left.machine.crash();
                    left.machine.start();
                }
                case ROLLBACK -> {
                    group.honest().forEach(node -> node.machine.crash());
                    left.startFrom(snapshot);
                    group.honest().forEach(node -> node.machine.start());
                }
                case CLONE -> {
                    group.clone = new SimulatedValidator(group, left.number, group.size() + 1);
                    group.clone.startFrom(snapshot);
                }
                default -> left.machine.crash();
            }
        }

        @Override
        public void recover(Departure departure) {
            if (group.clone != null) {
                group.clone.machine.crash();
                group.clone = null;
            }
            group.faults.healAll();
        }

        @Override
        public Outcome read() {
            advance(10);
            return new DurabilityTable.Served(Set.copyOf(asked.subList(0, decided())));
        }
    }
}
