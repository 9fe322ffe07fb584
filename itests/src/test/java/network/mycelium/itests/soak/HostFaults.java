package network.mycelium.itests.soak;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import network.mycelium.testkit.hosts.Host;
import org.awaitility.core.ConditionTimeoutException;

/// The events that concern a host's power, processes and links.
record HostFaults(Cluster cluster, Report report) {
    /// What `systemctl reload nftables` loads on Debian.
    private static final String RULESET = """
            flush ruleset
            add table inet filter
            add chain inet filter input { type filter hook input priority filter; }""";

    Ending cutPower(List<Integer> hosts) throws Exception {
        cluster.absent.addAll(hosts);
        together(hosts, cluster.network::cutPower);
        return () -> boot(hosts);
    }

    /// Hosts that another event has switched off stay off.
    Ending blackout() throws Exception {
        return cutPower(cluster.running());
    }

    void boot(List<Integer> hosts) throws Exception {
        together(hosts, host -> {
            cluster.boot(host);
            cluster.absent.remove(host);
        });
    }

    private interface Action {
        void on(int host) throws Exception;
    }

    private static void together(List<Integer> hosts, Action action) throws Exception {
        try (var threads = Executors.newCachedThreadPool()) {
            List<Callable<Integer>> tasks = hosts.stream()
                    .<Callable<Integer>>map(host -> () -> {
                        action.on(host);
                        return host;
                    })
                    .toList();
            for (var task : threads.invokeAll(tasks)) {
                task.get();
            }
        }
    }

    Ending stop(int host) throws Exception {
        cluster.absent.add(host);
        try {
            cluster.operate(host, "node", "stop");
            cluster.await("the end of the node").until(() -> !cluster.node(host).isAlive());
        } catch (IOException | ConditionTimeoutException e) {
            report.violated(Statement.OPERATOR_KEEPS_CONTROL, "`node stop` on %s: %s".formatted(cluster.name(host), e));
            cluster.network.cutPower(host);
        }
        return () -> boot(List.of(host));
    }

    /// Pauses only the node, so its containers continue without it.
    Ending pause(int host) throws IOException {
        String pid = cluster.pid(host);
        cluster.absent.add(host);
        cluster.outside.run("kill", "-STOP", pid);
        return () -> {
            cluster.outside.run("kill", "-CONT", pid);
            cluster.absent.remove(host);
        };
    }

    Ending cutLink(int host) throws IOException {
        cluster.isolated.add(host);
        for (int peer : peers(host)) {
            host(host).dropPacketsTo(host(peer));
            host(peer).dropPacketsTo(host(host));
        }
        return () -> {
            for (int each : cluster.hosts()) {
                host(each).restoreLinks();
            }
            cluster.isolated.remove(host);
        };
    }

    Ending cutOneWay(Event event) throws IOException {
        int peer = event.choose(peers(event.host()));
        report.note("packets to host %d are lost".formatted(peer));
        host(event.host()).dropPacketsTo(host(peer));
        return host(event.host())::restoreLinks;
    }

    Ending changeAddress(int host) throws IOException {
        host(host).changeAddress();
        return Ending.NONE;
    }

    Ending reloadFirewall(int host) throws IOException {
        List<String> tables = tables(host);
        host(host).run("nft", RULESET);
        return () -> cluster.await("the return of " + tables)
                .until(() -> tables(host).containsAll(tables));
    }

    /// The node's own tables.
    private List<String> tables(int host) throws IOException {
        return host(host)
                .run("nft", "list", "tables")
                .lines()
                .filter(table -> !table.endsWith(" filter") && !table.endsWith("-counters"))
                .toList();
    }

    private List<Integer> peers(int host) {
        return cluster.hosts().stream().filter(peer -> peer != host).toList();
    }

    private Host host(int number) {
        return cluster.network.host(number);
    }
}
