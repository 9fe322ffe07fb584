package network.mycelium.ram.provider;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.fence.Fence;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.ram.Replica;
import network.mycelium.ram.Replication;
import network.mycelium.ram.provider.link.Link;
import network.mycelium.ram.provider.link.Link.Conditions;
import network.mycelium.testkit.Metric;

/// Measures what replication does to a guest with 256 MiB of memory, a process that writes its pages by a rule. The
/// copy is at a node in a process of its own.
final class RamBench implements Replication.Owner {
    private static final long BYTES = 256 << 20;
    private static final int DEATHS = Integer.getInteger("deaths", 20);
    private static final int SECONDS = Integer.getInteger("seconds", 20);
    private static final int PAGE = 4096;
    /// Of a guest, in microseconds.
    private static final int ROUND = 10_000;

    private static final Conditions NARROW = new Conditions(Duration.ZERO, 0, 20_000_000);

    private final Path folder = Files.createTempDirectory("bench");
    private final FakeFencing fencing = new FakeFencing();
    private final List<Metric> metrics = new ArrayList<>();
    private int nodes;

    private RamBench() throws IOException {}

    /// @param words `--json` or nothing
    public static void main(String[] words) throws Exception {
        var bench = new RamBench();
        try {
            bench.steady("10 Hz, 8 MB each", Duration.ofMillis(100), 8 << 20);
            bench.steady("20 Hz, 1 MB each", Duration.ofMillis(50), 1 << 20);
            bench.paths();
            bench.deaths();
        } finally {
            Metric.print(bench.metrics, words.length > 0 && words[0].equals("--json"));
        }
        System.exit(0);
    }

    @Override
    public void unprotected(String why) {
        System.err.println("The guest lost its copy: " + why);
    }

    @Override
    public void moved() {
        // Who waits for that hears it from the other node.
    }

    private void tell(String name, String unit, double value) {
        var metric = new Metric(name, unit);
        metric.ours(value);
        metrics.add(metric);
    }

    private Path next() throws IOException {
        return Files.createDirectories(folder.resolve("node" + nodes++));
    }

    private Swarm swarm() throws IOException {
        Swarm swarm = TestPair.swarm();
        swarm.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
        return swarm;
    }

    private RamNode node(Swarm host, List<PeerId> between, Duration interval) throws IOException {
        var members = new RamNode.Members() {
            @Override
            public boolean isTrusted(PeerId peer) {
                return true;
            }

            @Override
            public List<PeerId> between() {
                return between;
            }
        };
        return new RamNode(host, members, next(), () -> fencing, () -> NodeProcess::standby, interval);
    }

