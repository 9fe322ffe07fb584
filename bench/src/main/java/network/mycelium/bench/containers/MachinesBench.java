package network.mycelium.bench.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.bench.containers.ContainersBench.await;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;

/// A whole virtual machine with a copy, which writes 8 MiB of its memory again and again, as a client on another node
/// sees it: with and without replication, when it is moved, and when its node is killed. The client keeps one
/// connection all the time, and must hear each number once.
public final class MachinesBench {
    private static final int RUNS = Integer.getInteger("runs", 5);
    private static final int DEATHS = Integer.getInteger("deaths", 20);
    private static final int MEBIBYTES = 256;
    private static final String MEMORY_WORK = "memory=8 changed=8";
    /// With `-Ddisk=true` the guest also writes 4 KiB blocks to its disk without pause, and syncs each.
    private static final boolean DISK = Boolean.getBoolean("disk");

    private static final String WORK = MEMORY_WORK + (DISK ? " disk=4" : "");
    private static final String NAME = "shop";
    /// Of one measurement.
    private static final Duration SPAN = Duration.ofSeconds(8);

    private static final Pattern ROUND = Pattern.compile("memory: round (\\d+)");
    private static final Pattern WRITE = Pattern.compile("disk: round (\\d+)");
    private static final String WRITES = "synced writes of the guest";
    private static final String SPEED = "rounds of the guest";
    private static final String MEDIAN = "round trip, p50";
    private static final String TAIL = "round trip, p99";
    private static final String MOVED = "planned move: longest wait of the client";
    private static final String WITHOUT = "no copy";

    private final Figures figures;
    private final ContainerNetwork network;
    private final CounterClient client;

    private MachinesBench(Figures figures, ContainerNetwork network, CounterClient client) {
        this.figures = figures;
        this.network = network;
        this.client = client;
    }

    /// @param args `--json` or nothing
    public static void main(String[] args) throws Exception {
        Path work = Files.createTempDirectory("bench");
        var figures = new Figures();
        try {
            try (var network = new ContainerNetwork(work, 4);
                    var client = new CounterClient(deploy(network, work)).start()) {
                var bench = new MachinesBench(figures, network, client);
                for (int i = 0; i < RUNS; i++) {
                    bench.steady();
                }
                for (int i = 0; i < RUNS; i++) {
                    bench.move();
                }
                for (int i = 0; i < DEATHS; i++) {
                    bench.kill();
                }
            }
            var own = new QemuMigration(guest(), MEBIBYTES, MEMORY_WORK);
            for (int i = 0; i < RUNS; i++) {
                figures.peer(MOVED, "QEMU", own.pause());
            }
        } finally {
            figures.print(args.length > 0 && args[0].equals("--json"));
        }
    }

    /// @return a connection to its counter from the founder, which has no part of the machine
    private static Socket deploy(ContainerNetwork network, Path work) throws Exception {
        NodeProcess founder = network.nodes.getFirst();
        direct(founder, "spores", "--set", "grace.seconds=4");
        network.push("guest");
        network.awaitVoters(3);
        founder.send("node", "maintenance", "120").ok();
        Path file = Files.writeString(work.resolve("machine.json"), """
                {"name": "%s", "image": "guest", "resources": {"memoryMiB": %d},
                 "machine": {"arguments": "%s", "ramBackup": true}}""".formatted(NAME, MEBIBYTES, WORK));
        InetSocketAddress counter = network.deploy("--file", file.toString());
        return network.host(0).call(() -> new Socket(counter.getAddress(), counter.getPort()));
    }

    private static Path guest() throws IOException {
        Process script = new ProcessBuilder(System.getProperty("mycelium.checkout") + "/scripts/guest").start();
        return Path.of(new String(script.getInputStream().readAllBytes(), UTF_8).strip());
    }

    /// Waits until the next fault can be survived.
    ///
    /// @return the number of the node that runs it
    private int awaitCopy() throws Exception {
        network.awaitVoters(3);
        await(() -> {
            // Polling takes CPU time from the measured processes.
            Thread.sleep(500);
            List<Integer> holders = network.holders(NAME);
            return holders.size() == 1 && isProtected(network.nodes.get(holders.getFirst()));
        });
        return network.holders(NAME).getFirst();
    }

    private static boolean isProtected(NodeProcess node) throws IOException {
        return node.send("ram", "status").out().matches("(?s).*  protected  .*");
    }

    private void steady() throws Exception {
        NodeProcess holder = network.nodes.get(awaitCopy());
        // Until what does it is compiled.
        Thread.sleep(SPAN);
        Span with = span();
        JSONObject status = rows(holder, "ram", "status").getFirst();
        figures.value("changed in an epoch", "MB", status.getLong("changed bytes") / 1e6);
        for (String column : List.of("pause p50", "pause p95", "lag")) {
            figures.value(column, "ms", status.getDouble(column + " ms"));
        }
        holder.send("ram", "pause", status.getString("guest")).ok();
        await(() -> !isProtected(holder));
        Span without = span();
        holder.send("ram", "resume", status.getString("guest")).ok();
        figures.value(SPEED, "1/s", with.rounds);
        figures.peer(SPEED, WITHOUT, without.rounds);
        if (DISK) {
            figures.value(WRITES, "1/s", with.writes);
            figures.peer(WRITES, WITHOUT, without.writes);
        }
        figures.value(MEDIAN, "ms", with.millis(0.5));
        figures.peer(MEDIAN, WITHOUT, without.millis(0.5));
        figures.value(TAIL, "ms", with.millis(0.99));
        figures.peer(TAIL, WITHOUT, without.millis(0.99));
    }

    /// @param rounds of the guest in a second
    /// @param writes to its disk in a second
    /// @param waits of the client, ascending nanoseconds
    private record Span(double rounds, double writes, List<Long> waits) {
        double millis(double part) {
            return waits.get((int) (part * waits.size())) / 1e6;
        }
    }

    private Span span() throws Exception {
        String before = console();
        long begun = System.nanoTime();
        Thread.sleep(SPAN);
        String after = console();
        double seconds = (System.nanoTime() - begun) / 1e9;
        return new Span(
                (last(ROUND, after) - last(ROUND, before)) / seconds,
                DISK ? (last(WRITE, after) - last(WRITE, before)) / seconds : 0,
                client.waitsSince(begun));
    }

    private String console() throws IOException {
        return network.container("logs", NAME, "--tail", "20").ok().out();
    }

    /// The last number that the guest has printed.
    private static long last(Pattern line, String console) {
        return line.matcher(console)
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .max()
                .orElseThrow();
    }

    private void move() throws Exception {
        awaitCopy();
        long begun = System.nanoTime();
        network.nodes.getFirst().send("vm", "migrate", NAME).ok();
        figures.time(MOVED, longestWait(begun));
    }

    private void kill() throws Exception {
        int holder = awaitCopy();
        long begun = System.nanoTime();
        network.nodes.get(holder).kill();
        figures.time("node killed: longest wait of the client", longestWait(begun));
        network.bootAgain(holder);
    }

    /// Of the answers since a moment, once some have come from now on: the first may have been on its way before.
    private long longestWait(long sinceNanos) throws Exception {
        long now = System.nanoTime();
        await(() -> client.waitsSince(now).size() >= 5);
        return client.waitsSince(sinceNanos).getLast();
    }
}
