package network.mycelium.telemetry.provider.series;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static network.mycelium.telemetry.provider.series.TestCluster.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.storage.Log;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.telemetry.series.AppendResult;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesStoreTest {
    private static final long HOUR = 3_600_000;

    @TempDir
    Path temp;

    private TestCluster cluster;
    private SeriesNode node;

    @BeforeEach
    void open() throws IOException {
        cluster = new TestCluster(temp);
        node = cluster.open("elm");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private AppendResult append(String metric, long time, double value) {
        return node.append(List.of(new Sample(Labels.of("__name__", metric), time, value)));
    }

    private List<String> problems() {
        return SeriesHealth.look(node, cluster.clock.instant()).problems().stream()
                .map(Object::toString)
                .toList();
    }

    /// Stores a sample and syncs, two hours after the last one, so that each sync writes a block.
    private void block(double value) {
        cluster.clock.millis += 2 * HOUR;
        cluster.measure(node, value);
        node.sync();
    }

    @Test
    void synced_samples_survive_any_sequence_of_crashes_and_full_disks() throws Exception {
        var random = new Random(Seeds.first());
        int stored = 0;
        int synced = 0;
        for (int step = 0; step < 300; step++) {
            switch (random.nextInt(20)) {
                case 0 -> {
                    node = cluster.restart("elm");
                    stored = synced;
                }
                case 1 -> cluster.clock.millis += random.nextLong(3 * HOUR);
                case 2, 3, 4 -> {
                    node.sync();
                    synced = stored;
                }
                case 5 -> {
                    cluster.measure(node, stored++);
                    cluster.diskFull = true;
                    assertThatThrownBy(node::sync).hasMessageContaining("The disk is full.");
                    cluster.diskFull = false;
                }
                default -> cluster.measure(node, stored++);
            }
            assertThat(cluster.values(node, "load")).as("step %d", step).isEqualTo(upTo(stored));
        }
        assertThat(node.local.own.usage().blockSamples()).isPositive();
    }

    @Test
    void a_full_disk_is_a_health_problem_until_a_sync_succeeds() {
        cluster.measure(node, 0);
        cluster.diskFull = true;
        assertThatThrownBy(node::sync).isInstanceOf(IllegalStateException.class);
        assertThat(problems()).singleElement().asString().contains("The disk is full.", "Free disk space");
        cluster.diskFull = false;
        node.sync();
        assertThat(problems()).isEmpty();
    }

    @Test
    void late_future_old_and_invalid_samples_are_refused_and_a_repetition_is_not() {
        long now = cluster.clock.millis;
        assertThat(append("load", now, 1).stored()).isOne();
        assertThat(append("load", now, 1)).isEqualTo(new AppendResult(1, 0, ""));
        assertThat(append("load", now, 2).reason()).contains("load{node=\"elm\"}", "another value for that time");
        assertThat(append("load", now - 1, 2).reason()).contains("later sample");
        assertThat(append("load", now + HOUR, 2).reason()).contains("in the future");
        assertThat(append("other", now / 1000, 2).reason()).contains("milliseconds");
        assertThat(append("", now, 2).reason()).contains("metric name");
        assertThat(append("x".repeat(5000), now, 2).reason())
                .contains("4096 characters")
                .hasSizeLessThan(500);
        assertThat(cluster.values(node, "load")).containsExactly(1.0);
    }

    @Test
    void a_series_continues_after_the_clock_is_set_back() throws Exception {
        cluster.measure(node, 0);
        long right = cluster.clock.millis;
        cluster.clock.millis += 24 * HOUR;
        cluster.measure(node, 3);
        node.sync();
        cluster.clock.millis = right;
        cluster.measure(node, 1);
        cluster.measure(node, 2);
        node.sync();
        node = cluster.restart("elm");
        assertThat(cluster.values(node, "load")).isEqualTo(upTo(3));
        cluster.clock.millis += 48 * HOUR;
        assertThat(cluster.values(node, "load")).isEqualTo(upTo(4));
    }

    @Test
    void a_clock_that_jumps_years_ahead_deletes_no_history() {
        block(0);
        block(1);
        long right = cluster.clock.millis;
        cluster.clock.millis += Duration.ofDays(3650).toMillis();
        block(2);
        block(3);
        cluster.clock.millis = right;
        assertThat(cluster.values(node, "load")).isEqualTo(upTo(2));
    }

    @Test
    void samples_expire_after_the_retention() throws Exception {
        cluster.limits = new SeriesStore.Limits(64 << 20, Duration.ofDays(1), 1000);
        node = cluster.restart("elm");
        int day = 8640;
        for (int i = 0; i < 3 * day; i++) {
            cluster.measure(node, i);
            if (i % 360 == 0) {
                node.sync();
            }
        }
        assertThat(cluster.values(node, "load"))
                .hasSizeBetween(day, day + day / 4)
                .endsWith(3.0 * day - 1);
    }

    @Test
    void at_the_quota_the_oldest_samples_go_first() throws Exception {
        long quota = 4 << 20;
        cluster.limits = new SeriesStore.Limits(quota, Duration.ofDays(15), 1000);
        node = cluster.restart("elm");
        var random = new Random(1);
        for (int block = 0; block < 16; block++) {
            long start = cluster.clock.millis - 40_000;
            node.append(IntStream.range(0, 40_000)
                    .mapToObj(i -> new Sample(Labels.of("__name__", "noise"), start + i, random.nextDouble()))
                    .toList());
            block(block);
            assertThat(node.local.own.usage().blockBytes()).isLessThan(quota);
        }
        assertThat(cluster.values(node, "load"))
                .hasSizeBetween(5, 14)
                .isSorted()
                .endsWith(15.0);
    }

    @Test
    void a_million_label_values_are_refused_and_counted_and_other_series_continue() {
        cluster.measure(node, 0);
        Labels requests = Labels.of("__name__", "requests", "node", "elm");
        int refused = 0;
        for (int batch = 0; batch < 100; batch++) {
            refused += node.append(IntStream.range(10_000 * batch, 10_000 * (batch + 1))
                            .mapToObj(user -> new Sample(requests.with("user", "u" + user), cluster.clock.millis, 1))
                            .toList())
                    .refused();
        }
        assertThat(refused).isGreaterThan(999_000);
        assertThat(node.metrics.read().stream()
                        .flatMap(metric -> metric.samples().stream())
                        .filter(sample -> sample.labels().containsValue("series_limit"))
                        .mapToDouble(sample -> sample.value()))
                .containsExactly((double) refused);
        assertThat(problems()).singleElement().asString().contains("requests{", "max.series");
        cluster.measure(node, 1);
        assertThat(append("another", cluster.clock.millis, 1).stored()).isOne();
        assertThat(cluster.values(node, "load")).isEqualTo(upTo(2));

        // The limit counts active series.
        block(2);
        block(3);
        assertThat(node.local.own.usage().series()).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void a_damaged_block_is_reported_and_costs_only_its_own_samples(int damaged) throws Exception {
        for (int i = 0; i < 3; i++) {
            block(i);
        }
        cluster.kill("elm");
        damageSegment("series", damaged);
        node = cluster.open("elm");
        block(3);

        List<Double> expected = new ArrayList<>(upTo(4));
        expected.remove(damaged);
        assertThat(cluster.values(node, "load")).isEqualTo(expected);
        assertThat(node.query("load[1d]", cluster.clock.millis, QueryScope.NODE).warnings())
                .singleElement()
                .asString()
                .contains("On elm", "damaged");
        assertThat(problems()).singleElement().asString().contains("damaged");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_damaged_journal_record_costs_only_its_own_samples(int damaged) throws Exception {
        for (int i = 0; i < 3; i++) {
            cluster.measure(node, i);
            node.sync();
        }
        cluster.kill("elm");
        damageSegment("series-journal", damaged);
        node = cluster.open("elm");
        assertThat(problems()).singleElement().asString().contains("damaged");
        cluster.measure(node, 3);
        node.sync();
        node = cluster.restart("elm");

        assertThat(cluster.values(node, "load")).containsExactly(1.0 - damaged, 2.0, 3.0);
    }

    /// Flips a byte in one of the segments of a log.
    private void damageSegment(String name, int number) throws Exception {
        byte[] segment;
        try (TestStores stores = TestStores.in(temp.resolve("elm"), "telemetry")) {
            Log log = stores.stores().log(name, Log.Options.DEFAULT);
            segment = log.read(log.first(), 1 << 20).stream()
                    .filter(record -> record[0] == 0x78)
                    .toList()
                    .get(number);
        }
        int found = 0;
        try (Stream<Path> files = Files.walk(temp)) {
            for (Path file : files.filter(one -> Files.isRegularFile(one)
                            && one.getParent().toString().contains(name))
                    .toList()) {
                byte[] bytes = Files.readAllBytes(file);
                int at = new String(bytes, ISO_8859_1).indexOf(new String(segment, ISO_8859_1));
                if (at >= 0) {
                    bytes[at + 10] ^= 1;
                    Files.write(file, bytes);
                    found++;
                }
            }
        }
        assertThat(found).isOne();
    }

    @Test
    void a_listener_receives_only_stored_samples_until_it_is_closed() throws Exception {
        List<Double> heard = new ArrayList<>();
        try (var _ = node.listen(samples -> samples.forEach(sample -> heard.add(sample.value())))) {
            cluster.measure(node, 1);
            append("load", cluster.clock.millis - 1, 2);
        }
        cluster.measure(node, 3);
        assertThat(heard).containsExactly(1.0);
    }
}
