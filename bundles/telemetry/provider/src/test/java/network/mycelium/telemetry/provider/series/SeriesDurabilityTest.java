package network.mycelium.telemetry.provider.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.testing.DurabilityTable;
import network.mycelium.testing.DurabilityTable.Departure;
import network.mycelium.testing.DurabilityTable.Outcome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class SeriesDurabilityTest {
    @TempDir
    Path temp;

    private final List<TestCluster> clusters = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (TestCluster cluster : clusters) {
            cluster.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> replicated_samples_survive_each_departure_of_their_node() {
        return DurabilityTable.row("series", 1, _ -> new Sampled());
    }

    /// A sample is acknowledged when its node has synced it and the replica has fetched it. The values are read once
    /// more from the replica alone.
    private final class Sampled implements DurabilityTable.Cluster {
        private final Path directory = temp.resolve("cluster" + clusters.size());
        private final TestCluster cluster = new TestCluster(directory);
        private final List<String> written = new ArrayList<>();
        private boolean isUp = true;

        Sampled() {
            clusters.add(cluster);
            List.of("ash", "elm", "oak").forEach(name -> run(() -> cluster.open(name)));
        }

        private static void run(Executable step) {
            assertDoesNotThrow(step);
        }

        @Override
        public boolean write(String value) {
            if (isUp) {
                cluster.measure(cluster.node("elm"), written.size());
                written.add(value);
                cluster.node("elm").sync();
                cluster.replicate();
            }
            return isUp;
        }

        @Override
        public void advance(int seconds) {
            cluster.clock.millis += seconds * 1_000L;
        }

        @Override
        public void snapshot() {
            run(() -> copy(directory.resolve("elm"), directory.resolve("snapshot")));
        }

        private static void copy(Path from, Path to) throws IOException {
            try (Stream<Path> files = Files.walk(from)) {
                for (Path file : files.toList()) {
                    Files.copy(file, to.resolve(from.relativize(file)));
                }
            }
        }

        /// The members of a clone reach one copy at a time, so that is a change of disks and back.
        private void swapDisks() throws Exception {
            cluster.kill("elm");
            Files.move(directory.resolve("elm"), directory.resolve("other"));
            Files.move(directory.resolve("snapshot"), directory.resolve("elm"));
            Files.move(directory.resolve("other"), directory.resolve("snapshot"));
            SeriesNode elm = cluster.open("elm");
            // It uses the lost indexes again before the replica asks.
            for (int i = 0; i < 40; i++) {
                cluster.measure(elm, written.size());
                written.add("unacknowledged");
                elm.sync();
            }
        }

        @Override
        public void leave(Departure departure) {
            switch (departure) {
                case REBALANCE -> run(() -> cluster.open("fir"));
                case RELOAD -> run(() -> cluster.restart("elm"));
                case ROLLBACK, CLONE -> run(this::swapDisks);
                default -> {
                    run(() -> cluster.kill("elm"));
                    isUp = false;
                }
            }
        }

        @Override
        public void recover(Departure departure) {
            if (departure == Departure.CLONE) {
                run(this::swapDisks);
            } else if (!isUp) {
                run(() -> cluster.open("elm"));
                isUp = true;
            }
        }

        private Set<String> query() {
            return cluster.values(cluster.node("ash"), "load{node='elm'}").stream()
                    .map(index -> written.get(index.intValue()))
                    .collect(Collectors.toSet());
        }

        @Override
        public Outcome read() {
            Set<String> values = written.isEmpty() ? Set.of() : query();
            if (isUp && !written.isEmpty()) {
                run(() -> cluster.kill("elm"));
                assertThat(query()).as("the replica").containsAll(values);
                run(() -> cluster.open("elm"));
            }
            return new DurabilityTable.Served(values);
        }
    }
}
