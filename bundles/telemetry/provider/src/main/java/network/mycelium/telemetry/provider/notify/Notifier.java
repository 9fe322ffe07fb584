package network.mycelium.telemetry.provider.notify;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.core.notify.ChannelPolicy;

/// Delivers notifications to the network's channels. A thread-safe service inside the bundle.
public interface Notifier {
    /// The channels, ordered by name; none outside a network. Cheap enough to call for each evaluation.
    List<ChannelPolicy> channels();

    /// Queues a notification, and retries it with backoff. Never waits for the receiver.
    ///
    /// A channel delivers one notification at a time, the oldest first. One that fails does not
    /// block other groups. A
    /// notification replaces an undelivered one of the same group, and takes over its resolved alerts; both futures
    /// then complete together. After a restart, sending a notification again that was still queued
    /// causes no duplicate.
    ///
    /// @return completes, on any thread, when the receiver has accepted it. It fails if the channel
    /// does not exist, its
    ///     queue is full, the receiver rejects the content, a day has passed, or the component
    /// stops. Cancelling the
    ///     group's latest future drops the delivery.
    CompletableFuture<Void> send(String channel, Notification notification);
}
