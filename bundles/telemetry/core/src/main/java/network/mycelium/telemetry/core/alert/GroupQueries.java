package network.mycelium.telemetry.core.alert;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.core.wire.AlertEntry;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;

/// Runs the queries of one group, and stores the series that it produces. One evaluation at a time.
final class GroupQueries {
    private static final int MAX_ERROR = 500;

    private final TimeSeries series;
    private final AlertCluster cluster;
    /// The series that each recording rule wrote last, which need a stale marker when they end.
    private final Map<String, Set<Labels>> recorded = new HashMap<>();

    GroupQueries(TimeSeries series, AlertCluster cluster) {
        this.series = series;
        this.cluster = cluster;
    }

    /// @param alerts the group's state before this evaluation
    List<RuleResult> run(RuleGroup group, long time, List<AlertEntry> alerts) {
        List<RuleResult> results = new ArrayList<>();
        for (Rule rule : group.rules()) {
            try {
                results.add(run(group, rule, time - group.queryOffset(), alerts));
            } catch (QueryException | IllegalStateException e) {
                String error = String.valueOf(e.getMessage());
                results.add(RuleResult.failed(rule, error.substring(0, Math.min(error.length(), MAX_ERROR))));
            }
        }
        return results;
    }

    static QueryScope scope(RuleGroup group) {
        return group.perNode() || group.id().equals(BuiltInRules.MEMBERS) ? QueryScope.NODE : QueryScope.NETWORK;
    }

    private RuleResult run(RuleGroup group, Rule rule, long time, List<AlertEntry> alerts) {
        QueryResult result = series.query(rule.expression(), time, scope(group));
        if (group.limit() > 0 && result.series().size() > group.limit()) {
            return RuleResult.failed(rule, "The result exceeds the group's limit of %d.".formatted(group.limit()));
        }
        Map<Labels, Series> matches = new TreeMap<>();
        String node = group.perNode() ? cluster.name(cluster.self()) : "";
        for (Series found : result.series()) {
            Labels labels = labels(rule, found, node);
            if (matches.put(labels, found) != null) {
                return RuleResult.failed(rule, "Several series of the result get the same labels from the rule.");
            }
        }
        if (rule.recording()) {
            return new RuleResult(rule, record(rule, matches, time), Map.of(), Set.of(), Set.of());
        }
        Set<String> down = new TreeSet<>(result.missing());
        if (scope(group) == QueryScope.NETWORK) {
            cluster.members().forEach((name, alive) -> {
                if (!alive) {
                    down.add(name);
                }
            });
        }
        List<AlertEntry> unmatched = alerts.stream()
                .filter(entry -> Entries.isFiring(entry) && entry.getRule().equals(rule.key()))
                .filter(entry -> !matches.containsKey(Entries.labels(entry)))
                .toList();
        return new RuleResult(
                rule, "", matches, down, new MissingSeries(series, scope(group), rule, time).of(unmatched));
    }

    private static Labels labels(Rule rule, Series found, String node) {
        Map<String, String> labels = new HashMap<>(found.labels().toMap());
        labels.remove(Labels.NAME);
        labels.putIfAbsent(Labels.NODE, node);
        rule.labels()
                .forEach((name, template) -> labels.put(
                        name, rule.recording() ? template.text() : template.expand(found.labels(), found.value(0))));
        labels.put(rule.recording() ? Labels.NAME : Alert.NAME, rule.name());
        return Labels.of(labels);
    }

    /// @return why samples were refused; empty if none was
    private String record(Rule rule, Map<Labels, Series> matches, long time) {
        List<Sample> samples = new ArrayList<>();
        matches.forEach((labels, found) -> samples.add(new Sample(labels, time, found.value(0))));
        recorded.getOrDefault(rule.key(), Set.of()).stream()
                .filter(labels -> !matches.containsKey(labels))
                .forEach(labels -> samples.add(new Sample(labels, time, Sample.STALE)));
        recorded.put(rule.key(), Set.copyOf(matches.keySet()));
        return samples.isEmpty() ? "" : series.record(samples).reason();
    }

    /// Writes the series `ALERTS`. The states tell which series end, also those that an earlier evaluator began.
    void recordAlerts(List<AlertEntry> before, List<AlertEntry> after, long time) {
        Map<Labels, Double> values = new HashMap<>();
        before.stream().filter(Entries::isActive).forEach(entry -> values.put(alertSeries(entry), Sample.STALE));
        after.stream().filter(Entries::isActive).forEach(entry -> values.put(alertSeries(entry), 1.0));
        if (!values.isEmpty()) {
            series.record(values.entrySet().stream()
                    .map(value -> new Sample(value.getKey(), time, value.getValue()))
                    .toList());
        }
    }

    private static Labels alertSeries(AlertEntry entry) {
        return Entries.labels(entry)
                .with(Labels.NAME, "ALERTS")
                .with("alertstate", Entries.isFiring(entry) ? "firing" : "pending");
    }
}
