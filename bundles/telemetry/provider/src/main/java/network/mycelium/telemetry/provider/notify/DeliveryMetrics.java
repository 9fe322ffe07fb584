package network.mycelium.telemetry.provider.notify;

import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Gauge;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;

/// The metrics of the channels on this node.
final class DeliveryMetrics {
    final Metrics all = new Metrics();
    final Labelled<Counter> attempts =
            all.counter("mycelium_alert_deliveries_total", "Attempts to deliver a notification.", "channel", "outcome");
    final Labelled<Counter> dropped = all.counter(
            "mycelium_alert_notifications_dropped_total",
            "Notifications that were given up without a delivery.",
            "channel",
            "reason");
    final Labelled<Gauge> queued =
            all.gauge("mycelium_alert_notifications_queued", "Notifications that wait for delivery.", "channel");
}
