package network.mycelium.node.metrics;

import java.util.Map;
import java.util.function.Consumer;
import network.mycelium.node.metrics.Metric.Sample;

/// The values of a metric under one set of labels.
sealed interface Series permits Counter, Gauge, Histogram {
    void read(Map<String, String> labels, Consumer<Sample> samples);
}
