package network.mycelium.itests.soak;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.testkit.hosts.ContainerNetwork;

/// Runs rounds of events on a network with workloads, and checks every [Statement]. A violation is recorded, and the
/// run continues while the workloads can be brought back.
final class Soak implements AutoCloseable {
    final Cluster cluster;
    final Workloads workloads;
    final Report report;

    private final Recovery recovery;
    private final HostFaults hosts;
    private final DiskFaults disks;
    private final Operations operations;
    private final ControlCheck control;
    private final StatusCheck status;
    private int events;

    /// @param directory for the progress and the logs
    Soak(ContainerNetwork network, Path temp, Path directory, String title) throws IOException {
        report = new Report(directory);
        report.note(title);
        cluster = new Cluster(network, temp);
        workloads = new Workloads(cluster);
        recovery = new Recovery(cluster, workloads, report);
        hosts = new HostFaults(cluster, report);
        disks = new DiskFaults(cluster, workloads, hosts, recovery, report);
        operations = new Operations(cluster, workloads, report);
        control = new ControlCheck(cluster, report);
        status = new StatusCheck(cluster, workloads, report);
    }

    /// @param quiet for how long nothing may move after the recovery; zero omits that check, which depends on the load
    ///     of the machine
    /// @throws AssertionError with the report, if the run cannot continue
    void run(Round round, Duration quiet) throws Exception {
        report.begin(round.events().isEmpty() ? "no event" : round.toString());
        int violations = report.violations();
        long begun = System.nanoTime();
        Optional<Stillness> before =
                round.hasFault() || quiet.isZero() || round.events().isEmpty() ? Optional.empty() : stillness();
        List<Ending> endings = new ArrayList<>();
        for (Event event : round.events()) {
            attempt("the start of " + event, () -> endings.addFirst(begin(event, round)));
        }
        if (round.held()) {
            hold(round);
        }
        endings.forEach(ending -> attempt("the end of an event", ending));
        long ended = System.nanoTime();
        recover();
        long serving = System.nanoTime();
        recovery.awaitGreen();
        long green = System.nanoTime();
        if (before.isEmpty() && !quiet.isZero()) {
            before = stillness();
        }
        recovery.checkLedgers();
        control.checkQueries();
        if (before.isPresent()) {
            cluster.await("the end of the quiet time").until(() -> System.nanoTime() - green >= quiet.toNanos());
            stillness()
                    .map(before.get()::changesUntil)
                    .orElse(List.of())
                    .forEach(change -> report.violated(Statement.NOTHING_MOVES_WITHOUT_A_FAULT, change));
        }
        if (report.violations() > violations) {
            cluster.keepLogs(report.logs("violation"));
        }
        events += round.events().size();
        report.note("lasted %d s, writes after %d s, green after %d s, %d s in all; %d events, %d writes, %d violations"
                .formatted(
                        seconds(begun, ended),
                        seconds(ended, serving),
                        seconds(ended, green),
                        seconds(begun, System.nanoTime()),
                        events,
                        workloads.acknowledged(),
                        report.violations()));
    }

    private static long seconds(long from, long to) {
        return Duration.ofNanos(to - from).toSeconds();
    }

    private Ending begin(Event event, Round round) throws Exception {
        int host = event.host();
        return switch (event.kind()) {
            case POWER_CUT -> hosts.cutPower(List.of(host));
            case STOP -> hosts.stop(host);
            case PAUSE -> hosts.pause(host);
            case BLACKOUT -> hosts.blackout();
            case CUT_LINK -> hosts.cutLink(host);
            case ONE_WAY_LINK -> hosts.cutOneWay(event);
            case NEW_ADDRESS -> hosts.changeAddress(host);
            case FIREWALL_RELOAD -> hosts.reloadFirewall(host);
            case FULL_DISK -> disks.fill(host);
            case NEW_DISK -> disks.replace(host);
            case OLD_DISK -> disks.rollBack(host, List.of(host));
            case OLD_DISK_IN_BLACKOUT -> disks.rollBack(host, cluster.hosts());
            case REVOKE -> disks.revoke(event);
            case MAINTENANCE ->
                operations.maintain(host, round.held() && round.events().size() == 1);
            case LARGE_COPY -> operations.copyLargeFile(event);
            case DEPLOY -> operations.deployAnother();
            case SCALE_TO_ZERO -> operations.scaleToZero(event);
            case UNDEPLOY -> operations.undeploy(event);
            case ROLLOUT -> operations.rollOut();
            case HELM_UPGRADE -> operations.upgradeRelease();
            case UNLOAD_COMPONENT -> operations.unloadComponent(event);
            case UPDATE_COMPONENT -> operations.updateComponent(event);
            case UPDATE_DISTRIBUTION -> operations.updateDistribution();
        };
    }

    /// A step fails if a command is refused or has no effect.
    private void attempt(String what, Ending step) {
        try {
            step.run();
        } catch (Exception | AssertionError e) {
            report.violated(Statement.OPERATOR_KEEPS_CONTROL, what + " failed: " + e);
        }
    }

    /// While the events last, what has a majority and its data has to serve, and status has to name the rest.
    private void hold(Round round) throws Exception {
        long begun = System.nanoTime();
        if (round.keepsMajority()) {
            recovery.awaitWrites(workloads.clients.stream()
                    .filter(client -> !client.isStopped())
                    .filter(client -> client.workload.needs().stream().noneMatch(round.disabled()::contains))
                    .toList());
        }
        attempt(
                "the comparison of status",
                () -> cluster.await("true status").until(() -> status.wasSettledAfter(begun)));
        control.checkQueries();
        List<Integer> running = cluster.running();
        // A full disk refuses every change of a component, by design.
        if (!running.isEmpty() && !round.has(Kind.FULL_DISK)) {
            int host = round.events().getFirst().host();
            control.checkRollback(running.contains(host) ? host : running.getFirst());
        }
    }

    /// If the network does not recover unaided, the test does what its owner would: it switches all off and on.
    private void recover() throws Exception {
        cluster.running().stream().filter(host -> !cluster.node(host).isAlive()).forEach(host -> {
            report.violated(Statement.RECOVERS_UNAIDED, cluster.name(host) + " has ended by itself");
            cluster.absent.add(host);
        });
        if (cluster.absent.isEmpty() && recovery.awaitWrites(workloads.clients)) {
            return;
        }
        cluster.keepLogs(report.logs("before-restart"));
        report.note("restarts all hosts");
        attempt("the restart", () -> hosts.cutPower(cluster.hosts()).run());
        if (!recovery.awaitWrites(workloads.clients)) {
            cluster.keepLogs(report.logs("violation"));
            report.assertClean();
        }
    }

    private Optional<Stillness> stillness() {
        try {
            return Optional.of(Stillness.of(cluster, workloads));
        } catch (IOException e) {
            report.violated(Statement.OPERATOR_KEEPS_CONTROL, "a query fails without a fault: " + e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void close() throws Exception {
        try (workloads) {
            status.close();
        }
    }
}
