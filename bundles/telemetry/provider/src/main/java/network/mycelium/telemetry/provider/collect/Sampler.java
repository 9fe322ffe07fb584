package network.mycelium.telemetry.provider.collect;

import static network.mycelium.telemetry.core.exposition.SeriesText.labels;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.node.metrics.NodeMetrics;
import network.mycelium.telemetry.core.exposition.Exposition;
import network.mycelium.telemetry.core.exposition.SeriesTable;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;

/// Reads the host as the job `node`, and the node's metrics as the job `mycelium`. Only [#problems] is thread-safe.
final class Sampler implements AutoCloseable {
    private static final int MAX_SAMPLES = 100_000;
    private static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(5);

    private interface Part {
        void read() throws IOException, InterruptedException;
    }

    private final NodeMetrics metrics;
    private final Path sys;
    private final ProcMetrics proc;
    private final HardwareMetrics hardware;
    private final FileSystemMetrics fileSystems;
    private final SeriesTable host = new SeriesTable(MAX_SAMPLES);
    private final SeriesTable own = new SeriesTable(MAX_SAMPLES);
    private final StringBuilder text = new StringBuilder();
    private volatile List<String> problems = List.of();

    /// @param home the real path of the node's home
    Sampler(NodeMetrics metrics, Path proc, Path sys, Path home) {
        this.metrics = metrics;
        this.sys = sys;
        this.proc = new ProcMetrics(proc, sys);
        hardware = new HardwareMetrics(sys);
        fileSystems = new FileSystemMetrics(proc, home, FileSystemUsage::read, MOUNT_TIMEOUT);
    }

    Round read(long time, String node) throws InterruptedException {
        // With the label `node` in place, the store need not create labels for each sample.
        Labels source = Labels.of("instance", node, "job", "mycelium", Labels.NODE, node);
        List<String> failures = new ArrayList<>();
        host.begin(time, source.with("job", "node"));
        host.put("up", 1);
        host.put("node_time_seconds", time / 1e3);
        List<RaplZone> zones = RaplZone.read(sys);
        attempt("/proc", () -> proc.read(this::put), failures);
        attempt("the RAPL counters", () -> zones.forEach(this::put), failures);
        attempt("the hardware sensors", () -> hardware.read(this::put), failures);
        attempt("the file systems", () -> fileSystems.read(this::put), failures);
        List<Sample> samples = host.end();

        own.begin(time, source);
        own.put("up", 1);
        attempt("the node's metrics", this::readOwn, failures);
        samples.addAll(own.end());
        problems = List.copyOf(failures);
        return new Round(time, source, samples, zones);
    }

    /// What the last reading could not read.
    List<String> problems() {
        return problems;
    }

    private void readOwn() throws IOException {
        text.setLength(0);
        metrics.write(text);
        Exposition.read(Reader.of(text), Exposition.Format.PROMETHEUS, own);
    }

    private void put(RaplZone zone) {
        String labels = labels(
                "index", Integer.toString(zone.index()), "path", zone.path().toString());
        put("node_rapl_" + zone.name() + "_joules_total" + labels, zone.joules());
    }

    private void put(String series, double value) {
        if (!Double.isNaN(value)) {
            host.put(series, value);
        }
    }

    /// One failing part does not cost the samples of the others.
    private static void attempt(String what, Part part, List<String> failures) throws InterruptedException {
        try {
            part.read();
        } catch (IOException | RuntimeException e) {
            failures.add("cannot read %s: %s".formatted(what, e));
        }
    }

    @Override
    public void close() {
        fileSystems.close();
    }
}
