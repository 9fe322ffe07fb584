package network.mycelium.bench.telemetry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.Stream;
import network.mycelium.testkit.FreePorts;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.load.ComponentCost;
import org.json.JSONObject;

/// Measures what 1,000 series at an interval of 10 s cost an idle node, beside Prometheus with Alertmanager and
/// node_exporter, and beside Netdata. All run at the same time. A second node without the component is the baseline.
public final class TelemetryFootprintBench {
    private static final int SERIES = 1000;
    private static final Duration SETTLING = Duration.ofSeconds(Integer.getInteger("settling", 120));
    /// Long enough to include the zeros that a log writes ahead of its records.
    private static final Duration WATCHED = Duration.ofMinutes(Integer.getInteger("minutes", 30));

    private static final Path NETDATA = Path.of("/usr/sbin/netdata");
    private static final String RULES = """
            groups:
              - name: host
                interval: 10s
                rules:
                  - {alert: Down, expr: up == 0}
                  - {alert: DiskFillsUp, expr: "predict_linear(node_filesystem_avail_bytes[1h], 86400) < 0", for: 1h}
                  - {alert: MemoryPressure, expr: node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.05}
            """;

    private final Path work;
    private final List<Process> started = new ArrayList<>();
    private final Metric memory = new Metric("Added memory, 1,000 series", "MB");
    private final Metric cpu = new Metric("Added CPU when idle", "%");
    private final Metric writes = new Metric("Added disk writes, without blocks", "MB/day");

    /// The sums over some processes and their descendants.
    private record Usage(double megabytes, double cpuSeconds, double writtenBytes) {
        static Usage of(List<Long> roots) throws IOException {
            double megabytes = 0;
            double seconds = 0;
            double written = 0;
            for (long root : roots) {
                ProcessHandle process = ProcessHandle.of(root).orElseThrow();
                for (ProcessHandle one :
                        Stream.concat(Stream.of(process), process.descendants()).toList()) {
                    megabytes += ComponentCost.residentMegabytes(one.pid());
                    seconds += ComponentCost.processorSeconds(one.pid());
                    written += Files.readAllLines(Path.of("/proc", "" + one.pid(), "io")).stream()
                            .filter(line -> line.startsWith("write_bytes"))
                            .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")))
                            .sum();
                }
            }
            return new Usage(megabytes, seconds, written);
        }

        /// The present memory, and what was used after an earlier reading.
        Usage since(Usage before) {
            return new Usage(megabytes, cpuSeconds - before.cpuSeconds, writtenBytes - before.writtenBytes);
        }

        Usage minus(Usage other) {
            return new Usage(
                    megabytes - other.megabytes, cpuSeconds - other.cpuSeconds, writtenBytes - other.writtenBytes);
        }
    }

    private TelemetryFootprintBench(Path work) {
        this.work = work;
    }