    /// With memory that cannot be packed.
    private static FakeGuest guest(long bytes, int pages) throws Exception {
        Path file = FakeGuest.file(bytes);
        var random = new Random(1);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment memory = FakeGuest.map(file, arena);
            for (long at = PAGE; at < bytes; at += Long.BYTES) {
                memory.set(ValueLayout.JAVA_LONG, at, random.nextLong());
            }
        }
        return new FakeGuest(file, bytes, pages, ROUND, true);
    }

    private static double awaitCopy(Replica replica, long bytes) {
        long begun = System.nanoTime();
        await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(2))
                .until(() -> replica.status().epochs() >= 0);
        return bytes / 1e6 / ((System.nanoTime() - begun) / 1e9);
    }

    private static void pass(Duration time) {
        await().pollDelay(time).atMost(time.plusMinutes(1)).until(() -> true);
    }

    /// @param changed bytes in each interval
    private void steady(String name, Duration interval, int changed) throws Exception {
        int pages = (int) (changed * (ROUND / 1e3) / interval.toMillis() / PAGE);
        try (Swarm host = swarm();
                FakeGuest process = guest(BYTES, pages);
                var backup = new NodeProcess(next(), host);
                // On a busy machine one might lose patience.
                Fence _ = fencing.acquire("ram/guest")) {
            FarFencing.serve(host, fencing);
            var guest = new MeasuredGuest(process);
            PeerId peer = PeerId.parse(backup.awaitSaid("peer "));
            Replica replica = node(host, List.of(), interval).replicate(guest, peer, this);
            tell(name + ": first copy", "MB/s", awaitCopy(replica, BYTES));
            await().atMost(Duration.ofMinutes(2)).until(() -> replica.status().epochs() > 0);
            // Until what does it is compiled.
            pass(Duration.ofSeconds(SECONDS));
            guest.begin();
            List<Double> lags = new ArrayList<>();
            for (int i = 0; i < SECONDS * 10; i++) {
                pass(Duration.ofMillis(100));
                lags.add(replica.status().lag().toNanos() / 1e6);
            }
            tell(name + ": pause p50", "ms", guest.pause(0.5));
            tell(name + ": pause p95", "ms", guest.pause(0.95));
            tell(name + ": lag p50", "ms", MeasuredGuest.percentile(lags, 0.5));
            tell(name + ": lag p95", "ms", MeasuredGuest.percentile(lags, 0.95));
            tell(name + ": reply later by, p50", "ms", guest.reply(0.5));
            tell(name + ": reply later by, p99", "ms", guest.reply(0.99));
            replica.migrate();
            backup.awaitSaid("resumed");
            tell(name + ": planned migration, pause", "ms", (System.nanoTime() - guest.paused) / 1e6);
        }
    }

    private void paths() throws Exception {
        // Until what does it is compiled.
        copy(3);
        double one = copy(0);
        double four = copy(3);
        tell("one link of 20 MB/s", "MB/s", one);
        tell("four links of 20 MB/s", "MB/s", four);
        tell("four paths against one", "times", four / one);
    }

    /// @param others nodes between, each behind a link of its own
    private double copy(int others) throws Exception {
        long bytes = BYTES / 2;
        List<AutoCloseable> all = new ArrayList<>();
        try (Swarm first = swarm();
                Swarm second = swarm();
                FakeGuest process = guest(bytes, 1)) {
            List<PeerId> between = new ArrayList<>();
            all.add(join(first, second));
            all.add(node(second, List.of(), TestPair.INTERVAL));
            for (int i = 0; i < others; i++) {
                Swarm relay = swarm();
                relay.connect(second.id(), second.addresses());
                all.add(node(relay, List.of(), TestPair.INTERVAL));
                all.add(join(first, relay));
                all.add(relay);
                between.add(relay.id());
            }
            RamNode node = node(first, between, TestPair.INTERVAL);
            all.add(node);
            return awaitCopy(node.replicate(new TestGuest(process), second.id(), this), bytes);
        } finally {
            for (AutoCloseable one : all) {
                one.close();
            }
        }
    }

    private static Link join(Swarm from, Swarm to) throws IOException {
        var link = new Link(to.addresses().getFirst(), 1);
        link.conditions(NARROW);
        from.connect(to.id(), List.of(link.address()));
        return link;
    }

    /// From the SIGKILL of a node and its guest until the other node has the guest go on.
    private void deaths() throws Exception {
        // A pair of before may have the guest's fence still.
        var fresh = new FakeFencing();
        fresh.term = FakeFencing.SHORTEST;
        List<Double> times = new ArrayList<>();
        try (Swarm host = swarm()) {
            FarFencing.serve(host, fresh);
            for (int i = 0; i < DEATHS; i++) {
                var made = new CompletableFuture<TestStandby>();
                var node = new RamNode(
                        host,
                        peer -> true,
                        next(),
                        () -> fresh,
                        () -> (name, description) -> {
                            made.complete(new TestStandby(TestPair.BYTES));
                            return made.join();
                        },
                        TestPair.INTERVAL);
                try (var primary = new NodeProcess(next(), host, "guest")) {
                    primary.heard();
                    long begun = System.nanoTime();
                    primary.kill();
                    made.join().resumed.get(TestPair.SECONDS, TimeUnit.SECONDS);
                    times.add((System.nanoTime() - begun) / 1e6);
                    made.join().delete();
                }
                await().atMost(Duration.ofMinutes(1)).until(() -> node.copies().isEmpty());
                node.close();
            }
        }
        tell("node killed: until the guest goes on, p50", "ms", MeasuredGuest.percentile(times, 0.5));
        tell("node killed: until the guest goes on, worst", "ms", MeasuredGuest.percentile(times, 1));
    }
}
