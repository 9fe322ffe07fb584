package network.mycelium.telemetry.provider.collect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.telemetry.series.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SamplerTest {
    private static final FileSystemUsage USAGE = new FileSystemUsage(100, 50, 40, 10, 5);

    @TempDir
    Path root;

    private String own = "mycelium_peer_up{node=\"oak\"} 1\n";

    private Sampler sampler() {
        return new Sampler(out -> out.append(own), root.resolve("proc"), root.resolve("sys"), root);
    }

    private static Map<String, Double> values(Round round) {
        Map<String, Double> values = new HashMap<>();
        round.samples().forEach(sample -> values.put(sample.labels().toString(), sample.value()));
        return values;
    }

    @Test
    void a_host_without_proc_hwmon_or_rapl_has_its_home_and_the_nodes_metrics() throws Exception {
        try (Sampler sampler = sampler()) {
            Round round = sampler.read(10_000, "elm");
            assertThat(sampler.problems()).isEmpty();
            assertThat(round.zones()).isEmpty();
            assertThat(values(round))
                    .containsKeys(
                            "mycelium_peer_up{exported_node=\"oak\", instance=\"elm\", job=\"mycelium\", node=\"elm\"}",
                            "node_filesystem_avail_bytes{instance=\"elm\", job=\"node\", mountpoint=\"%s\", node=\"elm\"}"
                                    .formatted(root));
            assertThat(round.samples()).allMatch(sample -> sample.time() == 10_000);
        }
    }

    @Test
    void a_sensor_that_vanishes_and_a_metric_that_vanishes_get_stale_markers() throws Exception {
        FakeHost.hardware(root.resolve("sys"));
        try (Sampler sampler = sampler()) {
            sampler.read(10_000, "elm");
            Files.delete(root.resolve("sys/class/hwmon/hwmon4/fan2_input"));
            own = "";
            assertThat(sampler.read(20_000, "elm").samples())
                    .filteredOn(sample -> Sample.isStale(sample.value()))
                    .extracting(sample -> sample.labels().metric())
                    .containsExactly("node_hwmon_fan_rpm", "mycelium_peer_up");
        }
    }

    @Test
    void garbage_in_one_source_does_not_cost_the_others() throws Exception {
        for (String file : "stat meminfo vmstat diskstats net/dev pressure/io self/mounts".split(" ", -1)) {
            FakeHost.write(root.resolve("proc").resolve(file), "cpu0 x\n\n:\n1 2\n\"{ 1 2 3");
        }
        FakeHost.write(root.resolve("proc/loadavg"), "0.5 0.25 0.1 1/2 3");
        own = "broken{ 1";
        try (Sampler sampler = sampler()) {
            assertThat(values(sampler.read(10_000, "elm")))
                    .containsEntry("node_load1{instance=\"elm\", job=\"node\", node=\"elm\"}", 0.5);
            assertThat(sampler.problems()).singleElement().asString().contains("the node's metrics", "line 1");
        }
    }

    @Test
    void the_mount_of_the_home_appears_whatever_it_is() throws Exception {
        FakeHost.write(root.resolve("self/mounts"), """
                overlay / overlay rw 0 0
                old /dev/shm tmpfs rw 0 0
                shm /dev/shm tmpfs rw 0 0
                other /dev/sh tmpfs rw 0 0
                /dev/sdb1 /media/my\\040disk ext4 ro,relatime 0 0""");
        Map<String, Double> values = new HashMap<>();
        try (var metrics = new FileSystemMetrics(root, Path.of("/dev/shm/home"), _ -> USAGE, Duration.ofMinutes(1))) {
            metrics.read(values::put);
        }
        values.keySet().removeIf(series -> !series.contains("readonly"));
        assertThat(values)
                .isEqualTo(Map.of(
                        "node_filesystem_readonly{device=\"shm\",fstype=\"tmpfs\",mountpoint=\"/dev/shm\"}", 0.0,
                        "node_filesystem_readonly{device=\"/dev/sdb1\",fstype=\"ext4\",mountpoint=\"/media/my disk\"}",
                                1.0));
    }

    @Test
    void a_hanging_mount_is_reported_and_asked_only_once() throws Exception {
        FakeHost.write(root.resolve("self/mounts"), "a / ext4 rw\nb /nfs nfs rw\nc /bad ext4 rw\nd /good ext4 rw");
        var server = new Semaphore(0);
        var asked = new AtomicInteger();
        FileSystemUsage.Probe probe = point -> {
            if (point.equals("/nfs")) {
                asked.incrementAndGet();
                server.acquireUninterruptibly();
            } else if (point.equals("/bad")) {
                throw new IOException("I/O error");
            }
            return USAGE;
        };
        String error = "node_filesystem_device_error{device=\"%s\",fstype=\"%s\",mountpoint=\"%s\"}";
        Map<String, Double> values = new HashMap<>();
        try (var metrics = new FileSystemMetrics(root, root, probe, Duration.ofMillis(100))) {
            for (int i = 0; i < 3 || asked.get() == 0 || values.get(error.formatted("d", "ext4", "/good")) != 0; i++) {
                metrics.read(values::put);
            }
            assertThat(values)
                    .containsEntry(error.formatted("b", "nfs", "/nfs"), 1.0)
                    .containsEntry(error.formatted("c", "ext4", "/bad"), 1.0);
            assertThat(asked).hasValue(1);
            server.release(Integer.MAX_VALUE);
            while (values.get(error.formatted("b", "nfs", "/nfs")) != 0) {
                metrics.read(values::put);
            }
        }
    }
}
