package network.mycelium.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/// Checks that acknowledged writes survive each way of leaving a node. Each kind of state is one row of the table, and
/// its module supplies the simulated [Cluster].
public final class DurabilityTable {
    private DurabilityTable() {}

    /// The columns of the table.
    public enum Departure {
        REBALANCE,
        PREEMPTION,
        MAINTENANCE,
        STOP,
        DEATH,
        PARTITION,
        REVOKE,
        RELOAD,
        /// The node's disk goes back to the [Cluster#snapshot], and nothing on it shows that.
        ROLLBACK,
        /// The [Cluster#snapshot] boots beside the node, with the same key.
        CLONE
    }

    /// What a client finds.
    public sealed interface Outcome {}

    /// The state is served, with these values.
    public record Served(Set<String> values) implements Outcome {}

    /// The state is not served, and a health check gives this reason.
    public record Waiting(String reason) implements Outcome {}

    /// A simulated network that serves one kind of state.
    public interface Cluster {
        /// Writes a value, and returns whether the write was acknowledged.
        boolean write(String value);

        /// Lets simulated time pass.
        void advance(int seconds);

        /// Copies the whole disk of the node that will leave. Writes continue afterwards.
        void snapshot();

        /// Applies the departure to a node that holds the state.
        void leave(Departure departure);

        /// Undoes the departure as an operator would: the node returns with its disk, or its clone stops.
        void recover(Departure departure);

        /// Lets the network settle, and reads.
        Outcome read();

        /// Whether the value lies in a window of loss that the manual states for this kind of state.
        default boolean mayLose(String value) {
            return false;
        }
    }

    /// One test for each departure, with the given number of seeds. Return it from a `@TestFactory`.
    public static Stream<DynamicTest> row(String state, int seeds, LongFunction<Cluster> clusters) {
        return Stream.of(Departure.values())
                .map(departure -> dynamicTest(
                        state + " after " + departure,
                        () -> Seeds.each(seeds, seed -> check(clusters.apply(seed), departure, new Random(seed)))));
    }

    static void check(Cluster cluster, Departure departure, Random random) {
        List<String> acknowledged = new ArrayList<>();
        assertInstanceOf(Served.class, cluster.read(), "before " + departure);
        write(cluster, "before", acknowledged, random);
        assertFalse(acknowledged.isEmpty(), "no write was acknowledged before " + departure);

        if (departure == Departure.ROLLBACK || departure == Departure.CLONE) {
            cluster.snapshot();
            write(cluster, "since", acknowledged, random);
        }

        cluster.leave(departure);
        write(cluster, "during", acknowledged, random);
        switch (cluster.read()) {
            case Served served -> assertKept(cluster, acknowledged, served, "after " + departure);
            case Waiting waiting -> assertFalse(waiting.reason().isBlank(), "no reason is given after " + departure);
        }

        cluster.recover(departure);
        write(cluster, "after", acknowledged, random);
        String when = "after recovery from " + departure;
        assertKept(cluster, acknowledged, assertInstanceOf(Served.class, cluster.read(), when), when);
    }

    private static void write(Cluster cluster, String phase, List<String> acknowledged, Random random) {
        for (int left = 5 + random.nextInt(10); left > 0; left--) {
            String value = phase + "-" + left;
            if (cluster.write(value)) {
                acknowledged.add(value);
            }
            cluster.advance(random.nextInt(10));
        }
    }

    private static void assertKept(Cluster cluster, List<String> acknowledged, Served served, String when) {
        List<String> lost = acknowledged.stream()
                .filter(value -> !served.values().contains(value) && !cluster.mayLose(value))
                .toList();
        assertEquals(List.of(), lost, "acknowledged writes are missing " + when);
    }
}
