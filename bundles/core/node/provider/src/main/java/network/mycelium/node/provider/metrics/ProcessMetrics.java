package network.mycelium.node.provider.metrics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.Metrics;

/// What the process of the node takes, under the names that Prometheus's own clients use.
public final class ProcessMetrics {
    private static final int KIB = 1024;

    private final Metrics metrics = new Metrics();

    ProcessMetrics() {
        Runtime runtime = Runtime.getRuntime();
        metrics.gauge(
                "process_resident_memory_bytes", "Memory that the process has in use.", ProcessMetrics::residentBytes);
        metrics.gauge(
                "process_start_time_seconds",
                "When the process started, since 1970.",
                () -> ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
        metrics.gauge("jvm_heap_used_bytes", "The heap in use.", () -> runtime.totalMemory() - runtime.freeMemory());
        metrics.gauge("jvm_heap_max_bytes", "The most that the heap may take.", runtime::maxMemory);
        metrics.gauge(
                "jvm_threads",
                "Platform threads.",
                () -> ManagementFactory.getThreadMXBean().getThreadCount());
    }

    /// The CPU time that the process has used.
    public static double cpuSeconds() {
        return ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .orElse(Duration.ZERO)
                        .toMillis()
                / 1e3;
    }

    List<Metric> read() {
        List<Metric> all = new java.util.ArrayList<>(metrics.read());
        all.add(new Metric(
                "process_cpu_seconds_total",
                Type.COUNTER,
                "CPU time that the process has used.",
                List.of(new Sample("", java.util.Map.of(), cpuSeconds()))));
        return all;
    }

    /// From Linux's `/proc`; 0 where there is none.
    public static long residentBytes() {
        Path status = Path.of("/proc/self/status");
        if (!Files.exists(status)) {
            return 0;
        }
        try {
            for (String line : Files.readAllLines(status)) {
                if (line.startsWith("VmRSS:")) {
                    return Long.parseLong(line.replaceAll("[^0-9]", "")) * KIB;
                }
            }
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
