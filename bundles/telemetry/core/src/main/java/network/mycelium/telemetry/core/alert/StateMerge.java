package network.mycelium.telemetry.core.alert;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.telemetry.core.wire.AlertEntry;
import network.mycelium.telemetry.core.wire.AlertRecord;
import network.mycelium.telemetry.series.Labels;

/// Merges the states that members wrote for one group without knowing of each other, as in a partition. In doubt the
/// result causes another message rather than none.
final class StateMerge {
    private record Identity(String rule, Labels labels) {}

    private StateMerge() {}

    static AlertRecord of(List<AlertRecord> states) {
        if (states.size() <= 1) {
            return states.isEmpty() ? AlertRecord.getDefaultInstance() : states.getFirst();
        }
        AlertRecord.Builder merged = AlertRecord.newBuilder();
        Map<Identity, SortedMap<Long, AlertEntry>> episodes = new LinkedHashMap<>();
        for (AlertRecord state : states) {
            merged.putAllErrors(state.getErrorsMap());
            for (AlertEntry entry : state.getAlertsList()) {
                episodes.computeIfAbsent(new Identity(entry.getRule(), Entries.labels(entry)), _ -> new TreeMap<>())
                        .merge(entry.getActiveAt(), entry, StateMerge::both);
            }
        }
        for (SortedMap<Long, AlertEntry> ofAlert : episodes.values()) {
            List<AlertEntry> resolved = ofAlert.values().stream()
                    .filter(entry -> !Entries.isActive(entry))
                    .toList();
            merged.addAllAlerts(resolved);
            ofAlert.values().stream()
                    .filter(Entries::isActive)
                    .reduce(StateMerge::both)
                    .ifPresent(entry -> merged.addAlerts(afterResolutions(entry, resolved)));
        }
        return merged.build();
    }

    /// A resolution wins, because the next evaluation starts the alert again if it still matches.
    private static AlertEntry both(AlertEntry first, AlertEntry second) {
        AlertEntry base = second.getResolvedAt() > first.getResolvedAt() ? second : first;
        AlertEntry other = base == first ? second : first;
        AlertEntry.Builder merged = base.toBuilder();
        if (base.getFiredAt() == 0 || (other.getFiredAt() != 0 && other.getFiredAt() < base.getFiredAt())) {
            merged.setFiredAt(other.getFiredAt());
        }
        if (base.getAcknowledgedBy().isEmpty()) {
            merged.setAcknowledgedBy(other.getAcknowledgedBy()).setComment(other.getComment());
        }
        Set<String> closed = new TreeSet<>(base.getClosedList());
        closed.addAll(other.getClosedList());
        other.getNotifiedMap().forEach((channel, time) -> {
            merged.putNotified(channel, Math.max(time, base.getNotifiedOrDefault(channel, 0)));
            if (time > base.getResolvedAt() && Entries.isOpen(other, channel)) {
                closed.remove(channel);
            }
        });
        return merged.clearClosed().addAllClosed(closed).build();
    }

    /// A channel whose last message was a resolution has to receive the firing alert again.
    private static AlertEntry afterResolutions(AlertEntry active, List<AlertEntry> resolved) {
        AlertEntry.Builder next = active.toBuilder();
        for (AlertEntry ended : resolved) {
            ended.getClosedList().stream()
                    .filter(channel -> active.getNotifiedOrDefault(channel, 0) < ended.getResolvedAt())
                    .forEach(next::removeNotified);
        }
        return next.build();
    }
}
