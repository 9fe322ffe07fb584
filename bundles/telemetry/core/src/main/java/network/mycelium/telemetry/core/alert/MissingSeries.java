package network.mycelium.telemetry.core.alert;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.core.wire.AlertEntry;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;

/// Tells the alerts whose data has ended from those whose condition has, when a rule no longer matches them.
record MissingSeries(TimeSeries series, QueryScope scope, Rule rule, long time) {
    /// How far back an instant selector looks.
    private static final long LOOKBACK = Duration.ofMinutes(5).toMillis();
    /// Limits the search for earlier series, which repeats while an alert is held.
    private static final long HISTORY = Duration.ofHours(1).toMillis();

    /// The alerts for which no selector has a series, or one selector has lost its series. A selector that never had
    /// one is normal in rules with `or` and `unless`.
    Set<Labels> of(List<AlertEntry> unmatched) {
        Set<Labels> lost = new HashSet<>();
        if (unmatched.isEmpty()) {
            return lost;
        }
        List<Labels> alerts = unmatched.stream().map(Entries::labels).toList();
        long fired = unmatched.stream().mapToLong(AlertEntry::getFiredAt).min().orElseThrow();
        long from = Math.clamp(fired, time - HISTORY - rule.keepFiring(), time) - LOOKBACK;
        Set<List<LabelMatcher>> selectors = new LinkedHashSet<>(PromQl.selectors(rule.expression()));
        Map<List<LabelMatcher>, Long> ranges = PromQl.ranges(rule.expression());
        Set<Labels> withoutAny = new HashSet<>(selectors.isEmpty() ? List.of() : alerts);
        for (List<LabelMatcher> selector : selectors) {
            List<Series> present = present(selector, ranges.getOrDefault(selector, LOOKBACK));
            List<Labels> without =
                    alerts.stream().filter(alert -> !has(present, alert)).toList();
            withoutAny.retainAll(Set.copyOf(without));
            if (!without.isEmpty() && selectors.size() > 1) {
                List<Series> earlier = series.find(selector, from, time, scope).series();
                without.stream().filter(alert -> has(earlier, alert)).forEach(lost::add);
            }
        }
        lost.addAll(withoutAny);
        return lost;
    }

    /// A short range runs empty long before an instant selector does, and a rate needs two samples.
    private List<Series> present(List<LabelMatcher> selector, long range) {
        if (range >= LOOKBACK) {
            return series.query(Selectors.text(selector), time, scope).series();
        }
        return series.query(Selectors.text(selector) + "[" + range + "ms]", time, scope).series().stream()
                .filter(found -> found.size() > 1)
                .toList();
    }

    private boolean has(List<Series> candidates, Labels alert) {
        return candidates.stream().anyMatch(candidate -> agree(alert, candidate.labels()));
    }

    private boolean agree(Labels alert, Labels candidate) {
        for (int i = 0; i < alert.size(); i++) {
            String name = alert.name(i);
            String value = candidate.get(name);
            boolean fromRule = name.equals(Alert.NAME) || rule.labels().containsKey(name);
            if (!fromRule && !value.isEmpty() && !value.equals(alert.value(i))) {
                return false;
            }
        }
        return true;
    }
}
