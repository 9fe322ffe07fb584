package network.mycelium.ram.provider.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.status.StatusLine;
import network.mycelium.ram.Replica;
import network.mycelium.ram.provider.Ram;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// What operators see without asking for it.
@Component
public final class RamReport implements StatusLine, HealthCheck, MetricSource {
    private static final String PROTECTED = "protected";
    /// Seconds. Members are told the next one above a lag: whatever changes in a report is sent to each of them.
    private static final List<String> STEPS = List.of("0.5", "1", "2", "5", "10", "30");

    private final Ram ram;
    private final Metrics metrics = new Metrics();

    @Activate
    public RamReport(@Reference Ram ram) {
        this.ram = ram;
        metrics.gauge(
                "mycelium_ram_guests",
                "VMs of this node that have a standby.",
                () -> ram.replicas().size());
        metrics.gauge(
                "mycelium_ram_copies",
                "Standbys of other nodes' VMs.",
                () -> ram.copies().size());
        metrics.gauge(
                "mycelium_ram_lag_seconds",
                "The highest replication lag of a standby.",
                () -> ram.replicas().stream()
                        .mapToDouble(replica -> replica.status().lag().toNanos() / 1e9)
                        .max()
                        .orElse(0));
    }

    @Override
    public String name() {
        return "replicated guests";
    }

    @Override
    public Object value() {
        return "%d here, %d copies"
                .formatted(ram.replicas().size(), ram.copies().size());
    }

    @Override
    public String report() {
        return told(ram.replicas());
    }

    /// Each guest with how its copy stands.
    static String told(List<Replica> replicas) {
        return replicas.stream()
                .map(replica -> "%s %s".formatted(replica.guest(), standing(replica.status())))
                .sorted()
                .collect(Collectors.joining("; "));
    }

    private static String standing(Replica.Status status) {
        if (!status.state().equals(PROTECTED)) {
            return status.state();
        }
        double lag = status.lag().toNanos() / 1e9;
        return STEPS.stream()
                .filter(step -> lag <= Double.parseDouble(step))
                .findFirst()
                .map(step -> "%s, at most %s s behind".formatted(PROTECTED, step))
                .orElse("%s, more than %s s behind".formatted(PROTECTED, STEPS.getLast()));
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        List<Replica> replicas = ram.replicas();
        for (Replica replica : replicas) {
            String state = replica.status().state();
            if (!state.equals(PROTECTED)) {
                problems.add(new Problem(
                        "%s has no up-to-date standby: %s".formatted(replica.guest(), state), "see `ram status`"));
            }
        }
        if (!replicas.isEmpty() && !ram.fencingProblem().isEmpty()) {
            problems.add(new Problem("no VM could fail over: " + ram.fencingProblem(), "see `component info spores`"));
        }
        return new Finding(value().toString(), problems);
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }
}
