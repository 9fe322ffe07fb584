package network.mycelium.telemetry.core.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.series.LabelMatcher;

/// Which alerts a channel receives, and when.
///
/// @param least the lowest severity
/// @param match an alert satisfies all of these
/// @param after how long an alert fires unacknowledged before the channel receives it
/// @param repeat the interval at which firing alerts are sent again
/// @param keepAlive whether the receiver takes an alert that is not repeated for resolved, as an Alertmanager does.
///     Such a channel also needs the repeats of an alert that was acknowledged after it was sent.
public record ChannelPolicy(
        String name,
        Severity least,
        List<LabelMatcher> match,
        Duration after,
        Duration repeat,
        boolean sendResolved,
        Optional<QuietHours> quietHours,
        boolean keepAlive) {
    public ChannelPolicy {
        match = List.copyOf(match);
    }

    /// A policy without quiet hours, for a receiver that needs no keep-alive.
    public ChannelPolicy(
            String name,
            Severity least,
            List<LabelMatcher> match,
            Duration after,
            Duration repeat,
            boolean sendResolved) {
        this(name, least, match, after, repeat, sendResolved, Optional.empty(), false);
    }

    /// Whether an alert of this severity has to wait for the end of the quiet hours.
    public boolean quiet(Instant now, Severity severity) {
        return quietHours.isPresent() && quietHours.get().holdsBack(now, severity);
    }
}
