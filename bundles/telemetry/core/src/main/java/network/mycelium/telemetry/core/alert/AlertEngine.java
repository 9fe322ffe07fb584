package network.mycelium.telemetry.core.alert;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.core.wire.AlertEntry;
import network.mycelium.telemetry.core.wire.AlertRecord;
import network.mycelium.telemetry.series.TimeSeries;

/// Evaluates the groups that are this node's to evaluate, and notifies about their alerts. Thread-safe. It has no
/// thread:
/// the caller runs [#tick] when it is due, and after [Ports#wake].
public final class AlertEngine {
    /// Leaves query slots for people, and for the built-in rules, which do not count.
    private static final int PARALLEL_GROUPS = 2;
    /// New values alone are published after this many default intervals.
    private static final int REFRESH_INTERVALS = 3;

    private static final long DAY = Duration.ofDays(1).toMillis();

    /// What the engine needs from its node. Only [#prepare] and the queries may block for long.
    public interface Ports {
        AlertCluster cluster();

        TimeSeries series();

        long now();

        /// Runs an evaluation, usually on another thread.
        void execute(Runnable evaluation);

        /// Records the series of [BuiltInRules#MEMBERS].
        void prepare(long time);

        List<ChannelPolicy> channels();

        /// Completes when the receiver has accepted the notification. Cancelling drops it.
        CompletableFuture<Void> send(String channel, Notification notification);

        /// Requests a tick.
        void wake();
    }

    /// The last evaluation of a group on this node, in milliseconds.
    public record Evaluation(long time, long duration, int rules, int failures) {}

    private static final class Task {
        private final String subject;
        private final GroupQueries queries;
        private RuleGroup group;
        private long due;
        private long last;
        private boolean running;

        Task(String subject, GroupQueries queries) {
            this.subject = subject;
            this.queries = queries;
        }

        boolean isBuiltIn() {
            return group.file().equals(BuiltInRules.FILE);
        }
    }

    private final Ports ports;
    private final AlertCluster cluster;
    private final AlertRecords records;
    private final Consumer<Evaluation> observer;
    private final Dispatcher dispatcher;
    private final Map<String, Task> tasks = new TreeMap<>();
    private final Map<String, Evaluation> evaluations = new ConcurrentHashMap<>();

    /// @param observer is called after each evaluation
    public AlertEngine(Ports ports, AlertRecords records, Consumer<Evaluation> observer) {
        this.ports = ports;
        this.records = records;
        this.observer = observer;
        cluster = ports.cluster();
        dispatcher = new Dispatcher(ports);
    }

    /// Records deliveries, starts the evaluations that are due, and sends notifications.
    ///
    /// @return the milliseconds until the next tick
    public synchronized long tick(RuleSet rules) {
        recordDeliveries();
        long now = ports.now();
        assign(rules);
        dispatcher.retain(tasks::containsKey);
        long next = Math.min(now + rules.interval(), start(rules, now));
        return Math.max(0, Math.min(next, dispatch(now)) - now);
    }

    /// Publishes which notifications were delivered, so that a successor does not send them again.
    public synchronized void recordDeliveries() {
        long now = ports.now();
        for (Dispatcher.Delivery delivery : dispatcher.delivered(now)) {
            update(delivery.subject(), state -> delivery.mark(state, now), 0);
        }
    }

    /// Evaluates a group of the network at the next tick, if this node is its evaluator.
    public synchronized void evaluateSoon(String group) {
        Task task = tasks.get(Subjects.GROUP + group);
        if (task != null) {
            task.due = 0;
        }
    }

    /// Empty if another member evaluates the group.
    public Optional<Evaluation> lastEvaluation(RuleGroup group) {
        return Optional.ofNullable(evaluations.get(group.subject(cluster.self())));
    }

    private void assign(RuleSet rules) {
        Map<String, RuleGroup> groups = new HashMap<>();
        rules.groups().forEach(group -> groups.put(group.subject(cluster.self()), group));
        for (String prefix : List.of(Subjects.GROUP, Subjects.node(cluster.self(), ""))) {
            for (String subject : records.subjects(prefix)) {
                // The alerts of a removed group still have to resolve.
                String[] id = Subjects.group(subject).split("/", 2);
                if (!groups.containsKey(subject) && !rules.unreadable().containsKey(id[0])) {
                    boolean perNode = Subjects.owner(subject).isPresent();
                    groups.put(subject, new RuleGroup(id[0], id[1], 0, 0, 0, perNode, List.of()));
                }
            }
        }
        groups.values().removeIf(group -> !isMine(group));
        // Right after a change of the members, a group continues here, but none is taken over.
        boolean settled = cluster.isSettled();
        groups.entrySet().removeIf(one -> !settled && !one.getValue().perNode() && !tasks.containsKey(one.getKey()));
        tasks.keySet().retainAll(groups.keySet());
        evaluations.keySet().retainAll(groups.keySet());
        groups.forEach((subject, group) -> {
            Task task =
                    tasks.computeIfAbsent(subject, _ -> new Task(subject, new GroupQueries(ports.series(), cluster)));
            if (!group.equals(task.group)) {
                task.group = group;
                task.due = 0;
            }
        });
    }

    private boolean isMine(RuleGroup group) {
        return group.perNode() || cluster.evaluator(group.id()).equals(Optional.of(cluster.self()));
    }

