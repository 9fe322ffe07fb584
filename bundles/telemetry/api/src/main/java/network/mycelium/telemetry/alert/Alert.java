package network.mycelium.telemetry.alert;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.series.Labels;

/// One alert, from the first match of its rule until it resolves. Its texts are untrusted. Immutable.
///
/// @param labels include `alertname`
/// @param annotations with their templates expanded; ordered by name
/// @param severity from the label `severity`; a warning if that is absent or unknown
/// @param value of the rule's expression at a recent match
/// @param group the rule's file and group, as `FILE/GROUP`
/// @param evaluator the name of the member that last wrote this state
/// @param note which data is missing, or why the alert resolved without data; otherwise empty
/// @param silences the IDs of the silences that match it now
/// @param notified when each channel last accepted the firing alert
public record Alert(
        Labels labels,
        Map<String, String> annotations,
        Severity severity,
        double value,
        Instant activeAt,
        Optional<Instant> firedAt,
        Optional<Instant> resolvedAt,
        String group,
        String evaluator,
        String note,
        Optional<Acknowledgement> acknowledgement,
        List<String> silences,
        Map<String, Instant> notified) {
    /// The label that holds the rule's name.
    public static final String NAME = "alertname";

    /// An alert is pending until its rule has matched for the rule's `for`.
    public enum State {
        PENDING,
        FIRING,
        RESOLVED
    }

    /// @param member the name of the member on which the alert was acknowledged
    public record Acknowledgement(String member, String comment) {}

    /// Copies the collections.
    public Alert {
        annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
        silences = List.copyOf(silences);
        notified = Collections.unmodifiableMap(new TreeMap<>(notified));
    }

    /// The rule's name.
    public String name() {
        return labels.get(NAME);
    }

    /// The state that follows from the times.
    public State state() {
        if (resolvedAt.isPresent()) {
            return State.RESOLVED;
        }
        return firedAt.isPresent() ? State.FIRING : State.PENDING;
    }
}
