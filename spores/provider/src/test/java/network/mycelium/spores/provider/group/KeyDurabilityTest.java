package network.mycelium.spores.provider.group;

import java.util.stream.Stream;
import network.mycelium.testing.DurabilityTable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// The row "key": Raft, the store and the choice of voters under simulation. The node that leaves is the leader.
/// Kubernetes objects and the records of jobs, leases and volumes are such keys.
class KeyDurabilityTest {
    @TestFactory
    Stream<DynamicTest> acknowledged_keys_survive_each_way_of_leaving_a_node() {
        return DurabilityTable.row("key", 8, SimulatedStore::new);
    }
}
