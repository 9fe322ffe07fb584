package network.mycelium.telemetry.provider.alert;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.core.alert.AlertEngine;
import network.mycelium.telemetry.core.alert.MergedAlerts;
import network.mycelium.telemetry.core.alert.Rule;
import network.mycelium.telemetry.core.alert.RuleGroup;
import network.mycelium.telemetry.core.alert.RuleSet;
import network.mycelium.telemetry.core.alert.template.Template;
import network.mycelium.telemetry.core.promql.PromQl;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The data of the routes `alerts` and `rules` of Prometheus's API. Thread-safe.
@Component(service = PrometheusAlerts.class)
public final class PrometheusAlerts {
    /// Go's zero time, which Prometheus gives for a group that it has not evaluated.
    private static final String NEVER = "0001-01-01T00:00:00Z";

    private final AlertNode node;
    private final Supplier<RuleSet> rules;

    @Activate
    public PrometheusAlerts(@Reference AlertComponent component) {
        this(component.node(), component::rules);
    }

    PrometheusAlerts(AlertNode node, Supplier<RuleSet> rules) {
        this.node = node;
        this.rules = rules;
    }

    /// The pending and firing alerts.
    public Map<String, Object> alerts() {
        return Map.of("alerts", alerts(node.alerts.active()));
    }

    /// The rule groups with their alerts.
    ///
    /// @param parameters gives the values of a request parameter
    /// @throws IllegalArgumentException if a parameter is invalid
    public Map<String, Object> rules(Function<String, List<String>> parameters) {
        Predicate<String> type = among(parameters.apply("type"));
        if (!type.test("alert") && !type.test("record")) {
            throw new IllegalArgumentException("Invalid parameter type: expected alert or record.");
        }
        Predicate<String> name = among(parameters.apply("rule_name[]"));
        Predicate<String> group = among(parameters.apply("rule_group[]"));
        Predicate<String> file = among(parameters.apply("file[]"));
        boolean withAlerts = !parameters.apply("exclude_alerts").contains("true");
        RuleSet set = rules.get();
        Map<String, List<MergedAlerts.RuleState>> groups = node
                .alerts
                .rules(set, rule -> name.test(rule.name()) && type.test(rule.recording() ? "record" : "alert"))
                .stream()
                .filter(state -> group.test(state.group().name())
                        && file.test(state.group().file()))
                .collect(Collectors.groupingBy(state -> state.group().id(), LinkedHashMap::new, Collectors.toList()));
        return Map.of(
                "groups",
                groups.values().stream()
                        .map(states -> group(set, states, withAlerts))
                        .toList());
    }

    private static Predicate<String> among(List<String> values) {
        return value -> values.stream().allMatch(String::isEmpty) || values.contains(value);
    }

    private Map<String, Object> group(RuleSet set, List<MergedAlerts.RuleState> states, boolean withAlerts) {
        RuleGroup group = states.getFirst().group();
        Optional<AlertEngine.Evaluation> last = node.engine.lastEvaluation(group);
        Map<String, Object> timing = AlertText.fields(
                "evaluationTime",
                last.map(one -> one.duration() / 1e3).orElse(0.0),
                "lastEvaluation",
                last.map(one -> Instant.ofEpochMilli(one.time()).toString()).orElse(NEVER));
        Map<String, Object> data = AlertText.fields("name", group.name(), "file", group.file());
        data.put(
                "rules",
                states.stream().map(state -> rule(state, timing, withAlerts)).toList());
        data.put("interval", set.interval(group) / 1e3);
        data.put("limit", group.limit());
        data.putAll(timing);
        return data;
    }

    private static Map<String, Object> rule(
            MergedAlerts.RuleState state, Map<String, Object> timing, boolean withAlerts) {
        Rule rule = state.rule();
        Map<String, Object> data = AlertText.fields("name", rule.name(), "query", rule.expression());
        data.put("type", rule.recording() ? "recording" : "alerting");
        data.put("labels", texts(rule.labels()));
        data.put("health", state.errors().isEmpty() ? "ok" : "err");
        state.errors().values().stream().findFirst().ifPresent(error -> data.put("lastError", error));
        data.putAll(timing);
        if (!rule.recording()) {
            data.put(
                    "state",
                    state.active().stream()
                            .max(Comparator.comparing(Alert::state))
                            .map(AlertText::state)
                            .orElse("inactive"));
            data.put("duration", rule.pending() / 1e3);
            data.put("keepFiringFor", rule.keepFiring() / 1e3);
            data.put("annotations", texts(rule.annotations()));
            data.put("alerts", withAlerts ? alerts(state.active()) : List.of());
        }
        return data;
    }

    private static Map<String, String> texts(Map<String, Template> templates) {
        Map<String, String> texts = new TreeMap<>();
        templates.forEach((name, template) -> texts.put(name, template.text()));
        return texts;
    }

    private static List<Map<String, Object>> alerts(List<Alert> alerts) {
        return alerts.stream().map(PrometheusAlerts::alert).toList();
    }

    private static Map<String, Object> alert(Alert alert) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("labels", alert.labels().toMap());
        data.put("annotations", alert.annotations());
        data.put("state", AlertText.state(alert));
        data.put("activeAt", alert.activeAt());
        data.put("value", PromQl.number(alert.value()));
        return data;
    }
}
