package network.mycelium.ipfs.replication.ipns;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.ipfs.replication.SimulatedMembers;
import network.mycelium.testing.DurabilityTable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class NameDurabilityTest {
    @TestFactory
    Stream<DynamicTest> acknowledged_names_survive_each_departure_of_their_publisher() {
        return DurabilityTable.row("IPNS name", 1, Publishers::new);
    }

    private static final class Publishers extends SimulatedMembers<SimulatedRecords> {
        Publishers(long seed) {
            super(seed, _ -> new SimulatedRecords(IpnsRecords.MAX_BYTES));
        }

        /// Each value replaces an older record, which must not come back.
        @Override
        protected void write(SimulatedRecords node, String value) {
            node.publish(value, "old");
            node.publish(value, value);
        }

        @Override
        protected void pull(SimulatedRecords node, SimulatedRecords from) {
            node.pull(from);
        }

        @Override
        protected SimulatedRecords copy(SimulatedRecords node) {
            return node.copy();
        }

        @Override
        protected void restart(SimulatedRecords node) {
            node.restart();
        }

        @Override
        protected Set<String> read(SimulatedRecords node) {
            return node.records.all().values().stream()
                    .map(SimulatedRecords::value)
                    .collect(Collectors.toSet());
        }
    }
}
