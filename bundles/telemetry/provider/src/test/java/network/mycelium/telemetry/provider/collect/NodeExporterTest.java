package network.mycelium.telemetry.provider.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.telemetry.core.exposition.Exposition;
import network.mycelium.telemetry.core.exposition.SeriesTable;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lets the real node_exporter and the sampler read the same files.
class NodeExporterTest {
    private static final Path EXPORTER = Path.of("/usr/bin/prometheus-node-exporter");
    /// These come from a system call, and change between the two readings.
    private static final Set<String> LIVE = Set.of(
            "node_time_seconds",
            "node_filesystem_avail_bytes",
            "node_filesystem_free_bytes",
            "node_filesystem_files_free");

    @TempDir
    Path root;

    @Test
    void every_series_has_the_name_the_labels_and_the_value_of_node_exporter() throws Exception {
        assumeTrue(Files.isExecutable(EXPORTER), "needs prometheus-node-exporter");
        Path proc = root.resolve("proc");
        Path sys = root.resolve("sys");
        FakeHost.snapshot(proc);
        FakeHost.hardware(sys);
        FakeHost.files(sys.resolve("class/net/lo"), "operstate=up", "speed=1000");
        for (String name : List.of("domainname", "hostname", "osrelease", "ostype", "version")) {
            FakeHost.write(proc.resolve("sys/kernel/" + name), KernelFiles.text(Path.of("/proc/sys/kernel", name)));
        }
        FakeHost.files(proc.resolve("sys/net/netfilter"), "nf_conntrack_count=3", "nf_conntrack_max=65536");

        Map<Labels, Double> theirs = new HashMap<>();
        exported(proc, sys).forEach(sample -> theirs.put(sample.labels(), sample.value()));
        List<Sample> ours;
        try (var sampler = new Sampler(_ -> {}, proc, sys, root.toRealPath())) {
            ours = sampler.read(0, "elm").samples().stream()
                    .filter(sample -> sample.labels().metric().startsWith("node_"))
                    .toList();
        }

        for (Sample sample : ours) {
            Labels labels = sample.labels().without("instance").without("job").without(Labels.NODE);
            assertThat(theirs.get(labels)).as(labels.toString()).isNotNull();
            if (!LIVE.contains(labels.metric())) {
                assertThat(sample.value())
                        .as(labels.toString())
                        .isCloseTo(theirs.get(labels), within(Math.abs(sample.value()) * 1e-12));
            }
        }
        assertThat(ours)
                .extracting(sample -> sample.labels().metric())
                .contains("node_cpu_seconds_total", "node_load1", "node_memory_MemAvailable_bytes")
                .contains("node_filesystem_files", "node_network_receive_bytes_total", "node_network_speed_bytes")
                .contains("node_hwmon_temp_celsius", "node_thermal_zone_temp", "node_power_supply_capacity")
                .contains("node_rapl_package_joules_total", "node_uname_info", "node_boot_time_seconds");
    }

    private static List<Sample> exported(Path proc, Path sys) throws IOException, InterruptedException {
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Process process = new ProcessBuilder(
                        EXPORTER.toString(),
                        "--web.listen-address=127.0.0.1:" + port,
                        "--path.procfs=" + proc,
                        "--path.sysfs=" + sys,
                        "--no-collector.netdev.netlink",
                        "--no-collector.systemd",
                        "--collector.netdev.device-exclude=^$",
                        "--collector.filesystem.mount-points-exclude=^$",
                        "--collector.filesystem.fs-types-exclude=^$")
                .redirectErrorStream(true)
                .start();
        try (var log = process.inputReader()) {
            assertThat(log.lines().anyMatch(line -> line.contains("TLS is disabled")))
                    .as("node_exporter listens")
                    .isTrue();
            var url = URI.create("http://127.0.0.1:" + port + "/metrics").toURL();
            var table = new SeriesTable(100_000);
            table.begin(0, Labels.EMPTY);
            try (var in = new InputStreamReader(url.openStream(), StandardCharsets.UTF_8)) {
                Exposition.read(in, Exposition.Format.PROMETHEUS, table);
            }
            return table.end();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
