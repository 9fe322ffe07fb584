package network.mycelium.telemetry.core.notify;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.NotifiedAlert;
import network.mycelium.telemetry.core.wire.DeliveryAlert;
import network.mycelium.telemetry.core.wire.DeliveryRecord;
import network.mycelium.telemetry.series.Labels;

/// Compares, merges and encodes the notifications of one group.
public final class Notifications {
    /// What a receiver learns about an alert. Annotations are left out, because they change with each value.
    private record Event(String fingerprint, long startsAt, boolean firing) {
        static Event of(NotifiedAlert alert) {
            return new Event(alert.fingerprint(), alert.startsAt().toEpochMilli(), alert.firing());
        }
    }

    private Notifications() {}

    /// The newer notification, and the resolved alerts of the older one that it does not mention.
    public static Notification merge(Notification older, Notification newer) {
        Set<String> mentioned =
                newer.alerts().stream().map(NotifiedAlert::fingerprint).collect(Collectors.toSet());
        List<NotifiedAlert> alerts = new ArrayList<>(newer.alerts());
        older.alerts().stream()
                .filter(alert -> !alert.firing() && !mentioned.contains(alert.fingerprint()))
                .forEach(alerts::add);
        return new Notification(newer.groupKey(), newer.groupLabels(), alerts);
    }

    /// What remains to be sent of a notification after another one was delivered. It has no alerts if nothing is new.
    public static Notification remainder(Notification delivered, Notification next) {
        Set<Event> known = delivered.alerts().stream().map(Event::of).collect(Collectors.toSet());
        boolean news = next.alerts().stream().anyMatch(alert -> !known.contains(Event.of(alert)));
        return filter(next, alert -> news && (alert.firing() || !known.contains(Event.of(alert))));
    }

    /// The notification with only the alerts that pass a test.
    public static Notification filter(Notification notification, Predicate<NotifiedAlert> keep) {
        return new Notification(
                notification.groupKey(),
                notification.groupLabels(),
                notification.alerts().stream().filter(keep).toList());
    }

    /// The stored form, without its time.
    public static DeliveryRecord encode(String channel, Notification notification, long queued) {
        DeliveryRecord.Builder record = DeliveryRecord.newBuilder()
                .setChannel(channel)
                .setGroupKey(notification.groupKey())
                .putAllGroupLabels(notification.groupLabels().toMap())
                .setQueued(queued);
        for (NotifiedAlert alert : notification.alerts()) {
            DeliveryAlert.Builder stored = DeliveryAlert.newBuilder()
                    .putAllLabels(alert.labels().toMap())
                    .putAllAnnotations(alert.annotations())
                    .setFiring(alert.firing())
                    .setStartsAt(alert.startsAt().toEpochMilli())
                    .setFingerprint(alert.fingerprint());
            alert.endsAt().ifPresent(end -> stored.setEndsAt(end.toEpochMilli()));
            record.addAlerts(stored);
        }
        return record.build();
    }

    /// The notification of a stored record.
    public static Notification decode(DeliveryRecord record) {
        return new Notification(
                record.getGroupKey(),
                Labels.of(record.getGroupLabelsMap()),
                record.getAlertsList().stream()
                        .map(alert -> new NotifiedAlert(
                                Labels.of(alert.getLabelsMap()),
                                alert.getAnnotationsMap(),
                                alert.getFiring(),
                                Instant.ofEpochMilli(alert.getStartsAt()),
                                alert.hasEndsAt()
                                        ? Optional.of(Instant.ofEpochMilli(alert.getEndsAt()))
                                        : Optional.empty(),
                                alert.getFingerprint()))
                        .toList());
    }
}
