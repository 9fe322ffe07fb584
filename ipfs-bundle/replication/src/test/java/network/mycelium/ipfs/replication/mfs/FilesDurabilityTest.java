package network.mycelium.ipfs.replication.mfs;

import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.ipfs.replication.SimulatedMembers;
import network.mycelium.testing.DurabilityTable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class FilesDurabilityTest {
    @TestFactory
    Stream<DynamicTest> acknowledged_files_survive_each_departure_of_a_writer() {
        return DurabilityTable.row("mutable file", 3, SharedDirectory::new);
    }

    private static final class SharedDirectory extends SimulatedMembers<SimulatedReplica> {
        SharedDirectory(long seed) {
            super(seed, SimulatedReplica::new);
        }

        /// The first name that is free on the node, so concurrent writers choose the same one.
        @Override
        protected void write(SimulatedReplica node, String value) {
            Set<String> taken = node.files().keySet();
            node.write(
                    Stream.iterate(0, n -> n + 1)
                            .map(n -> "/shared/" + n)
                            .filter(path -> !taken.contains(path))
                            .findFirst()
                            .orElseThrow(),
                    value);
        }

        @Override
        protected void pull(SimulatedReplica node, SimulatedReplica from) {
            node.pull(from);
        }

        @Override
        protected SimulatedReplica copy(SimulatedReplica node) {
            return node.copy();
        }

        @Override
        protected void restart(SimulatedReplica node) {
            node.restart();
        }

        @Override
        protected Set<String> read(SimulatedReplica node) {
            return Set.copyOf(node.files().values());
        }
    }
}
