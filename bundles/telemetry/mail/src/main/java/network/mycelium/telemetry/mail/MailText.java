package network.mycelium.telemetry.mail;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.node.command.TerminalText;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.NotifiedAlert;
import network.mycelium.telemetry.series.Labels;

/// The subject and the body of a notification, as plain text with control characters escaped.
final class MailText {
    private static final int MAX_ALERTS = 100;
    private static final int MAX_SUBJECT = 200;
    private static final int MAX_VALUE = 2000;
    private static final String ALERT_NAME = "alertname";

    private MailText() {}

    /// Such as `[FIRING:2] DiskFillsUp elm`. It starts as Alertmanager's subjects do, so mail filters keep working.
    static String subject(Notification notification) {
        Set<String> words = new LinkedHashSet<>();
        words.add(notification.firing() ? "[FIRING:" + firing(notification) + "]" : "[RESOLVED]");
        words.add(common(notification, ALERT_NAME));
        words.addAll(notification.groupLabels().toMap().values());
        words.add(common(notification, Labels.NODE));
        words.remove("");
        return TerminalText.line(cut(String.join(" ", words), MAX_SUBJECT));
    }

    private static long firing(Notification notification) {
        return notification.alerts().stream().filter(NotifiedAlert::firing).count();
    }

    /// Empty if the alerts differ in this label.
    private static String common(Notification notification, String label) {
        List<String> values = notification.alerts().stream()
                .map(alert -> alert.labels().get(label))
                .distinct()
                .toList();
        return values.size() == 1 ? values.getFirst() : "";
    }

    static String body(Notification notification) {
        int count = notification.alerts().size();
        long firing = firing(notification);
        var text = new StringBuilder(firing + " firing, " + (count - firing) + " resolved\n");
        notification.alerts().stream()
                .sorted(Comparator.comparing(alert -> !alert.firing()))
                .limit(MAX_ALERTS)
                .forEach(alert -> append(text, alert));
        if (count > MAX_ALERTS) {
            text.append("\nAnd " + (count - MAX_ALERTS) + " more. `mycelium alert list` shows all that fire.\n");
        }
        return text.toString();
    }

    private static void append(StringBuilder text, NotifiedAlert alert) {
        text.append(alert.firing() ? "\nFIRING " : "\nRESOLVED ")
                .append(TerminalText.line(cut(alert.labels().get(ALERT_NAME), MAX_VALUE)))
                .append('\n');
        alert.annotations().forEach((name, value) -> field(text, name, value));
        field(text, "started", time(alert.startsAt()));
        alert.endsAt().ifPresent(end -> field(text, "ended", time(end)));
        alert.labels().without(ALERT_NAME).toMap().forEach((name, value) -> field(text, name, value));
    }

    /// Further lines are indented, so that a value cannot pass for another field or alert.
    private static void field(StringBuilder text, String name, String value) {
        List<String> lines =
                cut(value, MAX_VALUE).lines().map(TerminalText::line).toList();
        text.append("  ")
                .append(TerminalText.line(cut(name, MAX_VALUE)))
                .append(": ")
                .append(String.join("\n      ", lines))
                .append('\n');
    }

    private static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String cut(String text, int limit) {
        return text.codePointCount(0, text.length()) <= limit
                ? text
                : text.substring(0, text.offsetByCodePoints(0, limit)) + "…";
    }
}
