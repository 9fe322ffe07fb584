package network.mycelium.telemetry.core.alert;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.core.wire.AlertEntry;
import network.mycelium.telemetry.series.Labels;

/// What follows from the fields of an [AlertEntry].
final class Entries {
    private Entries() {}

    static Labels labels(AlertEntry entry) {
        return Labels.of(entry.getLabelsMap());
    }

    static String name(AlertEntry entry) {
        return entry.getLabelsOrDefault(Alert.NAME, "");
    }

    static Severity severity(AlertEntry entry) {
        return Severity.parse(entry.getLabelsOrDefault(Severity.LABEL, "")).orElse(Severity.WARNING);
    }

    static boolean isActive(AlertEntry entry) {
        return entry.getResolvedAt() == 0;
    }

    static boolean isFiring(AlertEntry entry) {
        return isActive(entry) && entry.getFiredAt() != 0;
    }

    /// Whether a channel has received the firing alert, and not its end.
    static boolean isOpen(AlertEntry entry, String channel) {
        return entry.containsNotified(channel) && !entry.getClosedList().contains(channel);
    }

    /// Tells this alert from earlier and later ones with the same labels.
    static String episode(AlertEntry entry) {
        return episode(labels(entry), entry.getActiveAt());
    }

    static String episode(Labels labels, long activeAt) {
        return fingerprint(labels) + "@" + activeAt;
    }

    /// Alertmanager's fingerprint: FNV-1a over the names and values, each followed by the byte 255.
    static String fingerprint(Labels labels) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < labels.size(); i++) {
            hash = add(add(hash, labels.name(i)), labels.value(i));
        }
        return HexFormat.of().toHexDigits(hash);
    }

    private static long add(long start, String text) {
        long prime = 0x100000001b3L;
        long hash = start;
        for (byte each : text.getBytes(UTF_8)) {
            hash = (hash ^ (each & 255)) * prime;
        }
        return (hash ^ 255) * prime;
    }

    static Optional<Instant> time(long millis) {
        return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }
}
