package network.mycelium.telemetry.core.alert;

import java.util.Map;
import java.util.Set;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Series;

/// What the query of a rule returned.
///
/// @param error why the query failed; empty if it did not
/// @param matches by the labels of their alerts
/// @param down the members whose series are absent or old
/// @param vanished the active alerts that no longer have any series
record RuleResult(Rule rule, String error, Map<Labels, Series> matches, Set<String> down, Set<Labels> vanished) {
    static RuleResult failed(Rule rule, String error) {
        return new RuleResult(rule, error, Map.of(), Set.of(), Set.of());
    }
}
