package network.mycelium.telemetry.core.alert;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.telemetry.core.wire.AlertEntry;
import network.mycelium.telemetry.core.wire.AlertRecord;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Series;

/// Computes a group's next state from the results of one evaluation. An alert whose data is missing keeps its state,
/// and says so in its note if it has to resolve in the end.
final class AlertTransitions {
    static final int MAX_ACTIVE = 5000;
    static final long HISTORY = Duration.ofDays(7).toMillis();
    /// A resolved alert is no longer worth a message after this time.
    static final long MAX_DELAY = Duration.ofDays(1).toMillis();

    private static final int MAX_RESOLVED = 200;
    /// For the active and for the resolved alerts each.
    private static final int MAX_BYTES = 3 << 20;

    private static final long FOREVER = Long.MAX_VALUE;
    private static final long SHORT_GAP = Duration.ofMinutes(1).toMillis();
    private static final long LONG_GAP = Duration.ofHours(1).toMillis();
    /// A member that has just returned may know an alert before it knows the rule.
    private static final Gap REMOVED = new Gap("The rule was removed.", 5000);

    /// @param hold for how long the alert keeps its state
    private record Gap(String note, long hold) {}

    private final long now;
    private final Set<String> members;
    private final List<AlertEntry> active = new ArrayList<>();
    private final List<AlertEntry> resolved = new ArrayList<>();
    private final Map<String, String> errors = new HashMap<>();
    private long bytes;
    private int count;

    /// @param members the names of all members
    AlertTransitions(long now, Set<String> members) {
        this.now = now;
        this.members = members;
    }

    AlertRecord apply(AlertRecord before, List<RuleResult> results) {
        Map<String, Map<Labels, AlertEntry>> byRule = new TreeMap<>();
        for (AlertEntry entry : before.getAlertsList()) {
            if (Entries.isActive(entry)) {
                byRule.computeIfAbsent(entry.getRule(), _ -> new TreeMap<>())
                        .put(Entries.labels(entry), withoutFuture(entry));
                bytes += entry.getSerializedSize();
                count++;
            } else {
                resolved.add(entry);
            }
        }
        for (RuleResult result : results) {
            apply(
                    result,
                    Objects.requireNonNullElseGet(byRule.remove(result.rule().key()), TreeMap::new));
        }
        byRule.values().forEach(entries -> entries.values().forEach(entry -> hold(entry, REMOVED)));
        active.sort(Comparator.comparing(AlertEntry::getRule).thenComparing(Entries::labels));
        return AlertRecord.newBuilder()
                .addAllAlerts(active)
                .addAllAlerts(retained(resolved, now))
                .putAllErrors(errors)
                .build();
    }

    /// An earlier evaluator's clock may have been ahead, which must not delay `for`, escalation or repeats.
    private AlertEntry withoutFuture(AlertEntry entry) {
        // The evaluation's time is a little before the clock's.
        long latest = now + SHORT_GAP;
        AlertEntry.Builder next = entry.toBuilder().setUnmatchedAt(Math.min(now, entry.getUnmatchedAt()));
        if (entry.getFiredAt() == 0) {
            next.setActiveAt(Math.min(now, entry.getActiveAt()));
        }
        next.setFiredAt(Math.min(now, entry.getFiredAt()));
        entry.getNotifiedMap().forEach((channel, time) -> next.putNotified(channel, time > latest ? now : time));
        return next.build();
    }

    private void apply(RuleResult result, Map<Labels, AlertEntry> known) {
        if (!result.error().isEmpty()) {
            errors.put(result.rule().key(), result.error());
        }
        result.matches().forEach((labels, found) -> match(result, labels, found, known.remove(labels)));
        known.forEach((labels, entry) -> {
            Optional<Gap> gap = gap(result, labels, entry);
            if (gap.isPresent()) {
                hold(entry, gap.get());
            } else if (Entries.isFiring(entry)) {
                hold(entry, new Gap("", result.rule().keepFiring()));
            }
        });
    }

