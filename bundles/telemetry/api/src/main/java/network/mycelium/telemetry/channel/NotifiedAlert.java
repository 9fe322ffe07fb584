package network.mycelium.telemetry.channel;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.telemetry.series.Labels;

/// One alert in a notification. Its labels and annotations are untrusted text. Immutable.
///
/// @param annotations with their templates expanded; ordered by name
/// @param firing false if the alert has resolved
/// @param endsAt when it resolved; empty while it fires
/// @param fingerprint identifies the labels
public record NotifiedAlert(
        Labels labels,
        Map<String, String> annotations,
        boolean firing,
        Instant startsAt,
        Optional<Instant> endsAt,
        String fingerprint) {
    /// Copies the annotations.
    public NotifiedAlert {
        annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
    }
}
