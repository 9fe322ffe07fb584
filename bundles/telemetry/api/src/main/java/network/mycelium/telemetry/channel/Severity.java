package network.mycelium.telemetry.channel;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// How urgent an alert is, in ascending order.
public enum Severity {
    INFO,
    WARNING,
    ERROR,
    CRITICAL,
    FATAL;

    /// The label that holds an alert's severity.
    public static final String LABEL = "severity";

    /// The severity with this name in any letter case; empty for any other text.
    public static Optional<Severity> parse(String text) {
        return Arrays.stream(values())
                .filter(severity -> severity.name().equalsIgnoreCase(text))
                .findFirst();
    }

    /// The name in lower case, as labels and commands write it.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
