package network.mycelium.bench.conditions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ObjDoubleConsumer;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;

/// Three nodes with the default settings beside three servers of etcd. Each process has 10 % of a CPU. Both clusters
/// run at the same time, so the load of the host affects them alike.
///
/// Each server has two clients, which begin a write twice a second. A write fails if it is refused, or if it takes
/// longer than etcdctl's default timeout. No client retries.
public final class SmallRaftBench {
    private static final int SERVERS = 3;
    private static final int CLIENTS = 2 * SERVERS;
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration DURATION = Duration.ofSeconds(Integer.getInteger("seconds", 120));
    private static final String VALUE = "v".repeat(128);

    private final Metric writes = new Metric("small: writes", "count");
    private final Metric failed = new Metric("small: failed writes", "count");
    private final Metric elections = new Metric("small: elections", "count");
    private final Metric median = new Metric("small: write, median", "ms");
    private final Metric slowest = new Metric("small: write, p99", "ms");

    private interface Store {
        void put(int server, String key) throws Exception;
    }

    private record Write(boolean succeeded, long nanos) {}

    private SmallRaftBench() {}

    /// @param args an empty directory; etcd 3.6 or later, as from `scripts/etcd`; `--json` or nothing
    public static void main(String[] args) throws Exception {
        Metric.print(measure(Path.of(args[0]), Path.of(args[1])), List.of(args).contains("--json"));
    }

    /// @param work an empty directory
    public static List<Metric> measure(Path work, Path etcdProgram) throws Exception {
        var bench = new SmallRaftBench();
        try (var network = new TestNetwork(Files.createDirectory(work.resolve("nodes"))).under(Condition.SMALL);
                var etcd = new EtcdCluster(SERVERS)) {
            etcd.start(etcdProgram, work.resolve("etcd"), network.conditions());
            if (etcd.version().matches("3\\.[0-5]\\..*")) {
                throw new IllegalArgumentException(
                        "%s is etcd %s: expected 3.6 or later".formatted(etcdProgram, etcd.version()));
            }
            List<NodeProcess> nodes = network.network(SERVERS);
            TestNetwork.direct(nodes.getFirst(), "spores");
            nodes.forEach(node -> TestNetwork.awaitActive(node, "spores"));
            nodes.forEach(node -> TestNetwork.awaitVoters(node, SERVERS));
            bench.compare(nodes, etcd);
        }
        return List.of(bench.writes, bench.failed, bench.elections, bench.median, bench.slowest);
    }

    private void compare(List<NodeProcess> nodes, EtcdCluster etcd) throws Exception {
        String peer = "etcd " + etcd.version();
        long ourTerm = term(nodes.getFirst());
        long theirTerm = etcd.term();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<List<Write>>> ours = start(
                    threads,
                    (server, key) ->
                            nodes.get(server).send("spore", "put", key, VALUE).ok());
            List<Future<List<Write>>> theirs = start(threads, (server, key) -> etcd.put(server, key, VALUE));
            report(ours, Metric::ours);
            report(theirs, (metric, value) -> metric.peer(peer, value));
        }
        elections.ours((double) (term(nodes.getFirst()) - ourTerm));
        elections.peer(peer, (double) (etcd.term() - theirTerm));
    }

    private static long term(NodeProcess node) throws IOException {
        return TestNetwork.rows(node, "spore", "members").getFirst().getLong("term");
    }

    private static List<Future<List<Write>>> start(ExecutorService threads, Store store) {
        List<Future<List<Write>>> clients = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            int server = client % SERVERS;
            String key = "bench/" + client;
            clients.add(threads.submit(() -> client(threads, () -> {
                store.put(server, key);
                return null;
            })));
        }
        return clients;
    }

    private static List<Write> client(ExecutorService threads, Callable<Void> put) throws InterruptedException {
        List<Write> done = new ArrayList<>();
        for (long end = System.nanoTime() + DURATION.toNanos(); System.nanoTime() < end; ) {
            long begin = System.nanoTime();
            Future<Void> write = threads.submit(put);
            try {
                write.get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
                done.add(new Write(true, System.nanoTime() - begin));
            } catch (ExecutionException | TimeoutException e) {
                write.cancel(true);
                done.add(new Write(false, System.nanoTime() - begin));
                System.err.println("A write failed: " + e);
            }
            TimeUnit.NANOSECONDS.sleep(begin + INTERVAL.toNanos() - System.nanoTime());
        }
        return done;
    }

    private void report(List<Future<List<Write>>> clients, ObjDoubleConsumer<Metric> report)
            throws ExecutionException, InterruptedException {
        List<Write> all = new ArrayList<>();
        for (Future<List<Write>> client : clients) {
            all.addAll(client.get());
        }
        long[] nanos = all.stream().mapToLong(Write::nanos).sorted().toArray();
        report.accept(writes, all.size());
        report.accept(failed, (double)
                all.stream().filter(write -> !write.succeeded()).count());
        report.accept(median, nanos[nanos.length / 2] / 1e6);
        report.accept(slowest, nanos[nanos.length * 99 / 100] / 1e6);
    }
}
