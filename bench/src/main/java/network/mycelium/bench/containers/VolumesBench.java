package network.mycelium.bench.containers;

import static network.mycelium.bench.containers.ContainersBench.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleConsumer;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;

/// A replicated volume with three copies beside a local one. All nodes share this machine's CPUs and disk.
public final class VolumesBench {
    private static final int NODES = 3;
    private static final int RUNS = Integer.getInteger("runs", 3);
    private static final int SECONDS = Integer.getInteger("seconds", 5);
    private static final int DEATHS = Integer.getInteger("deaths", 3);
    private static final String LOCAL = "local";

    private final ContainerNetwork network;
    private final Metric synced = new Metric("synced 4 KiB writes", "1/s");
    private final Metric sequential = new Metric("sequential writes, synced at the end", "MiB/s");
    private final Metric cached = new Metric("cached 4 KiB read", "ns");
    private final Metric idle = new Metric("idle CPU of three hosts", "% core");
    private final Metric failover = new Metric("power cut: until it serves elsewhere", "s");

    private VolumesBench(ContainerNetwork network) {
        this.network = network;
    }

    /// @param args `--json` or nothing
    public static void main(String[] args) throws Exception {
        try (var network = new ContainerNetwork(Files.createTempDirectory("bench"), NODES)) {
            var bench = new VolumesBench(network);
            bench.measure();
            Metric.print(
                    List.of(bench.synced, bench.sequential, bench.cached, bench.idle, bench.failover),
                    args.length > 0 && args[0].equals("--json"));
        }
    }

    private void measure() throws Exception {
        network.push("nginx");
        TestNetwork.direct(network.nodes.getFirst(), "spores");
        network.awaitVoters(NODES);
        network.deploy("plain", "--image", "nginx", "--volume", "data:/data", "--wait", "300");
        network.deploy("mirrored", "--image", "nginx", "--volume", "data:/data:replicated,size=2G", "--wait", "300");
        awaitCopies();
        // The first run compiles the nodes' code.
        fio(
                "mirrored",
                "write",
                "--rw=randwrite",
                "--bs=4k",
                "--fdatasync=1",
                "--time_based",
                "--runtime=" + 2 * SECONDS);
        for (int run = 0; run < RUNS; run++) {
            compare(
                    synced,
                    "write",
                    "--rw=randwrite",
                    "--bs=4k",
                    "--fdatasync=1",
                    "--time_based",
                    "--runtime=" + SECONDS);
            compare(sequential, "write", "--rw=write", "--bs=1M", "--end_fsync=1");
            String[] reads = {
                "--rw=randread", "--bs=4k", "--invalidate=0", "--pre_read=1", "--time_based", "--runtime=2"
            };
            cached.ours(1e9 / fio("mirrored", "read", reads));
            cached.peer(LOCAL, 1e9 / fio("plain", "read", reads));
        }
        network.container("scale", "mirrored", "0").ok();
        network.awaitGone("mirrored");
        measureIdle(percent -> idle.peer(LOCAL, percent));
        network.undeploy("plain");
        network.deploy("mirrored", "--replicas", "1", "--wait", "300");
        awaitCopies();
        measureIdle(idle::ours);
        for (int death = 0; death < DEATHS; death++) {
            failOver();
        }
    }

    /// Of all processes on the hosts, so with qemu-storage-daemon.
    private void measureIdle(DoubleConsumer percent) throws InterruptedException {
        Duration window = Duration.ofSeconds(SECONDS);
        Thread.sleep(window);
        for (int run = 0; run < RUNS; run++) {
            List<ProcessHandle> processes = network.laboratory.hosts().stream()
                    .flatMap(host -> host.processes().stream())
                    .toList();
            Map<ProcessHandle, Duration> before = cpu(processes);
            Thread.sleep(window);
            long used = cpu(processes).entrySet().stream()
                    .mapToLong(one ->
                            one.getValue().minus(before.get(one.getKey())).toMillis())
                    .sum();
            percent.accept(100.0 * used / window.toMillis());
        }
    }

    /// Without the processes that have ended.
    private static Map<ProcessHandle, Duration> cpu(List<ProcessHandle> processes) {
        Map<ProcessHandle, Duration> times = new HashMap<>();
        processes.forEach(one -> one.info().totalCpuDuration().ifPresent(time -> times.put(one, time)));
        return times;
    }

    private void compare(Metric metric, String direction, String... options) throws IOException {
        metric.ours(fio("mirrored", direction, options));
        metric.peer(LOCAL, fio("plain", direction, options));
    }

    /// Runs fio in the directory that the container has mounted.
    ///
    /// @return operations per second
    private double fio(String deployment, String direction, String... options) throws IOException {
        int host = network.holders(deployment).getFirst();
        Path data = network.nodes
                .get(host)
                .home
                .resolve("state/containers")
                .resolve(deployment.equals("plain") ? "volumes" : "replicated")
                .resolve(deployment + "_data/mounted/data");
        List<String> command = new ArrayList<>(List.of(
                "fio", "--name=file", "--directory=" + data, "--size=256M", "--overwrite=1", "--output-format=json"));
        command.addAll(List.of(options));
        String output = network.host(host).run(command.toArray(String[]::new));
        return new JSONObject(output.substring(output.indexOf('{')))
                .getJSONArray("jobs")
                .getJSONObject(0)
                .getJSONObject(direction)
                .getDouble("iops");
    }

    private void awaitCopies() throws Exception {
        await(() -> {
            Thread.sleep(500);
            return TestNetwork.rows(network.nodes.getFirst(), "volume", "list", "mirrored").stream()
                            .filter(row -> List.of("current", "in-sync").contains(row.getString("copy")))
                            .count()
                    == NODES;
        });
    }

    private void failOver() throws Exception {
        awaitCopies();
        network.awaitVoters(NODES);
        // The founder gives the commands, so it must not be the one that dies.
        if (network.holders("mirrored").contains(0)) {
            network.nodes.getFirst().send("node", "maintenance", "30").ok();
            network.nodes.getFirst().send("node", "maintenance", "off").ok();
        }
        await(() -> servesWithout(0));
        int victim = network.holders("mirrored").getFirst();
        long begun = System.nanoTime();
        network.cutPower(victim);
        await(() -> servesWithout(victim));
        failover.ours((System.nanoTime() - begun) / 1e9);
        network.bootAgain(victim);
    }

    private boolean servesWithout(int host) throws Exception {
        Thread.sleep(200);
        List<Integer> holders = network.holders("mirrored");
        return !holders.isEmpty() && !holders.contains(host);
    }
}
