package network.mycelium.telemetry.core.alert;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.alert.Silence;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.core.wire.AlertEntry;
import network.mycelium.telemetry.core.wire.AlertRecord;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;

/// The silences and acknowledgements in effect at one time. Immutable.
final class Suppressions {
    private record Compiled(Silence silence, LabelFilter filter) {}

    private final List<Compiled> silences = new ArrayList<>();
    private final Map<String, Alert.Acknowledgement> acknowledged = new HashMap<>();

    Suppressions(AlertRecords records, AlertCluster cluster, long now) {
        for (String subject : records.subjects(Subjects.SILENCE)) {
            // If two members have written it, one of them has ended it.
            records.siblings(subject).stream()
                    .min(Comparator.comparingLong(signed -> signed.record().getEnds()))
                    .filter(signed -> signed.record().getEnds() > now)
                    .ifPresent(signed -> add(signed, cluster.name(signed.author())));
        }
        for (String subject : records.subjects(Subjects.ACK)) {
            for (AlertRecords.Signed signed : records.siblings(subject)) {
                var acknowledgement = new Alert.Acknowledgement(
                        cluster.name(signed.author()), signed.record().getComment());
                signed.record().getAcknowledgedList().forEach(episode -> acknowledged.put(episode, acknowledgement));
            }
        }
    }

    private void add(AlertRecords.Signed signed, String member) {
        AlertRecord record = signed.record();
        List<LabelMatcher> matchers = PromQl.selector(record.getSelector());
        var silence = new Silence(
                signed.subject().substring(Subjects.SILENCE.length()),
                matchers,
                Instant.ofEpochMilli(record.getCreated()),
                Instant.ofEpochMilli(record.getEnds()),
                member,
                record.getComment());
        silences.add(new Compiled(silence, new LabelFilter(matchers)));
    }

    /// @throws IllegalArgumentException if the selector is invalid, or matches an alert without labels
    static LabelFilter filter(String selector) {
        try {
            return new LabelFilter(PromQl.selector(selector));
        } catch (QueryException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    List<Silence> silences() {
        return silences.stream()
                .map(Compiled::silence)
                .sorted(Comparator.comparing(Silence::created))
                .toList();
    }

    Alert view(String subject, AlertEntry entry, String evaluator) {
        Labels labels = Entries.labels(entry);
        Map<String, Instant> notified = new HashMap<>();
        entry.getNotifiedMap().forEach((channel, time) -> notified.put(channel, Instant.ofEpochMilli(time)));
        return new Alert(
                labels,
                entry.getAnnotationsMap(),
                Entries.severity(entry),
                entry.getValue(),
                Instant.ofEpochMilli(entry.getActiveAt()),
                Entries.time(entry.getFiredAt()),
                Entries.time(entry.getResolvedAt()),
                Subjects.group(subject),
                evaluator,
                entry.getNote(),
                acknowledgement(entry),
                silences.stream()
                        .filter(one -> Entries.isActive(entry) && one.filter.test(labels))
                        .map(one -> one.silence.id())
                        .toList(),
                notified);
    }

    private Optional<Alert.Acknowledgement> acknowledgement(AlertEntry entry) {
        if (!entry.getAcknowledgedBy().isEmpty()) {
            return Optional.of(new Alert.Acknowledgement(entry.getAcknowledgedBy(), entry.getComment()));
        }
        return acknowledged.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(acknowledged.get(Entries.episode(entry)));
    }

    /// Copies the acknowledgements into a state, where they last after their own records have expired.
    AlertRecord acknowledge(AlertRecord state) {
        AlertRecord.Builder next = state.toBuilder();
        for (int i = 0; i < state.getAlertsCount(); i++) {
            AlertEntry entry = state.getAlerts(i);
            Optional<Alert.Acknowledgement> found = acknowledgement(entry);
            if (found.isPresent()) {
                next.setAlerts(
                        i,
                        entry.toBuilder()
                                .setAcknowledgedBy(found.get().member())
                                .setComment(found.get().comment()));
            }
        }
        return next.build();
    }
}
