package network.mycelium.itests.soak;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.NodeProcess;
import org.json.JSONObject;

/// Compares, all the time and on every running node, what status reports with what a client gets through that node.
final class StatusCheck implements AutoCloseable {
    private static final Duration GRACE = Duration.ofMinutes(1);
    private static final Duration INTERVAL = Duration.ofSeconds(Cluster.SLOW ? 10 : 3);

    private final Cluster cluster;
    private final Workloads workloads;
    private final Report report;
    private final Discrepancies discrepancies = new Discrepancies(GRACE);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    /// When the last comparison began that left nothing within its grace period, by [System#nanoTime].
    private volatile long settled = System.nanoTime();

    StatusCheck(Cluster cluster, Workloads workloads, Report report) {
        this.cluster = cluster;
        this.workloads = workloads;
        this.report = report;
        var _ = timer.scheduleWithFixedDelay(this::run, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Whether status has been true since a moment, apart from what is reported as a violation.
    boolean wasSettledAfter(long nanos) {
        return settled - nanos > 0;
    }

    private void run() {
        long begun = System.nanoTime();
        discrepancies
                .observe(Duration.ofNanos(begun), compare())
                .forEach(how -> report.violated(Statement.STATUS_IS_TRUE, "for a minute, " + how));
        if (discrepancies.isSettled()) {
            settled = begun;
        }
    }

    private Map<String, String> compare() {
        Map<String, String> found = new ConcurrentHashMap<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int host : cluster.running()) {
                if (cluster.restarting.contains(host)) {
                    continue;
                }
                threads.execute(() -> compareMembers(host, found));
                for (Service service : workloads.all(Service.class)) {
                    if (!workloads.client(service).isStopped()) {
                        threads.execute(() ->
                                compare(host, service).ifPresent(how -> found.put(host + " " + service.name(), how)));
                    }
                }
            }
        }
        return found;
    }

    private void compareMembers(int host, Map<String, String> found) {
        List<String> unreachable = cluster.hosts().stream()
                .filter(peer -> peer != host)
                .filter(peer -> cluster.absent.contains(peer)
                        || cluster.isolated.contains(peer)
                        || cluster.isolated.contains(host))
                .filter(peer -> !cluster.isBooting(peer))
                .map(cluster::name)
                .toList();
        try {
            for (JSONObject node :
                    unreachable.isEmpty() ? List.<JSONObject>of() : cluster.rows(host, "network", "nodes")) {
                String name = node.getString("node");
                if (node.getBoolean("alive") && unreachable.contains(name)) {
                    found.put(host + " " + name, "%s calls %s alive".formatted(cluster.name(host), name));
                }
            }
        } catch (IOException e) {
            found.put(host + " members", "%s does not list the nodes: %s".formatted(cluster.name(host), e));
        }
    }

    /// A service that does not respond has to be named with a cause, and health has to fail or to name it.
    private Optional<String> compare(int host, Service service) {
        String failure;
        try {
            service.probe(host);
            return Optional.empty();
        } catch (IOException e) {
            failure =
                    "%s does not respond through %s (%s)".formatted(service.name(), cluster.name(host), e.getMessage());
        }
        try {
            if (cluster.health(host).stream()
                    .noneMatch(check -> !check.getBoolean("well")
                            || check.optString("detail").matches(".*no ready replica: .*" + service.name() + ".*")
                            || check.optString("detail").matches(".*still starting here: .*containers.*"))) {
                return Optional.of(failure + ", whose health checks pass");
            }
            NodeProcess.Answer services = cluster.send(host, "container", "services", "--json");
            // The command's own error is a cause too, such as a component that is still starting.
            if (services.exit() != 0) {
                return Optional.empty();
            }
            List<JSONObject> listed = Cluster.rows(services.out()).stream()
                    .filter(row -> service.isListedAs(row.getString("service")))
                    .toList();
            return listed.stream().anyMatch(row -> !row.getString("problem").isEmpty())
                    ? Optional.empty()
                    : Optional.of(failure + ", which lists " + listed);
        } catch (IOException e) {
            return Optional.of(failure + ", which reports no status: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        timer.close();
    }
}
