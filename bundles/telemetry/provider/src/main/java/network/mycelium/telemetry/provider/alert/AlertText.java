package network.mycelium.telemetry.provider.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.alert.Silence;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.core.alert.Selectors;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.series.Labels;

/// Writes alerts and silences for people and for programs.
final class AlertText {
    static final String ALERTS = "[alert, node, severity, state, since:time, resolved:time?, detail, evaluator, group,"
            + " labels:record, annotations:record, value, acknowledgedBy, comment, silences:texts,"
            + " notified:record]";
    static final String SILENCE = "id, matchers, created:time, ends:time, member, comment";

    private static final Set<String> IN_COLUMNS = Set.of(Alert.NAME, Labels.NODE, Severity.LABEL);

    private AlertText() {}

    static Shown active(List<Alert> alerts, Instant now) {
        Table table = Table.of("alert", "node", "severity", "since", "detail");
        for (Alert alert : alerts) {
            table.row(alert.name(), node(alert), alert.severity().text(), age(since(alert), now), marked(alert));
        }
        return new Shown(alerts.isEmpty() ? "No alerts." : table.text(), data(alerts));
    }

    static Shown history(List<Alert> alerts, Instant now) {
        Table table = Table.of("alert", "node", "severity", "resolved", "lasted", "detail");
        for (Alert alert : alerts) {
            Instant resolved = alert.resolvedAt().orElseThrow();
            table.row(
                    alert.name(),
                    node(alert),
                    alert.severity().text(),
                    age(resolved, now) + " ago",
                    age(since(alert), resolved),
                    marked(alert));
        }
        return new Shown(alerts.isEmpty() ? "No resolved alerts." : table.text(), data(alerts));
    }

    static List<Map<String, Object>> data(List<Alert> alerts) {
        return alerts.stream().map(AlertText::data).toList();
    }

    static Map<String, Object> data(Alert alert) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("alert", alert.name());
        data.put("node", node(alert));
        data.put("severity", alert.severity().text());
        data.put("state", state(alert));
        data.put("since", since(alert));
        data.put("resolved", alert.resolvedAt());
        data.put("detail", detail(alert));
        data.put("evaluator", alert.evaluator());
        data.put("group", alert.group());
        data.put("labels", alert.labels().toMap());
        data.put("annotations", alert.annotations());
        // JSON has no number for NaN and the infinities.
        data.put("value", PromQl.number(alert.value()));
        data.put(
                "acknowledgedBy",
                alert.acknowledgement().map(Alert.Acknowledgement::member).orElse(""));
        data.put(
                "comment",
                alert.acknowledgement().map(Alert.Acknowledgement::comment).orElse(""));
        data.put("silences", alert.silences());
        data.put("notified", alert.notified());
        return data;
    }

    static Map<String, Object> data(Silence silence) {
        Map<String, Object> data = fields("id", silence.id(), "matchers", Selectors.text(silence.matchers()));
        data.putAll(fields("created", silence.created(), "ends", silence.ends()));
        data.putAll(fields("member", silence.member(), "comment", silence.comment()));
        return data;
    }

    /// Names and values in turn.
    static Map<String, Object> fields(Object... pairs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            fields.put(pairs[i].toString(), pairs[i + 1]);
        }
        return fields;
    }

    static String node(Alert alert) {
        return alert.labels().get(Labels.NODE);
    }

    static String state(Alert alert) {
        return alert.state().name().toLowerCase(Locale.ROOT);
    }

    static Instant since(Alert alert) {
        return alert.firedAt().orElse(alert.activeAt());
    }

    static String detail(Alert alert) {
        Labels others = alert.labels().filter(name -> !IN_COLUMNS.contains(name));
        String detail = Stream.of("detail", "summary", "description", "message")
                .map(name -> alert.annotations().getOrDefault(name, "").strip())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElseGet(() -> (others.size() == 0 ? "" : others + " ") + "value " + PromQl.number(alert.value()));
        return alert.note().isEmpty() ? detail : detail + " [" + alert.note() + "]";
    }

    private static String marked(Alert alert) {
        return detail(alert)
                + (alert.state() == Alert.State.PENDING ? " [pending]" : "")
                + (alert.acknowledgement().isPresent() ? " [acknowledged]" : "")
                + (alert.silences().isEmpty() ? "" : " [silenced]");
    }

    /// Such as `12m`, rounded down.
    static String age(Instant from, Instant to) {
        return rounded(Duration.between(from, to), Math::floor);
    }

    /// Rounded to the nearest unit, so that a new silence of four hours ends in `4h`.
    static String remaining(Instant now, Instant end) {
        return rounded(Duration.between(now, end), Math::rint);
    }

    /// As in a rule file, such as `2m30s`.
    static String exact(long millis) {
        return Duration.ofMillis(millis).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    private static String rounded(Duration time, DoubleUnaryOperator rounding) {
        double seconds = Math.max(0, time.toSeconds());
        if (seconds < 120) {
            return (long) seconds + "s";
        }
        if (seconds < 2 * 3600) {
            return (long) rounding.applyAsDouble(seconds / 60) + "m";
        }
        return seconds < 2 * 86_400
                ? (long) rounding.applyAsDouble(seconds / 3600) + "h"
                : (long) rounding.applyAsDouble(seconds / 86_400) + "d";
    }
}
