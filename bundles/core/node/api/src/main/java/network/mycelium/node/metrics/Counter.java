package network.mycelium.node.metrics;

import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import network.mycelium.node.metrics.Metric.Sample;

/// Counts what happens. Made for hot paths: threads that count at the same time do not wait for each other.
public final class Counter implements Series {
    private final LongAdder count = new LongAdder();

    Counter() {}

    /// Counts one.
    public void add() {
        count.increment();
    }

    /// @param more zero or more; less is not counted, as a counter only grows
    public void add(long more) {
        if (more > 0) {
            count.add(more);
        }
    }

    @Override
    public void read(Map<String, String> labels, Consumer<Sample> samples) {
        samples.accept(new Sample("", labels, count.sum()));
    }
}
