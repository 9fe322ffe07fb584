package network.mycelium.bench.jobs;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.load.ComponentCost;
import org.json.JSONObject;

/// Jobs on three real nodes. The founder submits through its control socket, and two members share one CPU each.
/// HyperQueue has a server and two workers with one core each.
public final class JobsBench {
    private static final int RUNS = Integer.getInteger("runs", 3);
    private static final int JOBS = Integer.getInteger("jobs", 100);
    private static final int TASKS = Integer.getInteger("tasks", 2000);
    private static final int KILLS = Integer.getInteger("kills", 3);
    private static final int RUNNERS = 2;
    private static final int WARM_UP_TASKS = 100;
    /// Each single job meets an idle system.
    private static final Duration PAUSE = Duration.ofMillis(50);

    /// A module with a memory and `_start`, without its code section.
    private static final String MODULE =
            "0061736d01000000010401600000030201000503010001071302065f73746172740000066d656d6f72790200";

    private static final String EMPTY_CODE = "0a040102000b";
    private static final String ENDLESS_CODE = "0a0901070003400c000b0b";

    private final List<Metric> metrics;
    private final TestNetwork network;
    private final Path work;
    private final List<NodeProcess> all;
    private final NodeProcess submitter;
    private final String empty;

    private JobsBench(List<Metric> metrics, TestNetwork network, Path work) throws Exception {
        this.metrics = metrics;
        this.network = network;
        this.work = work;
        empty = module("empty.wasm", EMPTY_CODE);
        all = new ArrayList<>(network.network(1 + RUNNERS));
        submitter = all.getFirst();
        for (NodeProcess node : all) {
            node.send("component", "load", "market").ok();
            node.send("component", "load", "jobs").ok();
        }
        for (NodeProcess node : all.subList(1, all.size())) {
            node.send("market", "share", "--cpus", "1", "--memory", "512").ok();
        }
        awaitRunners();
    }

    /// @param args an empty directory for the nodes; the program that runs HyperQueue, or an empty string; the OCI
    ///     layout of busybox, or an empty string; `--json` or nothing
    public static void main(String[] args) throws Exception {
        Path work = Path.of(args[0]);
        List<Metric> metrics = new ArrayList<>();
        try {
            if (!args[2].isEmpty()) {
                metrics.add(ContainerJobs.measure(Files.createDirectory(work.resolve("container")), args[2]));
            }
            try (var network = new TestNetwork(Files.createDirectory(work.resolve("network")))) {
                var bench = new JobsBench(metrics, network, work);
                bench.emptyTasks(args[1]);
                bench.cacheHits();
                bench.kills();
            }
        } finally {
            Metric.print(metrics, List.of(args).contains("--json"));
        }
    }

    /// Runs a program to its end, and returns its output.
    static String execute(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command[0] + " failed: " + output);
        }
        return output;
    }

    static double millis(Callable<?> work) throws Exception {
        long begin = System.nanoTime();
        work.call();
        return (System.nanoTime() - begin) / 1e6;
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(TestNetwork.SOON).pollInterval(Duration.ofMillis(20)).until(condition);
    }

    private String module(String name, String code) throws IOException {
        return Files.write(work.resolve(name), HexFormat.of().parseHex(MODULE + code))
                .toString();
    }

    private Metric metric(String name, String unit) {
        metrics.add(new Metric(name, unit));
        return metrics.getLast();
    }

    private void awaitRunners() {
        until(() -> rows(submitter, "job", "runners").stream()
                        .filter(row -> row.getBoolean("available"))
                        .count()
                == all.size());
    }

    private JSONObject run(String module, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("job", "run", module, "--json"));
        words.addAll(List.of(options));
        return new JSONObject(submitter.send(words.toArray(String[]::new)).ok().out());
    }

    /// A directory of distinct small files, so that no two tasks have the same action.
    private String items(String name, int count) throws IOException {
        Path directory = Files.createDirectory(work.resolve(name));
        for (int i = 0; i < count; i++) {
            Files.writeString(directory.resolve("item" + i), name + " " + i);
        }
        return directory.toString();
    }

    private void emptyTasks(String peer) throws Exception {
        Metric single = metric("empty job, submit to result", "ms");
        Metric rate = metric("%d empty tasks on %d nodes".formatted(TASKS, RUNNERS), "tasks/s");
        for (int round = 0; round < RUNS; round++) {
            run(empty, "--no-cache", "--each", items("warm" + round, WARM_UP_TASKS));
            String items = items("items" + round, TASKS);
            rate.ours(TASKS * 1000 / millis(() -> run(empty, "--no-cache", "--each", items)));
            for (int i = 0; i < JOBS; i++) {
                ComponentCost.pass(PAUSE);
                single.ours(millis(() -> run(empty, "--no-cache")));
            }
            if (!peer.isEmpty()) {
                String output = execute(peer, "" + RUNNERS, "" + JOBS, "" + TASKS);
                values("millis", output).forEach(millis -> single.peer("hyperqueue", millis));
                values("seconds", output).forEach(seconds -> rate.peer("hyperqueue", TASKS / seconds));
            }
        }
    }

    private static List<Double> values(String key, String output) {
        return Pattern.compile("(?m)^" + key + "=([0-9.]+)$")
                .matcher(output)
                .results()
                .map(found -> Double.valueOf(found.group(1)))
                .toList();
    }

    private void cacheHits() throws Exception {
        Metric hit = metric("cache hit, submit to result", "ms");
        run(empty);
        for (int i = 0; i < JOBS; i++) {
            ComponentCost.pass(PAUSE);
            hit.ours(millis(() -> {
                if (run(empty).getInt("cached") != 1) {
                    throw new IllegalStateException("The job ran again.");
                }
                return null;
            }));
        }
    }

    /// The member whose Wasm worker is busy; -1 if there is none.
    private int busyRunner(int killed) throws IOException {
        for (int i = 1; i < all.size(); i++) {
            if (i != killed && all.get(i).send("wasm", "status").out().contains("1 busy")) {
                return i;
            }
        }
        return -1;
    }

    private void kills() throws Exception {
        Metric restart = metric("runner killed, to its task's restart", "s");
        String endless = module("endless.wasm", ENDLESS_CODE);
        for (int i = 0; i < KILLS; i++) {
            until(() -> busyRunner(-1) < 0);
            String job =
                    run(endless, "--fuel", Long.toString(1L << 60), "--detach").getString("id");
            until(() -> busyRunner(-1) > 0);
            int victim = busyRunner(-1);
            long begin = System.nanoTime();
            all.get(victim).kill();
            until(() -> busyRunner(victim) > 0);
            restart.ours((System.nanoTime() - begin) / 1e9);
            submitter.send("job", "cancel", job).ok();
            if (i + 1 < KILLS) {
                all.set(victim, network.node("node" + victim));
                TestNetwork.awaitActive(all.get(victim), "jobs");
                awaitRunners();
            }
        }
    }
}
