package network.mycelium.node.metrics;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// One metric at one moment, as Prometheus takes it.
///
/// @param name with its unit: `mycelium_blocks_read_bytes_total`
/// @param help what it tells, in a sentence
public record Metric(String name, Type type, String help, List<Sample> samples) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

    /// What its values mean.
    public enum Type {
        /// Only grows, from zero when its bundle starts; its name ends in `_total`.
        COUNTER,
        /// Goes up and down.
        GAUGE,
        /// Counts values by their size.
        HISTOGRAM
    }

    /// One value.
    ///
    /// @param suffix after the name of the metric: `_bucket`, `_sum` and `_count` of a histogram, else empty
    /// @param labels in their order
    public record Sample(String suffix, Map<String, String> labels, double value) {
        /// @throws IllegalArgumentException if a label has a name that Prometheus refuses, with all other metrics
        public Sample {
            for (String label : labels.keySet()) {
                if (!NAME.matcher(label).matches()) {
                    throw new IllegalArgumentException(
                            "\"%s\" names no label: it has letters, digits and '_'.".formatted(label));
                }
            }
        }
    }

    /// @throws IllegalArgumentException if the name is none of its type
    public Metric {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "\"%s\" names no metric: it has letters, digits and '_', as mycelium_dials_total.".formatted(name));
        }
        if (type == Type.COUNTER != name.endsWith("_total")) {
            throw new IllegalArgumentException(
                    "The name of a counter ends in _total, and that of nothing else; not so " + name + ".");
        }
        samples = List.copyOf(samples);
    }

    /// @throws IllegalArgumentException if it names no label
    static String label(String name) {
        if (!NAME.matcher(name).matches() || name.startsWith("__") || name.equals("le")) {
            throw new IllegalArgumentException(
                    "\"%s\" names no label: it has letters, digits and '_', and is not le.".formatted(name));
        }
        return name;
    }
}
