package network.mycelium.telemetry.core.chart;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Series;

/// Tells series apart by as few labels as possible.
public final class Legend {
    private Legend() {}

    /// The names of the labels in which some series differ, the metric's name first. For a single series, these are
    /// its labels other than that name.
    public static List<String> labels(List<Series> all) {
        var names = new TreeSet<String>();
        all.forEach(series -> names.addAll(series.labels().toMap().keySet()));
        if (all.size() > 1) {
            Labels first = all.getFirst().labels();
            names.removeIf(name ->
                    all.stream().allMatch(series -> series.labels().get(name).equals(first.get(name))));
        } else if (names.size() > 1) {
            names.remove(Labels.NAME);
        }
        return names.stream()
                .sorted((a, b) -> Boolean.compare(b.equals(Labels.NAME), a.equals(Labels.NAME)))
                .toList();
    }

    /// A series' name, such as `device=bed-1, node=elm`.
    static String name(Labels labels, List<String> shown) {
        String name = shown.stream()
                .filter(label -> !labels.get(label).isEmpty())
                .map(label -> (label.equals(Labels.NAME) ? "" : label + "=") + labels.get(label))
                .collect(Collectors.joining(", "));
        return name.isEmpty() ? "value" : name;
    }
}
