package network.mycelium.telemetry.alert;

import java.time.Instant;
import java.util.List;
import network.mycelium.telemetry.series.LabelMatcher;

/// Suppresses the notifications of matching alerts until it ends. Immutable.
///
/// @param matchers an alert satisfies all of them
/// @param member the name of the member on which it was created
public record Silence(
        String id, List<LabelMatcher> matchers, Instant created, Instant ends, String member, String comment) {
    /// Copies the matchers.
    public Silence {
        matchers = List.copyOf(matchers);
    }
}
