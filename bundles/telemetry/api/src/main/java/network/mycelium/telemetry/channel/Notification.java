package network.mycelium.telemetry.channel;

import java.util.List;
import network.mycelium.telemetry.series.Labels;

/// One message about a group of alerts: all that fire, and those that resolved since the last message. Immutable.
///
/// @param groupKey identifies the group on all members
/// @param groupLabels the labels by which the alerts were grouped
public record Notification(String groupKey, Labels groupLabels, List<NotifiedAlert> alerts) {
    /// Copies the alerts.
    public Notification {
        alerts = List.copyOf(alerts);
    }

    /// Whether at least one alert fires.
    public boolean firing() {
        return alerts.stream().anyMatch(NotifiedAlert::firing);
    }
}
