package network.mycelium.telemetry.provider.alert;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.component.Director;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Histogram;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.storage.Stores;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.core.alert.AlertCluster;
import network.mycelium.telemetry.core.alert.AlertEngine;
import network.mycelium.telemetry.core.alert.AlertRecords;
import network.mycelium.telemetry.core.alert.BuiltInRules;
import network.mycelium.telemetry.core.alert.MergedAlerts;
import network.mycelium.telemetry.core.alert.Rule;
import network.mycelium.telemetry.core.alert.RuleSet;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.provider.notify.Notifier;
import network.mycelium.telemetry.series.TimeSeries;

/// Connects the engine, the records, their log and their protocol. Its caller runs [#tick] and [#sync], each on one
/// thread.
final class AlertNode implements AlertEngine.Ports, AutoCloseable {
    private static final Logger LOG = System.getLogger(AlertNode.class.getName());

    /// @param director empty outside a network, and while the node starts
    record Services(
            Host host,
            Envelopes envelopes,
            NetworkIdentity identity,
            Members members,
            Stores stores,
            TimeSeries series,
            Notifier notifier,
            Supplier<Optional<Director>> director,
            Supplier<Optional<Presence>> presence) {}

    /// @param tick requests a call of [#tick]
    /// @param sync requests a call of [#sync]
    record Scheduling(InstantSource clock, Executor evaluations, Runnable tick, Runnable sync) {}

    final AlertMembers members;
    final MergedAlerts alerts;
    final AlertEngine engine;
    final AlertLog log;
    final Metrics metrics = new Metrics();

    private final Services services;
    private final Scheduling scheduling;
    private final AlertRecords records;
    private final AlertExchange exchange;
    private final MemberSeries memberSeries;
    private final Counter drains;
    private final AtomicBoolean membersChanged = new AtomicBoolean();
    private List<String> living = List.of();

    AlertNode(Services services, Scheduling scheduling) {
        this.services = services;
        this.scheduling = scheduling;
        members = new AlertMembers(services.members, services.identity, this::isSettled);
        log = new AlertLog(services.stores);
        records = new AlertRecords(services.envelopes, members, this::added);
        log.restore(records);
        alerts = new MergedAlerts(records, members, this::now, new SecureRandom()::nextLong, this::flush);
        memberSeries = new MemberSeries(services.series, services.presence);
        drains = metrics.counter("mycelium_alert_drains_total", "Times that an alert has drained this node.");
        engine = new AlertEngine(this, records, evaluationMetrics());
        exchange = new AlertExchange(services.host, members, records, scheduling.clock);
    }

    private Consumer<AlertEngine.Evaluation> evaluationMetrics() {
        Counter rules = metrics.counter("mycelium_alert_evaluations_total", "Rules that this node has evaluated.");
        Counter failures =
                metrics.counter("mycelium_alert_evaluation_failures_total", "Evaluations of rules that have failed.");
        Histogram durations = metrics.histogram(
                "mycelium_alert_evaluation_seconds", "Time to evaluate a rule group.", 0.01, 0.1, 1, 10);
        metrics.gauge("mycelium_alerts_firing", "Firing alerts of the network.", () -> count(Alert.State.FIRING));
        metrics.gauge("mycelium_alerts_pending", "Pending alerts of the network.", () -> count(Alert.State.PENDING));
        return evaluation -> {
            rules.add(evaluation.rules());
            failures.add(evaluation.failures());
            durations.record(Duration.ofMillis(Math.max(0, evaluation.duration())));
        };
    }

    private long count(Alert.State state) {
        return alerts.active().stream().filter(alert -> alert.state() == state).count();
    }

    private boolean isSettled() {
        return !members.isInNetwork()
                || (services.director.get().map(Director::stage).equals(Optional.of(Director.Stage.SETTLED))
                        && exchange.isSynced());
    }

    private void added(AlertRecords.Signed signed, boolean own, boolean durable) {
        if (own) {
            exchange.push(signed.envelope());
        }
        if (durable) {
            log.add(signed.envelope());
            scheduling.sync.run();
            wake();
        }
    }

    private void flush() {
        if (!log.flush(records)) {
            throw new IllegalStateException("The change is in effect, but this node cannot store it: "
                    + log.failure().orElse(""));
        }
    }

    /// Notes that a member may have come or gone. It does not block.
    void membersChanged() {
        membersChanged.set(true);
        scheduling.sync.run();
        wake();
    }

    /// Evaluates, notifies and drains.
    ///
    /// @return the time until the next call
    Duration tick(RuleSet rules) {
        Optional<Director> director = services.director.get();
        if (membersChanged.getAndSet(false)) {
            director.ifPresent(this::evaluateIfMembersDiffer);
        }
        long wait = engine.tick(rules);
        if (!isSettled()) {
            return Duration.ofMillis(Math.min(wait, 1000));
        }
        if (director.isPresent() && rules.drains()) {
            List<MergedAlerts.RuleState> draining = alerts.rules(rules, Rule::drains);
            if (NodeDrain.apply(director.get(), services.members.self().name(), draining, scheduling.clock.instant())) {
                drains.add();
            }
        }
        return Duration.ofMillis(wait);
    }

    /// The `for` of `MemberDown` starts when a member goes, not up to an interval later.
    private void evaluateIfMembersDiffer(Director director) {
        List<String> present =
                director.liveNodes().stream().map(Director.NodeReport::peer).toList();
        if (!present.equals(living)) {
            living = present;
            engine.evaluateSoon(BuiltInRules.MEMBERS);
        }
    }

    /// Stores new records, and fetches those that this node has missed.
    ///
    /// @return the time until the next call
    Duration sync() {
        log.flush(records);
        boolean settled = isSettled();
        if (settled) {
            records.prune(now());
        }
        Duration wait = exchange.sync();
        if (!settled) {
            wake();
        }
        return wait;
    }

    @Override
    public AlertCluster cluster() {
        return members;
    }

    @Override
    public TimeSeries series() {
        return services.series;
    }

    @Override
    public long now() {
        return scheduling.clock.millis();
    }

    @Override
    public void execute(Runnable evaluation) {
        scheduling.evaluations.execute(() -> {
            try {
                evaluation.run();
            } catch (RuntimeException e) {
                Level level = Thread.currentThread().isInterrupted() ? Level.DEBUG : Level.WARNING;
                LOG.log(level, "the evaluation of a rule group failed, and is retried", e);
            }
        });
    }

    @Override
    public void prepare(long time) {
        memberSeries.record(services.director.get(), time);
    }

    @Override
    public List<ChannelPolicy> channels() {
        return services.notifier.channels();
    }

    @Override
    public CompletableFuture<Void> send(String channel, Notification notification) {
        return services.notifier.send(channel, notification);
    }

    @Override
    public void wake() {
        scheduling.tick.run();
    }

    @Override
    public void close() throws Exception {
        try (log) {
            try (exchange) {
                engine.recordDeliveries();
            }
            log.flush(records);
        }
    }
}
