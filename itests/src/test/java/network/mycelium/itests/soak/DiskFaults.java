package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import network.mycelium.testkit.NodeProcess;

/// The events that concern a host's disk. Writes that only this disk had are written off. A workload that has lost its
/// whole volume has to wait and name the node, until the operator starts it empty.
record DiskFaults(Cluster cluster, Workloads workloads, HostFaults hosts, Recovery recovery, Report report) {
    Ending fill(int host) throws IOException {
        cluster.network.disk(host).fill();
        return cluster.network.disk(host)::free;
    }

    /// @param off the hosts that lose power, among them the one whose disk returns to the snapshot
    Ending rollBack(int host, List<Integer> off) throws Exception {
        Map<Client, Long> marks = workloads.clients.stream()
                .collect(Collectors.toMap(client -> client, client -> client.ledger.latest()));
        cluster.network.disk(host).snapshot();
        recovery.awaitWrites(workloads.clients);
        Ending boot = hosts.cutPower(off);
        return () -> {
            keepLogs();
            cluster.network.disk(host).rollBack();
            marks.forEach((client, mark) -> client.ledger.writeOff(host, mark));
            boot.run();
        };
    }

    Ending replace(int host) throws Exception {
        String backup = cluster.temp.resolve("backup").toString();
        cluster.operate(host, "node", "backup", backup, "--plain");
        Ending boot = hosts.cutPower(List.of(host));
        return () -> {
            erase(host);
            String java = "JAVA_HOME=" + System.getProperty("java.home");
            String home = cluster.node(host).home.toString();
            cluster.network
                    .host(host)
                    .run("env", java, NodeProcess.dist() + "/mycelium", "--home", home, "restore", backup);
            workloads.allowHostPath(host);
            boot.run();
            startEmpty(host, cluster.name(host));
        };
    }

    Ending revoke(Event event) throws Exception {
        int host = event.host();
        String former = cluster.name(host);
        cluster.absent.add(host);
        cluster.operate(FOUNDER, "network", "revoke", former);
        return () -> {
            cluster.network.cutPower(host);
            erase(host);
            workloads.allowHostPath(host);
            cluster.boot(host);
            cluster.awaitOperable();
            cluster.rename(host, "host%d-%x".formatted(host, event.choice()));
            cluster.network.network.join(cluster.node(FOUNDER), cluster.node(host), cluster.name(host));
            cluster.absent.remove(host);
            startEmpty(host, former);
        };
    }

    private void erase(int host) throws IOException {
        keepLogs();
        cluster.network.disk(host).replace();
        workloads.clients.forEach(client -> client.ledger.writeOff(host, 0));
    }

    private void keepLogs() throws IOException {
        cluster.keepLogs(report.logs("before-disk-change"));
    }

    /// @param former the name of the node that had the data
    private void startEmpty(int host, String former) throws IOException {
        for (StatefulService service : workloads.all(StatefulService.class)) {
            if (service.needs().equals(OptionalInt.of(host))) {
                cluster.awaitOperable();
                cluster.await("%s to name %s".formatted(service.name(), former))
                        .until(() -> serves(service) || waitsFor(service, host, former));
                if (serves(service)) {
                    report.violated(Statement.NOTHING_IS_LOST, service.name() + " serves without its data");
                    service.pin();
                } else {
                    cluster.operate(
                            FOUNDER, "volume", "choose", service.name(), cluster.name(host), "--empty", "--yes");
                }
            }
        }
    }

    private boolean serves(StatefulService service) {
        try {
            service.probe(FOUNDER);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Only counts once the node is back, and could start the replica.
    private boolean waitsFor(StatefulService service, int host, String former) throws IOException {
        cluster.query(host, "container", "list");
        return cluster.rows(FOUNDER, "container", "services").stream()
                .filter(row -> row.getString("service").equals(service.name()))
                .map(row -> row.getString("problem"))
                .anyMatch(problem -> problem.contains(former)
                        && !(former.equals(cluster.name(host)) && problem.contains("unreachable")));
    }
}
