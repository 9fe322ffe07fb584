package network.mycelium.capsules.provider.task;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import network.mycelium.capsules.runner.RunUsage;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;

/// The CPU time and memory of the jobs whose tasks ended on this node recently. Thread-safe.
final class JobUsage implements MetricSource {
    static final int MAX_JOBS = 100;
    static final Duration KEPT = Duration.ofMinutes(10);

    private record Total(double cpuSeconds, long memoryBytes, long changed) {}

    private final LongSupplier nanos;
    /// The least recent comes first.
    private final SequencedMap<String, Total> jobs = new LinkedHashMap<>();

    JobUsage(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized void add(String job, RunUsage usage) {
        Total before = jobs.getOrDefault(job, new Total(0, 0, 0));
        jobs.putLast(
                job,
                new Total(
                        before.cpuSeconds + usage.cpuTime().toNanos() / 1e9,
                        Math.max(before.memoryBytes, usage.memoryBytes()),
                        nanos.getAsLong()));
        if (jobs.size() > MAX_JOBS) {
            jobs.pollFirstEntry();
        }
    }

    @Override
    public synchronized List<Metric> read() {
        long now = nanos.getAsLong();
        jobs.values().removeIf(total -> now - total.changed > KEPT.toNanos());
        return List.of(
                new Metric(
                        "mycelium_jobs_cpu_seconds_total",
                        Metric.Type.COUNTER,
                        "CPU time of a job's tasks that ended on this node.",
                        samples(Total::cpuSeconds)),
                new Metric(
                        "mycelium_jobs_peak_memory_bytes",
                        Metric.Type.GAUGE,
                        "The most memory that one of a job's tasks used on this node.",
                        samples(Total::memoryBytes)));
    }

    private List<Metric.Sample> samples(ToDoubleFunction<Total> value) {
        return jobs.entrySet().stream()
                .map(job -> new Metric.Sample("", Map.of("job_id", job.getKey()), value.applyAsDouble(job.getValue())))
                .toList();
    }
}
