package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.itests.BuiltComponents;
import network.mycelium.itests.TestArchives;
import network.mycelium.testkit.TestBundle;
import org.json.JSONArray;
import org.json.JSONObject;

/// The events that an operator causes. Each waits for its preconditions, and runs its commands once.
final class Operations {
    private static final int LARGE_BYTES = Cluster.SLOW ? 16_000_000 : 100_000_000;

    private final Cluster cluster;
    private final Workloads workloads;
    private final Report report;
    /// The last part of the newest version that was published.
    private int patch;

    Operations(Cluster cluster, Workloads workloads, Report report) {
        this.cluster = cluster;
        this.workloads = workloads;
        this.report = report;
    }

    private void sign(String... words) throws IOException {
        cluster.awaitOperable();
        cluster.operate(FOUNDER, words);
    }

    /// @param drains whether to wait until the replicas have moved
    Ending maintain(int host, boolean drains) throws IOException {
        cluster.operate(host, "node", "maintenance", "60", "--detach");
        if (drains) {
            cluster.await("the drain").until(() -> {
                var status = new JSONObject(cluster.query(host, "node", "maintenance", "--json"));
                List<JSONObject> remaining =
                        Cluster.rows(status.getJSONArray("remaining").toString());
                // What has its data there stays.
                return status.getBoolean("drained")
                        || (!remaining.isEmpty() && remaining.stream().allMatch(one -> one.getBoolean("blocked")));
            });
        }
        return () -> cluster.operate(host, "node", "maintenance", "off");
    }

    Ending copyLargeFile(Event event) throws IOException {
        int host = event.host();
        Path file = Files.write(cluster.temp.resolve("large"), TestBundle.noise(LARGE_BYTES, event.choice()));
        String cid = new JSONArray(cluster.operate(host, "ipfs", "add", file.toString(), "--json"))
                .getJSONObject(0)
                .getString("cid");
        return () -> {
            cluster.await("three replicas of the large file")
                    .until(() -> cluster.rows(host, "ipfs", "replicas", "--limit", "10000").stream()
                            .anyMatch(pin -> pin.getString("cid").equals(cid) && pin.getInt("kept") >= 3));
            cluster.operate(host, "ipfs", "pin", "rm", cid);
        };
    }

    Ending deployAnother() throws IOException {
        sign(
                "container",
                "deploy",
                "extra",
                "--image",
                "busybox",
                "--replicas",
                "2",
                "--port",
                "80",
                "--command",
                "httpd",
                "--command=-f");
        return () -> sign("container", "undeploy", "extra");
    }

    Ending scaleToZero(Event event) throws IOException {
        StatefulService service = stop(event);
        sign("container", "scale", service.name(), "0");
        awaitGone(service);
        return () -> {
            sign("container", "scale", service.name(), "1");
            workloads.client(service).setStopped(false);
        };
    }

    Ending undeploy(Event event) throws IOException {
        StatefulService service = stop(event);
        sign("container", "undeploy", service.name());
        awaitGone(service);
        return () -> {
            cluster.awaitOperable();
            service.apply(0);
            workloads.client(service).setStopped(false);
        };
    }

    private StatefulService stop(Event event) {
        StatefulService service = event.choose(workloads.all(StatefulService.class));
        report.note("stops " + service.name());
        workloads.client(service).setStopped(true);
        return service;
    }

    private void awaitGone(Service service) {
        for (int host : connected()) {
            cluster.await("the end of %s on %s".formatted(service.name(), cluster.name(host)))
                    .until(() ->
                            cluster.network.containers(service.name(), host).isEmpty());
        }
    }

    private List<Integer> connected() {
        return cluster.running().stream()
                .filter(host -> !cluster.isolated.contains(host))
                .toList();
    }

    Ending rollOut() throws Exception {
        cluster.awaitOperable();
        String from = publishTide();
        String to = publishTide();
        sign("network", "direct", "tide@" + from);
        awaitVersion("tide", from, List.of(FOUNDER));
        sign("network", "direct", "tide@" + to, "--from", from, "--canaries", "2");
        return () -> {
            sign("network", "rollback", "tide");
            awaitVersion("tide", from, List.of(FOUNDER));
        };
    }

    private String publishTide() throws Exception {
        String version = "1.0." + ++patch;
        cluster.network.network.publish(
                cluster.node(FOUNDER), TestBundle.named("test.tide", version).component("tide"));
        return version;
    }

    private void awaitVersion(String component, String version, List<Integer> hosts) {
        for (int host : hosts) {
            cluster.await("%s %s on %s".formatted(component, version, cluster.name(host)))
                    .until(() -> versions(host, component).equals(Set.of(version + " ACTIVE")));
        }
    }

    private Set<String> versions(int host, String component) throws IOException {
        return cluster.rows(host, "component", "list").stream()
                .filter(row -> row.getString("name").equals(component))
                .map(row -> row.getString("version") + " " + row.getString("state"))
                .collect(Collectors.toSet());
    }

    Ending upgradeRelease() throws Exception {
        HelmRelease release = workloads.all(HelmRelease.class).getFirst();
        cluster.awaitOperable();
        release.upgrade();
        return () -> {
            cluster.awaitOperable();
            release.rollBack();
        };
    }

    Ending unloadComponent(Event event) throws IOException {
        String component = event.choose(workloads.components);
        report.note("unloads " + component);
        cluster.operate(event.host(), "component", "unload", component, "--force");
        return () -> cluster.operate(event.host(), "component", "load", component);
    }

    /// Updates all nodes at once.
    Ending updateComponent(Event event) throws Exception {
        String component = event.choose(workloads.components);
        String version = "0.1." + ++patch;
        report.note("updates %s to %s".formatted(component, version));
        cluster.awaitOperable();
        cluster.network.network.publish(
                cluster.node(FOUNDER), BuiltComponents.withVersion(component, version, cluster.temp));
        sign("network", "direct", component + "@" + version);
        return () -> awaitVersion(component, version, List.of(FOUNDER));
    }

    Ending updateDistribution() throws Exception {
        String version = "7.0." + ++patch;
        String archive = new TestArchives(cluster.temp).portable(version).toString();
        String bundles = cluster.temp.resolve(version).toString();
        sign("network", "direct", "updater");
        cluster.await("the updater").until(() -> !versions(FOUNDER, "updater").isEmpty());
        cluster.awaitOperable();
        List<String> words = new ArrayList<>(List.of("network", "import"));
        cluster.rows(FOUNDER, "distribution", "pack", archive, "--to", bundles)
                .forEach(row -> words.add(row.getString("file")));
        sign(words.toArray(String[]::new));
        cluster.restarting.addAll(cluster.hosts());
        try {
            sign("network", "direct", "distribution@" + version);
            for (int host : cluster.hosts()) {
                awaitDistribution(host, version, status -> true);
                cluster.restarting.remove(host);
            }
        } finally {
            cluster.restarting.clear();
        }
        for (int host : cluster.hosts()) {
            awaitDistribution(host, version, status -> status.getString("state").equals("current"));
        }
        // A node that is added later then stays on the installed version, which saves its trial.
        return () -> sign("network", "undirect", "distribution");
    }

    private void awaitDistribution(int host, String version, Predicate<JSONObject> condition) {
        cluster.await("distribution %s on %s".formatted(version, cluster.name(host)))
                .until(() -> {
                    var status = new JSONObject(cluster.query(host, "distribution", "status", "--json"));
                    return status.getString("version").equals(version) && condition.test(status);
                });
    }
}
