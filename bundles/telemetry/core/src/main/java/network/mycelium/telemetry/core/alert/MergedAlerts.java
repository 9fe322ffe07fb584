package network.mycelium.telemetry.core.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.alert.Alerts;
import network.mycelium.telemetry.alert.Silence;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.core.wire.AlertEntry;
import network.mycelium.telemetry.core.wire.AlertRecord;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;

/// Implements [Alerts] on the records of all members. Thread-safe.
public final class MergedAlerts implements Alerts {
    private static final int MAX_COMMENT = 1000;
    private static final int MAX_SELECTOR = 4096;
    private static final Duration MAX_SILENCE = Duration.ofDays(366);
    private static final Comparator<Alert> BY_URGENCY = Comparator.comparing(Alert::severity)
            .reversed()
            .thenComparing(Alert::name)
            .thenComparing(alert -> alert.labels().get(Labels.NODE))
            .thenComparing(Alert::labels);

    private final AlertRecords records;
    private final AlertCluster cluster;
    private final LongSupplier clock;
    private final LongSupplier random;
    private final Runnable sync;

    /// @param sync writes the records to the disk
    public MergedAlerts(
            AlertRecords records, AlertCluster cluster, LongSupplier clock, LongSupplier random, Runnable sync) {
        this.records = records;
        this.cluster = cluster;
        this.clock = clock;
        this.random = random;
        this.sync = sync;
    }

    @Override
    public List<Alert> active() {
        return alerts(Entries::isActive).sorted(BY_URGENCY).toList();
    }

    @Override
    public List<Alert> resolved() {
        return alerts(entry -> !Entries.isActive(entry))
                .sorted(Comparator.comparing((Alert alert) -> alert.resolvedAt().orElseThrow())
                        .reversed()
                        .thenComparing(BY_URGENCY))
                .toList();
    }

    /// The state of one rule on all members.
    ///
    /// @param errors why the rule fails, by the name of the member that evaluates it
    public record RuleState(RuleGroup group, Rule rule, List<Alert> active, Map<String, String> errors) {}

    /// The states of the rules that pass a test, in the order of their files.
    public List<RuleState> rules(RuleSet rules, Predicate<Rule> wanted) {
        var suppressions = new Suppressions(records, cluster, clock.getAsLong());
        Map<String, RuleState> states = new LinkedHashMap<>();
        for (RuleGroup group : rules.groups()) {
            group.rules().stream()
                    .filter(wanted)
                    .forEach(rule -> states.put(
                            group.id() + "/" + rule.key(),
                            new RuleState(group, rule, new ArrayList<>(), new TreeMap<>())));
        }
        for (String subject : subjects()) {
            AlertRecord state = records.state(subject);
            String evaluator = evaluator(subject);
            Function<String, Optional<RuleState>> rule =
                    key -> Optional.ofNullable(states.get(Subjects.group(subject) + "/" + key));
            state.getErrorsMap()
                    .forEach((key, error) -> rule.apply(key).ifPresent(one -> one.errors.put(evaluator, error)));
            state.getAlertsList().stream()
                    .filter(Entries::isActive)
                    .forEach(entry -> rule.apply(entry.getRule())
                            .ifPresent(one -> one.active.add(view(suppressions, subject, entry, evaluator))));
        }
        return List.copyOf(states.values());
    }

    private List<String> subjects() {
        return records.subjects("").stream().filter(Subjects::hasAlerts).toList();
    }

    private Stream<Alert> alerts(Predicate<AlertEntry> wanted) {
        var suppressions = new Suppressions(records, cluster, clock.getAsLong());
        return subjects().stream().flatMap(subject -> {
            String evaluator = evaluator(subject);
            return records.state(subject).getAlertsList().stream()
                    .filter(wanted)
                    .map(entry -> view(suppressions, subject, entry, evaluator));
        });
    }

