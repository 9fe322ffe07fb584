package network.mycelium.telemetry.core.alert;

import java.time.Instant;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.core.series.LabelFilter;

/// Decides whether one channel needs a message about an alert.
public final class Route {
    /// The first two call for a message.
    public enum Verdict {
        NEW,
        REPEAT,
        SENT,
        PENDING,
        BELOW_SEVERITY,
        NOT_MATCHED,
        SILENCED,
        ACKNOWLEDGED,
        /// The channel's `after` has not passed.
        WAITING,
        QUIET
    }

    private final ChannelPolicy channel;
    private final LabelFilter filter;

    public Route(ChannelPolicy channel) {
        this.channel = channel;
        filter = new LabelFilter(channel.match());
    }

    public ChannelPolicy channel() {
        return channel;
    }

    /// @param alert pending or firing
    public Verdict verdict(Alert alert, Instant now) {
        if (alert.severity().compareTo(channel.least()) < 0) {
            return Verdict.BELOW_SEVERITY;
        }
        if (!filter.test(alert.labels())) {
            return Verdict.NOT_MATCHED;
        }
        if (alert.firedAt().isEmpty()) {
            return Verdict.PENDING;
        }
        Instant sent = alert.notified().get(channel.name());
        Verdict again = sent != null && now.isBefore(sent.plus(channel.repeat())) ? Verdict.SENT : Verdict.REPEAT;
        if (sent != null && channel.keepAlive()) {
            return again;
        }
        if (!alert.silences().isEmpty()) {
            return Verdict.SILENCED;
        }
        if (alert.acknowledgement().isPresent()) {
            return Verdict.ACKNOWLEDGED;
        }
        if (sent == null && !channel.after().isZero() && now.isBefore(escalation(alert))) {
            return Verdict.WAITING;
        }
        if (channel.quiet(now, alert.severity())) {
            return Verdict.QUIET;
        }
        return sent == null ? Verdict.NEW : again;
    }

    /// When the channel receives a firing alert, unless it is acknowledged before.
    public Instant escalation(Alert alert) {
        return alert.firedAt().orElseThrow().plus(channel.after());
    }
}