    /// @return when the next evaluation is due
    private long start(RuleSet rules, long now) {
        long busy = tasks.values().stream()
                .filter(task -> task.running && !task.isBuiltIn())
                .count();
        long next = Long.MAX_VALUE;
        for (Task task : tasks.values().stream()
                .filter(task -> !task.running)
                .sorted(Comparator.comparingLong(task -> task.due))
                .toList()) {
            long interval = rules.interval(task.group);
            boolean clockWentBack = task.due > now + interval;
            if (task.due > now && !clockWentBack) {
                next = Math.min(next, task.due);
            } else if (task.isBuiltIn() || busy++ < PARALLEL_GROUPS) {
                start(task, rules, now);
            }
        }
        return next;
    }

    private void start(Task task, RuleSet rules, long now) {
        RuleGroup group = task.group;
        long interval = rules.interval(group);
        // Nodes collect at multiples of the interval. Their groups follow, and then those that read their results.
        long phase = Math.min(500, interval / 4) * (group.perNode() ? 1 : 2);
        long slot = now - Math.floorMod(now - phase, interval);
        // Even steps compress best.
        boolean punctual = task.due == slot && now - slot < phase;
        long time = punctual ? slot : now;
        task.last = time == task.last ? time + 1 : time;
        task.due = slot + interval;
        task.running = true;
        long evaluated = task.last;
        ports.execute(() -> evaluate(task, group, evaluated, REFRESH_INTERVALS * rules.interval()));
    }

    private void evaluate(Task task, RuleGroup group, long time, long refresh) {
        try {
            long began = ports.now();
            if (group.id().equals(BuiltInRules.MEMBERS)) {
                ports.prepare(time);
            }
            List<AlertEntry> before = records.state(task.subject).getAlertsList();
            List<RuleResult> results = task.queries.run(group, time, before);
            apply(task, results, time, refresh).ifPresent(state -> {
                task.queries.recordAlerts(before, state.getAlertsList(), time - group.queryOffset());
                var evaluation = new Evaluation(time, ports.now() - began, results.size(), state.getErrorsCount());
                evaluations.put(task.subject, evaluation);
                observer.accept(evaluation);
            });
        } finally {
            synchronized (this) {
                task.running = false;
            }
            ports.wake();
        }
    }

    /// @return empty if another member has taken the group over meanwhile, or this node is stopping
    private synchronized Optional<AlertRecord> apply(Task task, List<RuleResult> results, long time, long refresh) {
        if (tasks.get(task.subject) != task || Thread.currentThread().isInterrupted()) {
            return Optional.empty();
        }
        var transitions = new AlertTransitions(time, cluster.members().keySet());
        var suppressions = new Suppressions(records, cluster, time);
        AlertRecord state =
                update(task.subject, before -> suppressions.acknowledge(transitions.apply(before, results)), refresh);
        Map<String, Long> pending = new HashMap<>();
        results.forEach(result -> pending.put(result.rule().key(), result.rule().pending()));
        for (AlertEntry entry : state.getAlertsList()) {
            // An alert fires when its `for` ends, not up to an interval later.
            long fires = entry.getActiveAt() + pending.getOrDefault(entry.getRule(), 0L);
            if (entry.getFiredAt() == 0 && fires > time) {
                task.due = Math.min(task.due, fires);
            }
        }
        return Optional.of(state);
    }

    /// @param refresh how old the record has to be for new values alone to replace it
    private AlertRecord update(String subject, UnaryOperator<AlertRecord> change, long refresh) {
        // No record may arrive between the read and the write that claims to know it.
        synchronized (records) {
            List<AlertRecords.Signed> siblings = records.siblings(subject);
            AlertRecord before = records.state(subject);
            AlertRecord after = change.apply(before);
            long now = ports.now();
            long age = Math.abs(now + AlertTransitions.HISTORY - before.getExpires());
            boolean active = after.getAlertsList().stream().anyMatch(Entries::isActive) || after.getErrorsCount() > 0;
            boolean takenOver =
                    siblings.stream().anyMatch(signed -> !signed.author().equals(cluster.self()));
            if (siblings.size() > 1
                    || (active && (takenOver || age > DAY))
                    || !AlertRecords.essence(before).equals(AlertRecords.essence(after))
                    || (age >= refresh && !before.getAlertsList().equals(after.getAlertsList()))) {
                records.write(subject, after, now + AlertTransitions.HISTORY, now);
            }
            return after;
        }
    }

    /// @return when an alert is next escalated
    private long dispatch(long now) {
        Map<String, AlertRecord> states = new TreeMap<>();
        // After a takeover, the first evaluation comes before any message.
        tasks.keySet().stream()
                .filter(evaluations::containsKey)
                .forEach(subject -> states.put(subject, records.state(subject)));
        states.values().removeIf(state -> state.getAlertsCount() == 0);
        if (states.isEmpty()) {
            return Long.MAX_VALUE;
        }
        List<Route> routes = ports.channels().stream().map(Route::new).toList();
        var suppressions = new Suppressions(records, cluster, now);
        long next = Long.MAX_VALUE;
        for (Map.Entry<String, AlertRecord> state : states.entrySet()) {
            next = Math.min(next, dispatcher.dispatch(state.getKey(), state.getValue(), routes, suppressions, now));
        }
        return next;
    }
}
