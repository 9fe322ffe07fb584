package network.mycelium.telemetry.provider.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Ordinals;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.PeerId;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;
/// Records the series about members and directives that the built-in rules read. Only their evaluator does so, because
/// the number of series would otherwise grow with the square of the members. One call at a time.

final class MemberSeries {
    private static final String UP = "mycelium_member_up";
    private static final String MAINTENANCE = "mycelium_member_maintenance";
    private static final String DESIRED = "mycelium_directive_replicas_desired";
    private static final String RUNNING = "mycelium_directive_replicas_running";

    private static final String SLOW = "mycelium_member_slow";
    private static final String STARTING = "mycelium_directive_replicas_starting";
    /// A member whose heartbeats have been this late may only be stalled when it is suspected.
    private static final Duration LATE = Duration.ofSeconds(1);

    private final TimeSeries series;
    private final Supplier<Optional<Presence>> presence;
    /// Null until the series of the node's previous run are read.
    private Set<Labels> written;

    /// @param presence empty outside a network
    MemberSeries(TimeSeries series, Supplier<Optional<Presence>> presence) {
        this.presence = presence;
        this.series = series;
    }

    /// @param director empty outside a network
    synchronized void record(Optional<Director> director, long time) {
        if (written == null) {
            String names =
                    "{__name__=~\"%s\"}".formatted(String.join("|", UP, MAINTENANCE, SLOW, DESIRED, RUNNING, STARTING));
            written = series.query(names, time, QueryScope.NODE).series().stream()
                    .map(Series::labels)
                    .collect(Collectors.toSet());
        }
        Map<Labels, Double> values = director.map(known -> read(known, time)).orElseGet(HashMap::new);
        Set<Labels> present = Set.copyOf(values.keySet());
        written.forEach(labels -> values.putIfAbsent(labels, Sample.STALE));
        written = present;
        series.record(values.entrySet().stream()
                .map(value -> new Sample(value.getKey(), time, value.getValue()))
                .toList());
    }

    /// Whether an unreachable member has been slow, and failure detection has not declared it dead yet.
    private boolean isSlow(Director.NodeReport node) {
        return !node.alive()
                && presence.get()
                        .filter(known -> {
                            PeerId peer = PeerId.parse(node.peer());
                            return known.state(peer) != Presence.State.DEAD
                                    && known.delay(peer).compareTo(LATE) >= 0;
                        })
                        .isPresent();
    }

    private Map<Labels, Double> read(Director director, long time) {
        Map<Labels, Double> values = new HashMap<>();
        List<Director.NodeReport> nodes = director.nodes();
        for (Director.NodeReport node : nodes) {
            values.put(Labels.of(Labels.NAME, UP, Labels.NODE, node.name()), node.alive() ? 1.0 : 0);
            values.put(Labels.of(Labels.NAME, SLOW, Labels.NODE, node.name()), isSlow(node) ? 1.0 : 0);
            values.put(
                    Labels.of(Labels.NAME, MAINTENANCE, Labels.NODE, node.name()),
                    node.isInMaintenance(Instant.ofEpochMilli(time)) ? 1.0 : 0);
        }
        List<Director.NodeReport> living =
                nodes.stream().filter(Director.NodeReport::alive).toList();
        for (Directive directive : director.directives()) {
            int desired = directive.count() == Directive.ALL
                    ? placed(director.replicas(directive), living)
                    : directive.count();
            if (desired > 0) {
                Labels labels = Labels.of("directive", directive.key());
                values.put(labels.with(Labels.NAME, DESIRED), (double) desired);
                values.put(
                        labels.with(Labels.NAME, RUNNING),
                        Ordinals.expand(directive).stream()
                                .mapToDouble(part -> running(director, part, living))
                                .sum());
                values.put(
                        labels.with(Labels.NAME, STARTING),
                        Ordinals.expand(directive).stream()
                                .mapToDouble(part -> starting(part, living))
                                .sum());
            }
        }
        return values;
    }

    /// A member that is down has its own alert.
    private static int placed(Map<String, Integer> replicas, List<Director.NodeReport> living) {
        return living.stream()
                .mapToInt(node -> replicas.getOrDefault(node.peer(), 0))
                .sum();
    }

    private static int running(Director director, Directive directive, List<Director.NodeReport> living) {
        String key = directive.key();
        int count = 0;
        for (Director.NodeReport node : living) {
            List<Director.Running> reported = node.components().stream()
                    .filter(one -> one.component().equals(key))
                    .toList();
            // A report that is full omits healthy replicas first.
            count += reported.isEmpty() && node.leftOut() > 0
                    ? director.replicas(directive).getOrDefault(node.peer(), 0)
                    : reported.stream()
                            .filter(one -> one.state().equals("ACTIVE"))
                            .mapToInt(Director.Running::replicas)
                            .sum();
        }
        return count;
    }

    /// A start that makes no progress is reported as failed.
    private static int starting(Directive directive, List<Director.NodeReport> living) {
        return living.stream()
                .flatMap(node -> node.components().stream())
                .filter(one ->
                        one.component().equals(directive.key()) && one.state().equals("STARTING"))
                .mapToInt(Director.Running::replicas)
                .sum();
    }
}