    private String evaluator(String subject) {
        return records.siblings(subject).stream()
                .max(Comparator.comparingLong(AlertRecords.Signed::version))
                .map(signed -> cluster.name(signed.author()))
                .orElse("");
    }

    /// No member evaluates the groups of a node that is down.
    private Alert view(Suppressions suppressions, String subject, AlertEntry entry, String evaluator) {
        boolean abandoned = Entries.isActive(entry)
                && subject.startsWith(Subjects.NODE)
                && !cluster.members().getOrDefault(evaluator, false);
        AlertEntry shown = abandoned
                ? entry.toBuilder().setNote("No data from " + evaluator + ".").build()
                : entry;
        return suppressions.view(subject, shown, evaluator);
    }

    @Override
    public List<Alert> acknowledge(List<LabelMatcher> matchers, String comment) {
        check(comment);
        LabelFilter filter;
        try {
            filter = new LabelFilter(matchers);
        } catch (QueryException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        Predicate<AlertEntry> matching = entry -> Entries.isFiring(entry) && filter.test(Entries.labels(entry));
        List<String> episodes = alerts(matching)
                .filter(alert -> alert.acknowledgement().isEmpty())
                .map(alert -> Entries.episode(alert.labels(), alert.activeAt().toEpochMilli()))
                .toList();
        if (!episodes.isEmpty()) {
            long now = clock.getAsLong();
            AlertRecord record = AlertRecord.newBuilder()
                    .addAllAcknowledged(episodes)
                    .setCreated(now)
                    .setComment(comment)
                    .build();
            records.write(Subjects.ACK + id(), record, now + AlertTransitions.HISTORY, now);
        }
        sync.run();
        return alerts(matching).sorted(BY_URGENCY).toList();
    }

    @Override
    public Silence silence(List<LabelMatcher> matchers, Duration duration, String comment) {
        check(comment);
        if (!duration.isPositive() || duration.compareTo(MAX_SILENCE) > 0) {
            throw new IllegalArgumentException("The duration of a silence is positive, and at most 366 days.");
        }
        String selector = Selectors.text(matchers);
        if (selector.length() > MAX_SELECTOR) {
            throw new IllegalArgumentException("The matchers exceed the limit of 4,096 characters.");
        }
        Suppressions.filter(selector);
        long now = clock.getAsLong();
        long ends = now + duration.toMillis();
        String id = id();
        AlertRecord record = AlertRecord.newBuilder()
                .setSelector(selector)
                .setCreated(now)
                .setEnds(ends)
                .setComment(comment)
                .build();
        records.write(Subjects.SILENCE + id, record, ends + AlertTransitions.MAX_DELAY, now);
        sync.run();
        String member = cluster.name(cluster.self());
        return new Silence(id, matchers, Instant.ofEpochMilli(now), Instant.ofEpochMilli(ends), member, comment);
    }

    @Override
    public List<Silence> silences() {
        return new Suppressions(records, cluster, clock.getAsLong()).silences();
    }

    @Override
    public boolean unsilence(String id) {
        check("");
        long now = clock.getAsLong();
        String subject = Subjects.SILENCE + id;
        List<AlertRecords.Signed> known = records.siblings(subject);
        if (known.isEmpty() || known.stream().anyMatch(signed -> signed.record().getEnds() <= now)) {
            return false;
        }
        AlertRecord record = known.getFirst().record();
        // An end of zero has passed by every member's clock.
        records.write(subject, record.toBuilder().clearEnds().build(), record.getExpires(), now);
        sync.run();
        return true;
    }

    private void check(String comment) {
        if (cluster.rights(cluster.self()) != AlertCluster.Rights.ALL) {
            throw new IllegalStateException("This node has less than standard access, so the members would ignore"
                    + " the change. Run the command on another member.");
        }
        if (comment.length() > MAX_COMMENT) {
            throw new IllegalArgumentException("The comment exceeds the limit of 1,000 characters.");
        }
    }

    private String id() {
        return HexFormat.of().toHexDigits(random.getAsLong()).substring(0, 12);
    }
}
