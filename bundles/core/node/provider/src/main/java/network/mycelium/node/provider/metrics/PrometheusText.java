package network.mycelium.node.provider.metrics;

import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;

/// The text format of Prometheus, version 0.0.4.
final class PrometheusText {
    private PrometheusText() {}

    static void write(Appendable out, Metric metric) throws IOException {
        String type = metric.type().name().toLowerCase(Locale.ROOT);
        out.append("# HELP ")
                .append(metric.name())
                .append(' ')
                .append(metric.help().replace("\\", "\\\\").replace("\n", "\\n"))
                .append("\n# TYPE ")
                .append(metric.name())
                .append(' ')
                .append(type)
                .append('\n');
        for (Sample sample : metric.samples()) {
            out.append(metric.name()).append(sample.suffix());
            labels(out, sample.labels());
            out.append(' ').append(number(sample.value())).append('\n');
        }
    }

    private static void labels(Appendable out, Map<String, String> labels) throws IOException {
        char separator = '{';
        for (Map.Entry<String, String> label : labels.entrySet()) {
            out.append(separator)
                    .append(label.getKey())
                    .append("=\"")
                    .append(label.getValue()
                            .replace("\\", "\\\\")
                            .replace("\"", "\\\"")
                            .replace("\n", "\\n"))
                    .append('"');
            separator = ',';
        }
        if (!labels.isEmpty()) {
            out.append('}');
        }
    }

    /// Whole numbers without a fraction, as people read them.
    private static String number(double value) {
        if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            return Long.toString((long) value);
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        return Double.toString(value);
    }
}
