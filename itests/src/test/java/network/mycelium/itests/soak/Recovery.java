package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.json.JSONObject;

/// Waits until the workloads accept writes, status is green, and all acknowledged writes can be read.
final class Recovery {
    private static final Pattern MEBIBYTES_LEFT = Pattern.compile("(\\d+) MiB left");

    private static final int COPIES = 3;

    private final Cluster cluster;
    private final Workloads workloads;
    private final Report report;
    /// The problems that were reported and persist. Nothing waits for them again.
    private final Set<String> known = new HashSet<>();

    Recovery(Cluster cluster, Workloads workloads, Report report) {
        this.cluster = cluster;
        this.workloads = workloads;
        this.report = report;
    }

    /// Polls until there is no problem, and notes once a minute what it waits for. A rebuild that advances renews the
    /// timeout.
    ///
    /// @param problems descriptions by subject
    /// @return those that are left at the timeout
    private Map<String, String> await(Duration interval, Callable<Map<String, String>> problems) {
        long begun = System.nanoTime();
        var minutes = new AtomicLong();
        var progressed = new AtomicLong(begun);
        var least = new AtomicLong(Long.MAX_VALUE);
        return cluster.await("the recovery").pollInterval(interval).forever().until(problems, left -> {
            Duration waited = Duration.ofNanos(System.nanoTime() - begun);
            if (!left.isEmpty() && minutes.getAndSet(waited.toMinutes()) < waited.toMinutes()) {
                report.note("waits for " + left);
            }
            long rebuilding = MEBIBYTES_LEFT
                    .matcher(left.toString())
                    .results()
                    .mapToLong(one -> Long.parseLong(one.group(1)))
                    .sum();
            if (rebuilding > 0 && rebuilding < least.getAndAccumulate(rebuilding, Math::min)) {
                progressed.set(System.nanoTime());
            }
            return left.isEmpty() || System.nanoTime() - progressed.get() > Cluster.TIMEOUT.toNanos();
        });
    }

    /// @return whether each of them had a new write acknowledged
    boolean awaitWrites(List<Client> clients) {
        clients.forEach(Client::demand);
        Map<String, String> left = await(Cluster.POLL, () -> {
            Map<String, String> failures = new TreeMap<>();
            clients.forEach(client -> client.outstanding().ifPresent(why -> failures.put(client.workload.name(), why)));
            return failures;
        });
        left.forEach((name, why) -> report.violated(Statement.RECOVERS_UNAIDED, name + " accepts no write: " + why));
        if (!left.isEmpty()) {
            report.note("status: " + problems());
        }
        return left.isEmpty();
    }

    void awaitGreen() {
        Map<String, String> left = await(Cluster.POLL.multipliedBy(3), () -> {
            Map<String, String> problems = problems();
            known.retainAll(problems.keySet());
            problems.keySet().removeAll(known);
            return problems;
        });
        left.forEach((subject, how) -> report.violated(Statement.RECOVERS_UNAIDED, subject + ": " + how));
        known.addAll(left.keySet());
    }

    private Map<String, String> problems() {
        Map<String, String> problems = new TreeMap<>();
        for (int host : cluster.running()) {
            try {
                for (JSONObject check : cluster.problems(host)) {
                    problems.put(
                            "%s of %s".formatted(check.getString("check"), cluster.name(host)),
                            check.getString("problem"));
                }
            } catch (IOException e) {
                problems.put("health of " + cluster.name(host), e.toString());
            }
        }
        try {
            addNetworkProblems(problems);
        } catch (IOException e) {
            problems.put("status", e.toString());
        }
        return problems;
    }

    private void addNetworkProblems(Map<String, String> problems) throws IOException {
        for (JSONObject row : cluster.rows(FOUNDER, "network", "status")) {
            if (!row.getString("difference").isEmpty()) {
                problems.put("directive " + row.getString("component"), row.toString());
            }
        }
        for (JSONObject row : cluster.rows(FOUNDER, "container", "services")) {
            boolean ours = workloads.all(Service.class).stream()
                    .anyMatch(service -> service.isListedAs(row.getString("service")));
            boolean complete = row.getString("replicas").matches("(\\d+)/\\1")
                    && row.getString("problem").isEmpty();
            if (ours && !complete) {
                problems.put("service " + row.getString("service"), row.toString());
            }
        }
        List<JSONObject> members = cluster.rows(FOUNDER, "spore", "members");
        if (members.size() != COPIES
                || !members.stream()
                        .allMatch(row -> row.optString("state").equals("ok")
                                && !row.getString("role").equals("learns"))) {
            problems.put("voters", members.toString());
        }
        for (StatefulService service : workloads.all(StatefulService.class)) {
            List<JSONObject> copies =
                    service.isReplicated() ? cluster.rows(FOUNDER, "volume", "list", service.name()) : List.of();
            long synced = copies.stream()
                    .filter(row -> row.getString("copy").matches("current|in-sync"))
                    .count();
            if (service.isReplicated() && synced < COPIES) {
                problems.put("copies of " + service.name(), copies.toString());
            }
        }
        Stillness.alerts(cluster).forEach(alert -> problems.put(alert, "it fires"));
    }

    /// Compares each ledger with what its workload returns. A loss is reported once.
    void checkLedgers() {
        for (Client client : workloads.clients) {
            Workload workload = client.workload;
            SortedSet<Long> missing = new TreeSet<>();
            Map<String, String> left = await(Cluster.POLL, () -> {
                missing.clear();
                try {
                    missing.addAll(Cluster.within(Cluster.TIMEOUT, () -> client.ledger.missing(workload::read)));
                } catch (IOException e) {
                    return Map.of(workload.name(), e.toString());
                }
                return missing.isEmpty() || !workload.isEventuallyConsistent()
                        ? Map.of()
                        : Map.of(workload.name(), missing.size() + " writes");
            });
            if (!missing.isEmpty()) {
                report.violated(
                        Statement.NOTHING_IS_LOST,
                        "%s lacks %d acknowledged writes, from number %d to %d; the latest is %d"
                                .formatted(
                                        workload.name(),
                                        missing.size(),
                                        missing.first(),
                                        missing.last(),
                                        client.ledger.latest()));
                client.ledger.writeOff(missing);
            } else if (!left.isEmpty()) {
                report.violated(Statement.RECOVERS_UNAIDED, "a read fails: " + left);
            }
        }
    }
}
