package network.mycelium.node.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;

/// The metrics of one bundle. It makes one of these, registers it as a [MetricSource], and counts:
///
/// ```java
/// private final Metrics metrics = new Metrics();
/// private final Counter dials = metrics.counter("mycelium_dials_total", "Connections that were tried.");
/// ...
/// dials.add();
/// ```
///
/// Thread-safe. Names are as Prometheus has them: the capability first, the unit last, in base units (seconds,
/// bytes). Each method throws an `IllegalArgumentException` if a name is no such name, or taken.
public final class Metrics implements MetricSource {
    private record Kept(Type type, String help, Consumer<Consumer<Sample>> reader) {}

    private final Map<String, Kept> all = new ConcurrentSkipListMap<>();

    /// Counts; the name ends in `_total`.
    public Counter counter(String name, String help) {
        return one(name, Type.COUNTER, help, new Counter());
    }

    /// Counts apart for each set of labels.
    public Labelled<Counter> counter(String name, String help, String label, String... more) {
        return several(name, Type.COUNTER, help, Counter::new, label, more);
    }

    public Gauge gauge(String name, String help) {
        return one(name, Type.GAUGE, help, new Gauge());
    }

    /// What is read whenever somebody asks.
    ///
    /// @param value must not block
    public void gauge(String name, String help, DoubleSupplier value) {
        keep(name, Type.GAUGE, help, samples -> samples.accept(new Sample("", Map.of(), value.getAsDouble())));
    }

    public Labelled<Gauge> gauge(String name, String help, String label, String... more) {
        return several(name, Type.GAUGE, help, Gauge::new, label, more);
    }

    /// @param bounds the greatest value of each bucket, ascending; 100 at most
    public Histogram histogram(String name, String help, double... bounds) {
        return one(name, Type.HISTOGRAM, help, new Histogram(Histogram.checked(bounds)));
    }

    public Labelled<Histogram> histogram(String name, String help, double[] bounds, String label, String... more) {
        double[] checked = Histogram.checked(bounds);
        return several(name, Type.HISTOGRAM, help, () -> new Histogram(checked), label, more);
    }

    private <S extends Series> S one(String name, Type type, String help, S series) {
        keep(name, type, help, samples -> series.read(Map.of(), samples));
        return series;
    }

    private <S> Labelled<S> several(
            String name, Type type, String help, Supplier<S> maker, String label, String... more) {
        List<String> labels = new ArrayList<>(List.of(more));
        labels.addFirst(label);
        var labelled = new Labelled<>(maker, labels.toArray(String[]::new));
        keep(name, type, help, labelled::read);
        return labelled;
    }

    private void keep(String name, Type type, String help, Consumer<Consumer<Sample>> reader) {
        var checked = new Metric(name, type, help, List.of());
        if (all.putIfAbsent(checked.name(), new Kept(type, help, reader)) != null) {
            throw new IllegalArgumentException("There is a metric " + name + " already.");
        }
    }

    @Override
    public List<Metric> read() {
        List<Metric> metrics = new ArrayList<>();
        all.forEach((name, kept) -> {
            List<Sample> samples = new ArrayList<>();
            kept.reader().accept(samples::add);
            metrics.add(new Metric(name, kept.type(), kept.help(), samples));
        });
        return metrics;
    }
}