    private void match(RuleResult result, Labels labels, Series found, AlertEntry known) {
        Rule rule = result.rule();
        if (known == null && (count >= MAX_ACTIVE || bytes > MAX_BYTES)) {
            errors.put(rule.key(), "The group has reached its limit of 5,000 alerts or 3 MiB, and omits further ones.");
            return;
        }
        AlertEntry.Builder next = known != null
                ? known.toBuilder().clearUnmatchedAt().clearNote()
                : AlertEntry.newBuilder()
                        .setRule(rule.key())
                        .putAllLabels(labels.toMap())
                        .setActiveAt(now)
                        .addAllDown(member(labels).isPresent() ? Set.of() : result.down());
        next.setValue(found.value(0));
        if (bytes <= MAX_BYTES) {
            next.clearAnnotations();
            rule.annotations()
                    .forEach((name, text) -> next.putAnnotations(name, text.expand(found.labels(), found.value(0))));
        }
        if (next.getFiredAt() == 0 && now - next.getActiveAt() >= rule.pending()) {
            next.setFiredAt(now);
        }
        AlertEntry entry = next.build();
        bytes += entry.getSerializedSize() - (known == null ? 0 : known.getSerializedSize());
        count += known == null ? 1 : 0;
        active.add(entry);
    }

    private Optional<String> member(Labels labels) {
        return Stream.of(labels.get(Labels.NODE), labels.get("instance"))
                .filter(members::contains)
                .findFirst();
    }

    private Optional<Gap> gap(RuleResult result, Labels labels, AlertEntry entry) {
        if (!result.error().isEmpty()) {
            return Optional.of(new Gap("No data: the rule fails. " + result.error(), FOREVER));
        }
        Optional<String> member = member(labels);
        // An alert that names no member may depend on any that has failed since it began.
        List<String> down = result.down().stream()
                .filter(name ->
                        member.map(name::equals).orElse(!entry.getDownList().contains(name)))
                .limit(10)
                .toList();
        if (!down.isEmpty()) {
            String note = "No data from " + String.join(", ", down) + ".";
            return Optional.of(new Gap(note, member.isPresent() ? FOREVER : LONG_GAP));
        }
        return result.vanished().contains(labels)
                ? Optional.of(new Gap(
                        "No data: the series have ended.",
                        Math.max(SHORT_GAP, result.rule().keepFiring())))
                : Optional.empty();
    }

    private void hold(AlertEntry entry, Gap gap) {
        boolean continues = entry.getUnmatchedAt() != 0 && entry.getNote().equals(gap.note);
        long since = continues ? entry.getUnmatchedAt() : now;
        AlertEntry.Builder next = entry.toBuilder().setUnmatchedAt(since).setNote(gap.note);
        boolean firing = Entries.isFiring(entry);
        if (now - since < (firing ? gap.hold : Math.min(gap.hold, SHORT_GAP))) {
            active.add(next.build());
        } else if (firing) {
            resolved.add(next.setResolvedAt(now).build());
        }
    }

    /// The latest resolved alerts, and the older ones that a channel still has to receive.
    static List<AlertEntry> retained(List<AlertEntry> resolved, long now) {
        List<AlertEntry> kept = new ArrayList<>();
        long size = 0;
        for (AlertEntry entry : resolved.stream()
                .sorted(Comparator.comparingLong(AlertEntry::getResolvedAt).reversed())
                .toList()) {
            long age = now - entry.getResolvedAt();
            // A delivery may be under way for an alert that has just resolved.
            boolean awaited = age < SHORT_GAP
                    || (age < MAX_DELAY
                            && !entry.getClosedList()
                                    .containsAll(entry.getNotifiedMap().keySet()));
            if (size < MAX_BYTES && age < HISTORY && (awaited || kept.size() < MAX_RESOLVED)) {
                kept.add(entry);
                size += entry.getSerializedSize();
            }
        }
        return kept;
    }
}
