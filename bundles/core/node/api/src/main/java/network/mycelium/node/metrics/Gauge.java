package network.mycelium.node.metrics;

import java.util.Map;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.Consumer;
import network.mycelium.node.metrics.Metric.Sample;

/// What goes up and down, such as requests that are being served. What can be read when it is asked for needs none:
/// [Metrics#gauge(String, String, java.util.function.DoubleSupplier)].
public final class Gauge implements Series {
    private final DoubleAdder value = new DoubleAdder();

    Gauge() {}

    /// @param change less than zero if it goes down
    public void add(double change) {
        value.add(change);
    }

    @Override
    public void read(Map<String, String> labels, Consumer<Sample> samples) {
        samples.accept(new Sample("", labels, value.sum()));
    }
}