    /// @param args an empty directory on the disk to measure; `--json` or nothing
    public static void main(String[] args) throws Exception {
        var bench = new TelemetryFootprintBench(Path.of(args[0]));
        try {
            bench.run();
        } finally {
            for (Process process : bench.started) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor();
            }
        }
        Metric.print(
                List.of(bench.memory, bench.cpu, bench.writes), List.of(args).contains("--json"));
    }

    private void run() throws Exception {
        try (var baseline = new TestNetwork(Files.createDirectory(work.resolve("baseline")));
                var measured = new TestNetwork(Files.createDirectory(work.resolve("measured")));
                var ourFiller = new GaugeExporter();
                var theirFiller = new GaugeExporter();
                PrometheusProcess prometheus = prometheus(theirFiller)) {
            Map<String, List<Long>> systems = new LinkedHashMap<>();
            systems.put(
                    "Prometheus",
                    Stream.concat(
                                    Stream.of(prometheus.handle().pid()),
                                    started.stream().map(Process::pid))
                            .toList());
            if (Files.isExecutable(NETDATA)) {
                systems.put("Netdata", List.of(netdata().pid()));
            }
            NodeProcess plain = baseline.founder();
            NodeProcess node = measured.founder();
            TestNetwork.direct(node, "telemetry");
            TestNetwork.awaitActive(node, "telemetry");
            node.send("metrics", "scrape", "add", "filler", ourFiller.address(), "--interval", "10s")
                    .ok();
            ComponentCost.pass(Duration.ofSeconds(25));
            ourFiller.serve(SERIES
                    - new JSONObject(node.send("telemetry", "status", "--json")
                                    .ok()
                                    .out())
                            .getInt("series"));
            theirFiller.serve(SERIES - (int) prometheus.metric("prometheus_tsdb_head_series"));
            ComponentCost.pass(SETTLING);

            systems.put("baseline", List.of(plain.pid()));
            systems.put("node", List.of(node.pid()));
            Map<String, Usage> used = watch(systems);
            report(used.remove("node").minus(used.remove("baseline")), Metric::ours);
            used.forEach((name, usage) -> report(usage, (metric, value) -> metric.peer(name, value)));
        }
    }

    private static Map<String, Usage> watch(Map<String, List<Long>> systems) throws IOException {
        Map<String, Usage> used = new LinkedHashMap<>();
        for (Map.Entry<String, List<Long>> system : systems.entrySet()) {
            used.put(system.getKey(), Usage.of(system.getValue()));
        }
        ComponentCost.pass(WATCHED);
        for (Map.Entry<String, List<Long>> system : systems.entrySet()) {
            used.put(system.getKey(), Usage.of(system.getValue()).since(used.get(system.getKey())));
        }
        return used;
    }

    private void report(Usage usage, ObjDoubleConsumer<Metric> to) {
        to.accept(memory, usage.megabytes);
        to.accept(cpu, 100 * usage.cpuSeconds / WATCHED.toSeconds());
        to.accept(writes, usage.writtenBytes / 1e6 * Duration.ofDays(1).dividedBy(WATCHED));
    }

    private PrometheusProcess prometheus(GaugeExporter filler) throws IOException {
        try (var ports = new FreePorts(2)) {
            String exporter = "127.0.0.1:" + ports.numbers().getFirst();
            String alertmanager = "127.0.0.1:" + ports.numbers().getLast();
            start("prometheus-node-exporter", "--web.listen-address=" + exporter, "--no-collector.systemd");
            Path routes = Files.writeString(
                    work.resolve("routes.yml"), "route: {receiver: none}\nreceivers: [{name: none}]\n");
            start(
                    "prometheus-alertmanager",
                    "--config.file=" + routes,
                    "--storage.path=" + work.resolve("alertmanager"),
                    "--web.listen-address=" + alertmanager,
                    "--cluster.listen-address=");
            Path rules = Files.writeString(work.resolve("rules.yml"), RULES);
            return new PrometheusProcess(
                    work.resolve("prometheus"), """
                    global: {scrape_interval: 10s}
                    rule_files: ["%s"]
                    alerting: {alertmanagers: [{static_configs: [{targets: ["%s"]}]}]}
                    scrape_configs: [{job_name: host, static_configs: [{targets: ["%s", "%s"]}]}]
                    """.formatted(rules, alertmanager, exporter, filler.address()));
        }
    }

    /// With Debian's defaults, which read the host every second, but without any socket.
    private Process netdata() throws IOException {
        Path home = Files.createDirectory(work.resolve("netdata"));
        Files.createFile(home.resolve(".opt-out-from-anonymous-statistics"));
        Path configuration = Files.writeString(home.resolve("netdata.conf"), """
                [global]
                run as user = USER
                [directories]
                config = HOME
                cache = HOME
                lib = HOME
                log = HOME
                home = HOME
                [web]
                mode = none
                [plugins]
                statsd = no
                enable running new plugins = no
                [statsd]
                enabled = no
                """.replace("HOME", home.toString())
                .replace("USER", System.getProperty("user.name")));
        return start(NETDATA.toString(), "-D", "-c", configuration.toString());
    }

    private Process start(String... command) throws IOException {
        started.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        work.resolve(Path.of(command[0]).getFileName() + ".log").toFile())
                .start());
        return started.getLast();
    }
}
