package network.mycelium.telemetry.provider.alert;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.identity.Presence;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.telemetry.provider.collect.Collector;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Turns the health checks and the clock offset into metrics, for the built-in rules.
@Component(immediate = true)
public final class NodeSignals implements MetricSource {
    /// The checks cost more than a reading of the metrics.
    private static final int HEALTH_INTERVALS = 6;

    private static final CommandRunner.Caller CALLER =
            new CommandRunner.Caller("telemetry", "telemetry", Access.READ_ONLY);
    private static final CommandRunner.Limits LIMITS = new CommandRunner.Limits(Duration.ofSeconds(30), 4 << 20);

    private final CommandRunner commands;
    private final ControlLoop loop;
    private volatile List<Metric.Sample> problems = List.of();

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Presence presence;

    @Activate
    public NodeSignals(@Reference CommandRunner commands, @Reference Collector collector) {
        this.commands = commands;
        loop = ControlLoop.adaptive("telemetry-health", Duration.ofSeconds(10), () -> {
                    check();
                    return collector.interval().multipliedBy(HEALTH_INTERVALS);
                })
                .delayed();
    }

    @Activate
    void activate() {
        loop.start();
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        loop.cancel();
        loop.join();
    }

    /// Only the command also runs the checks of the node itself, which are not services.
    void check() {
        CommandRunner.Answer answer = commands.run(List.of("node", "health"), CALLER, LIMITS);
        if (answer.output().isBlank() || !(JsonText.parse(answer.output()) instanceof List<?> rows)) {
            throw new IllegalStateException("`node health` failed: " + answer.error());
        }
        Map<String, Integer> counts = new TreeMap<>();
        for (Object row : rows) {
            if (row instanceof Map<?, ?> fields) {
                counts.merge(
                        String.valueOf(fields.get("check")),
                        Boolean.TRUE.equals(fields.get("well")) ? 0 : 1,
                        Integer::sum);
            }
        }
        problems = counts.entrySet().stream()
                .map(count -> new Metric.Sample("", Map.of("check", count.getKey()), count.getValue()))
                .toList();
    }

    @Override
    public List<Metric> read() {
        List<Metric.Sample> offset = Optional.ofNullable(presence).stream()
                .map(known -> new Metric.Sample("", Map.of(), known.ahead().toMillis() / 1e3))
                .toList();
        return List.of(
                new Metric(
                        "mycelium_health_check_problems",
                        Metric.Type.GAUGE,
                        "Problems that each health check found at its last run.",
                        problems),
                new Metric(
                        "mycelium_clock_offset_seconds",
                        Metric.Type.GAUGE,
                        "How far this node's clock is ahead of the median of its neighbours' clocks.",
                        offset));
    }
}
