package network.mycelium.telemetry.provider.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.telemetry.core.wire.ChannelStatus;

/// Reports the channels that fail on this node.
final class ChannelHealth {
    /// A failure without a waiting notification is reported for this long, since no retry will clear it.
    private static final long RECENT_MILLIS = Duration.ofMinutes(15).toMillis();

    private ChannelHealth() {}

    static Finding look(ChannelQueues dispatcher, Instant now) {
        List<Problem> problems = new ArrayList<>();
        int queued = 0;
        for (ChannelStatus status : dispatcher.statuses()) {
            queued += status.getQueued();
            if (status.getFailed() > status.getDelivered()
                    && (status.getQueued() > 0 || now.toEpochMilli() - status.getFailed() < RECENT_MILLIS)) {
                problems.add(new Problem(
                        "The alert channel %s fails: %s".formatted(status.getChannel(), status.getError()),
                        "Fix the receiver or the channel, then run `alert test %s`.".formatted(status.getChannel())));
            }
        }
        for (String name : dispatcher.network().map(NetworkChannels::invalid).orElse(List.of())) {
            problems.add(new Problem(
                    "This node cannot read the configuration of the alert channel %s.".formatted(name),
                    "Update this node, or set the channel again with `alert channel`."));
        }
        if (!dispatcher.storageProblem().isEmpty()) {
            problems.add(new Problem(
                    "Notifications are queued only in memory: " + dispatcher.storageProblem(),
                    "Free disk space, or check the disk."));
        }
        return new Finding(
                "channels: %d; queued notifications: %d"
                        .formatted(dispatcher.channels().size(), queued),
                problems);
    }
}
