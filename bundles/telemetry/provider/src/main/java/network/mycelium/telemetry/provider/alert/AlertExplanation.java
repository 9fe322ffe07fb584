package network.mycelium.telemetry.provider.alert;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.core.alert.MergedAlerts;
import network.mycelium.telemetry.core.alert.Route;
import network.mycelium.telemetry.core.alert.Rule;
import network.mycelium.telemetry.core.alert.Selectors;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryScope;

/// The response of `alert why`: a rule, the series that it reads, its alerts, and what each channel does with them.
final class AlertExplanation {
    static final String SHAPE = "[rule, group, expression, forSeconds:number, evaluator, errors:record,"
            + " selectors:records, alerts:records]";

    private static final int MAX_SHOWN = 10;

    private final AlertNode node;
    private final Predicate<Alert> filter;
    private final String member;
    private final Instant now;
    private final List<Route> routes;
    private final StringBuilder text = new StringBuilder();

    /// @param member limits the count of series to one node; empty for all
    AlertExplanation(AlertNode node, Predicate<Alert> filter, String member) {
        this.node = node;
        this.filter = filter;
        this.member = member;
        now = Instant.ofEpochMilli(node.now());
        routes = node.channels().stream().map(Route::new).toList();
    }

    Shown of(List<MergedAlerts.RuleState> states) {
        List<Map<String, Object>> data = new ArrayList<>();
        states.forEach(state -> data.add(rule(state)));
        return new Shown(text.toString().strip(), data);
    }

    private Map<String, Object> rule(MergedAlerts.RuleState state) {
        Rule rule = state.rule();
        String evaluator = node.members.evaluatorName(state.group());
        Map<String, Object> facts =
                AlertText.fields("rule", rule.name() + " in " + state.group().id());
        facts.put("expression", rule.expression().strip());
        facts.put("for", AlertText.exact(rule.pending()));
        facts.put("evaluator", evaluator);
        state.errors().forEach((name, error) -> facts.put("error on " + name, error));
        List<Map<String, Object>> selectors = PromQl.selectors(rule.expression()).stream()
                .distinct()
                .limit(MAX_SHOWN)
                .map(this::selector)
                .toList();
        facts.put(
                "reads",
                selectors.stream()
                        .map(one ->
                                one.get("selector") + ": " + one.getOrDefault("error", one.get("series") + " series"))
                        .toList());
        text.append(Table.single(facts).text()).append("\n\n");
        List<Alert> alerts = state.active().stream().filter(filter).toList();
        describe(state, alerts);
        Map<String, Object> data =
                AlertText.fields("rule", rule.name(), "group", state.group().id());
        data.putAll(AlertText.fields("expression", rule.expression(), "forSeconds", rule.pending() / 1e3));
        data.putAll(AlertText.fields("evaluator", evaluator, "errors", state.errors(), "selectors", selectors));
        data.put("alerts", alerts.stream().map(this::data).toList());
        return data;
    }

    private Map<String, Object> selector(List<LabelMatcher> matchers) {
        String selector = Selectors.text(matchers);
        Map<String, Object> data = AlertText.fields(
                "selector",
                selector.replaceFirst("^\\{__name__=\"([\\w:]+)\"(, )?", "$1{").replaceFirst("\\{}$", ""));
        try {
            data.put(
                    "series",
                    node.series().query(selector, node.now(), QueryScope.NETWORK).series().stream()
                            .map(series -> series.labels().get(Labels.NODE))
                            .filter(name -> member.isEmpty() || name.equals(member))
                            .count());
        } catch (QueryException e) {
            data.put("error", e.getMessage());
        }
        return data;
    }

    private void describe(MergedAlerts.RuleState state, List<Alert> alerts) {
        if (state.rule().recording()) {
            text.append("This is a recording rule, which has no alerts.\n\n");
        } else if (alerts.isEmpty()) {
            text.append(
                    state.errors().isEmpty()
                            ? "No alert: the expression had no matching result at its last evaluation.\n\n"
                            : "No alert: the rule fails.\n\n");
        }
        alerts.stream().limit(MAX_SHOWN).forEach(this::describe);
        if (alerts.size() > MAX_SHOWN) {
            text.append("%d more alerts are not shown. Select some with --node or --match.\n\n"
                    .formatted(alerts.size() - MAX_SHOWN));
        }
    }

    private void describe(Alert alert) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("alert", alert.labels().toString());
        facts.put("state", AlertText.state(alert) + " for " + AlertText.age(AlertText.since(alert), now));
        facts.put("value", PromQl.number(alert.value()));
        facts.put("detail", AlertText.detail(alert));
        alert.acknowledgement()
                .ifPresent(ack -> facts.put(
                        "acknowledged", "on " + ack.member() + (ack.comment().isEmpty() ? "" : ": " + ack.comment())));
        facts.put(
                "channels",
                routes.isEmpty()
                        ? List.of("none; create one with `alert channel`")
                        : routes.stream()
                                .map(route -> route.channel().name() + ": " + reason(route, alert))
                                .toList());
        text.append(Table.single(facts).text()).append("\n\n");
    }

    private Map<String, Object> data(Alert alert) {
        Map<String, Object> data = AlertText.data(alert);
        Map<String, String> channels = new TreeMap<>();
        routes.forEach(route -> channels.put(route.channel().name(), reason(route, alert)));
        data.put("channels", channels);
        return data;
    }

    private String reason(Route route, Alert alert) {
        Instant sent = alert.notified().get(route.channel().name());
        String delivery = sent == null ? "not sent" : "sent " + AlertText.age(sent, now) + " ago";
        return delivery + "; "
                + switch (route.verdict(alert, now)) {
                    case NEW, REPEAT -> "a delivery is due; `alert channels` shows errors";
                    case SENT ->
                        "repeats in "
                                + AlertText.remaining(
                                        now, sent.plus(route.channel().repeat()));
                    case PENDING -> "the alert is pending";
                    case BELOW_SEVERITY ->
                        "the channel's lowest severity is "
                                + route.channel().least().text();
                    case NOT_MATCHED ->
                        "the channel requires " + Selectors.text(route.channel().match());
                    case SILENCED -> "silenced by " + String.join(", ", alert.silences());
                    case ACKNOWLEDGED -> "the alert is acknowledged";
                    case WAITING -> "escalates in " + AlertText.remaining(now, route.escalation(alert));
                    case QUIET -> "the channel has quiet hours";
                };
    }
}
