package network.mycelium.testing;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.testing.DurabilityTable.Cluster;
import network.mycelium.testing.DurabilityTable.Departure;
import network.mycelium.testing.DurabilityTable.Outcome;
import network.mycelium.testing.DurabilityTable.Served;
import network.mycelium.testing.DurabilityTable.Waiting;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class DurabilityTableTest {
    @TestFactory
    Stream<DynamicTest> state_that_waits_for_its_node_passes() {
        return DurabilityTable.row("one disk", 3, _ -> new OneDisk("waiting for node a"));
    }

    @Test
    void state_that_starts_empty_elsewhere_fails() {
        assertFails("acknowledged writes are missing after DEATH", new OneDisk("unused") {
            @Override
            public void leave(Departure departure) {
                values.clear();
            }
        });
    }

    @Test
    void state_that_waits_without_a_reason_fails() {
        assertFails("no reason is given after DEATH", new OneDisk(""));
    }

    @Test
    void state_that_never_returns_fails() {
        assertFails("after recovery from DEATH", new OneDisk("waiting for node a") {
            @Override
            public void recover(Departure departure) {}
        });
    }

    @Test
    void state_that_goes_back_to_its_snapshot_fails() {
        assertFails("acknowledged writes are missing after ROLLBACK", Departure.ROLLBACK, new OneDisk("unused") {
            @Override
            public void leave(Departure departure) {
                values.retainAll(snapshot);
            }
        });
    }

    private static void assertFails(String expected, Cluster cluster) {
        assertFails(expected, Departure.DEATH, cluster);
    }

    private static void assertFails(String expected, Departure departure, Cluster cluster) {
        String message = assertThrows(
                        AssertionError.class, () -> DurabilityTable.check(cluster, departure, new Random(1)))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }

    private static class OneDisk implements Cluster {
        final Set<String> values = new HashSet<>();
        final Set<String> snapshot = new HashSet<>();
        private final String reason;
        private boolean away;

        OneDisk(String reason) {
            this.reason = reason;
        }

        @Override
        public boolean write(String value) {
            return !away && values.add(value);
        }

        @Override
        public void advance(int seconds) {}

        @Override
        public void snapshot() {
            snapshot.addAll(values);
        }

        @Override
        public void leave(Departure departure) {
            away = true;
        }

        @Override
        public void recover(Departure departure) {
            away = false;
        }

        @Override
        public Outcome read() {
            return away ? new Waiting(reason) : new Served(values);
        }
    }
}
