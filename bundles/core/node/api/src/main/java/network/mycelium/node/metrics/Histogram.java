package network.mycelium.node.metrics;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.node.metrics.Metric.Sample;

/// Counts values by their size, such as how long requests take. Made for hot paths, as [Counter].
public final class Histogram implements Series {
    private static final double[] SECONDS = {
        0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10
    };
    private static final int MAX_BOUNDS = 100;

    private final double[] bounds;
    private final LongAdder[] buckets;
    private final DoubleAdder sum = new DoubleAdder();

    /// Bounds in seconds, for what takes from half a millisecond to ten seconds.
    public static double[] seconds() {
        return SECONDS.clone();
    }

    /// @param bounds checked
    Histogram(double... bounds) {
        this.bounds = bounds;
        this.buckets = Stream.generate(LongAdder::new).limit(bounds.length + 1L).toArray(LongAdder[]::new);
    }

    /// @throws IllegalArgumentException if they do not ascend, or are none or too many
    static double[] checked(double... bounds) {
        boolean good = bounds.length > 0 && bounds.length <= MAX_BOUNDS && Double.isFinite(bounds[0]);
        for (int i = 1; i < bounds.length; i++) {
            good &= bounds[i] > bounds[i - 1] && Double.isFinite(bounds[i]);
        }
        if (!good) {
            throw new IllegalArgumentException(
                    "A histogram takes 1 to %d bounds, each above the one before it.".formatted(MAX_BOUNDS));
        }
        return bounds.clone();
    }

    /// What is no number is not counted.
    public void record(double value) {
        if (Double.isNaN(value)) {
            return;
        }
        int bucket = 0;
        while (bucket < bounds.length && value > bounds[bucket]) {
            bucket++;
        }
        buckets[bucket].increment();
        sum.add(value);
    }

    /// In seconds.
    public void record(Duration value) {
        record(value.toNanos() / 1e9);
    }

    @Override
    public void read(Map<String, String> labels, Consumer<Sample> samples) {
        long count = 0;
        for (int i = 0; i < buckets.length; i++) {
            count += buckets[i].sum();
            Map<String, String> bucket = new LinkedHashMap<>(labels);
            bucket.put("le", i == bounds.length ? "+Inf" : Double.toString(bounds[i]));
            samples.accept(new Sample("_bucket", bucket, count));
        }
        samples.accept(new Sample("_sum", labels, sum.sum()));
        samples.accept(new Sample("_count", labels, count));
    }
}
