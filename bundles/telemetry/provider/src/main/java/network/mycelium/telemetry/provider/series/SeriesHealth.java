package network.mycelium.telemetry.provider.series;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.health.HealthCheck;

/// Finds what keeps a node from storing or replicating samples.
final class SeriesHealth {
    private static final Duration RECENT = Duration.ofMinutes(5);

    private SeriesHealth() {}

    static HealthCheck.Finding look(SeriesNode node, Instant now) {
        List<HealthCheck.Problem> problems = new ArrayList<>();
        for (SeriesStore store : List.of(node.local.own, node.local.replicas)) {
            store.failure()
                    .ifPresent(reason -> problems.add(new HealthCheck.Problem(
                            "New samples stay in memory, because they cannot be written: " + reason,
                            "Free disk space. The node retries every minute.")));
            store.damage().stream()
                    .findFirst()
                    .ifPresent(what -> problems.add(new HealthCheck.Problem(
                            "Some stored samples are damaged, and queries skip them: " + what,
                            "Check the disk. A restart clears this finding.")));
        }
        node.local
                .lastRefused()
                .filter(refused -> refused.time().isAfter(now.minus(RECENT)))
                .ifPresent(refused -> problems.add(new HealthCheck.Problem(
                        refused.reason(), "Find the metrics with the most series with `metrics list`.")));
        node.replication.failures().forEach((member, failure) -> {
            if (failure.since().isBefore(now.minus(RECENT))) {
                problems.add(new HealthCheck.Problem(
                        "The replica of the series of %s is not updated: %s".formatted(member, failure.reason()),
                        "Run `node health` on " + member + "."));
            }
        });
        SeriesStore.Usage usage = node.local.own.usage();
        return new HealthCheck.Finding("%d series, %s".formatted(usage.series(), Sizes.text(usage.bytes())), problems);
    }
}
