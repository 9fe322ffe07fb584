package network.mycelium.node.metrics;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.node.metrics.Metric.Sample;

/// A metric that is kept apart by labels, such as the bytes of each protocol. It has [#MAX_SERIES] sets of labels at
/// most; what comes with others beyond that is counted together, under [#OTHERS] for each label. Thread-safe;
/// who counts often keeps what [#with] gives.
///
/// @param <S> a [Counter], a [Gauge] or a [Histogram]
public final class Labelled<S> {
    /// Sets of labels at most.
    public static final int MAX_SERIES = 500;
    /// Stands for all values for which there is no room.
    public static final String OTHERS = "others";

    private static final int MAX_VALUE = 200;

    private final List<String> labels;
    private final Supplier<S> maker;
    private final Map<List<String>, S> series = new ConcurrentHashMap<>();

    Labelled(Supplier<S> maker, String... labels) {
        this.labels = List.of(labels).stream().map(Metric::label).toList();
        this.maker = maker;
    }

    /// What is counted under some labels.
    ///
    /// @param values one for each label, in their order; what is longer than 200 characters is cut
    /// @throws IllegalArgumentException if there are more or fewer
    public S with(String... values) {
        if (values.length != labels.size()) {
            throw new IllegalArgumentException(
                    "%d labels take as many values, not %d: %s".formatted(labels.size(), values.length, labels));
        }
        List<String> key = List.of(values).stream().map(Labelled::cut).toList();
        S there = series.get(key);
        return there != null ? there : added(key);
    }

    private synchronized S added(List<String> key) {
        boolean room = series.size() < MAX_SERIES - 1 || series.containsKey(key);
        return series.computeIfAbsent(room ? key : Collections.nCopies(labels.size(), OTHERS), k -> maker.get());
    }

    private static String cut(String value) {
        return value.length() <= MAX_VALUE ? value : value.substring(0, MAX_VALUE);
    }

    void read(Consumer<Sample> samples) {
        series.forEach((values, one) -> {
            Map<String, String> labelled = new LinkedHashMap<>();
            for (int i = 0; i < values.size(); i++) {
                labelled.put(labels.get(i), values.get(i));
            }
            ((Series) one).read(labelled, samples);
        });
    }
}
