package network.mycelium.telemetry.core.promql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.core.series.SeriesSource;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.Series;

/// The series of a test script, written as in Prometheus's `promqltest`: `up{job="a"} 0+10x3 _ stale`.
final class ScriptData implements SeriesSource {
    private record Found(Labels labels, Series read) implements Selected {}

    /// A line of a script. A step without a value is null.
    record Line(Labels labels, List<Double> values) {
        static Line parse(String text) {
            int brace = text.lastIndexOf('}');
            boolean scalar = brace < 0 && !text.contains(" ") && !text.contains("\t");
            int end = brace >= 0 ? brace + 1 : scalar ? 0 : text.split("\\s", 2)[0].length();
            List<Double> values = new ArrayList<>();
            Arrays.stream(text.substring(end).strip().split("\\s+")).forEach(item -> expand(item, values));
            return new Line(labelsOf(text.substring(0, end)), values);
        }
    }

    private final Map<Labels, TreeMap<Long, Double>> series = new TreeMap<>();
    private final Set<Labels> withNativeSamples = new HashSet<>();
    private final Set<Labels> convertedHistograms = new HashSet<>();

    static Labels labelsOf(String selector) {
        Map<String, String> labels = new HashMap<>();
        if (!selector.isEmpty() && !selector.equals("{}")) {
            PromQl.selector(selector).forEach(matcher -> labels.put(matcher.name(), matcher.value()));
        }
        return Labels.of(labels);
    }

    private static void expand(String item, List<Double> values) {
        String[] parts = item.split("x", 2);
        if (parts[0].equals("_")) {
            values.addAll(Collections.nCopies(parts.length == 1 ? 1 : Integer.parseInt(parts[1]), null));
            return;
        }
        String[] terms = parts[0].split("(?<=[^eE])(?=[+-])", 2);
        double value = number(terms[0]);
        values.add(value);
        for (int i = parts.length == 1 ? 0 : Integer.parseInt(parts[1]); i > 0; i--) {
            value += terms.length == 1 ? 0 : number(terms[1]);
            values.add(value);
        }
    }

    private static double number(String text) {
        return text.equals("stale")
                ? Sample.STALE
                : Double.parseDouble(text.replaceAll("(?i)inf", "Infinity").replaceAll("(?i)nan", "NaN"));
    }

    /// @param converted whether Prometheus also makes a native histogram of the buckets
    void load(String text, long interval, boolean converted) {
        // A node refuses native histograms, and stores the floats between them.
        Line line = Line.parse(text.replaceAll("\\{\\{.*?}}", "_"));
        if (text.contains("{{")) {
            withNativeSamples.add(line.labels);
        }
        for (int i = 0; i < line.values.size(); i++) {
            if (line.values.get(i) != null) {
                series.computeIfAbsent(line.labels, _ -> new TreeMap<>()).put(i * interval, line.values.get(i));
            }
        }
        String name = line.labels.metric();
        if (converted && name.endsWith("_bucket")) {
            convertedHistograms.add(line.labels.without("le").with(Labels.NAME, name.replaceFirst("_bucket$", "")));
        }
    }

    boolean hasNativeSamples(List<LabelMatcher> matchers) {
        return withNativeSamples.stream().anyMatch(new LabelFilter(matchers));
    }

    /// Whether a series has both kinds of samples, so that a native histogram can hide a float.
    boolean hasMixedSamples(List<LabelMatcher> matchers) {
        return withNativeSamples.stream().filter(series::containsKey).anyMatch(new LabelFilter(matchers));
    }

    boolean hasConvertedHistogram(List<LabelMatcher> matchers) {
        return convertedHistograms.stream().anyMatch(new LabelFilter(matchers));
    }

    List<String> convertedNames() {
        return convertedHistograms.stream().map(Labels::metric).distinct().toList();
    }

    /// Gives exactly the period, so that a query fails if it asks for too little.
    @Override
    public List<Selected> select(List<LabelMatcher> matchers, long from, long to) {
        LabelFilter filter = LabelFilter.metered(matchers);
        List<Selected> found = new ArrayList<>();
        series.forEach((labels, all) -> {
            if (filter.test(labels)) {
                Map<Long, Double> samples = all.subMap(from, true, to, true);
                long[] times = samples.keySet().stream().mapToLong(t -> t).toArray();
                double[] values = samples.values().stream().mapToDouble(v -> v).toArray();
                found.add(new Found(labels, new Series(labels, times, values, times.length)));
            }
        });
        return found;
    }
}
