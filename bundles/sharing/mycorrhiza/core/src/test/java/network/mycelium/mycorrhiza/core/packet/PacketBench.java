package network.mycelium.mycorrhiza.core.packet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.core.graph.Attachment;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.PacketPriority;
import network.mycelium.testkit.Metric;

/// Measures gradients, priorities and floods on simulated links, and verification on this host.
public final class PacketBench {
    private static final Information NOTE = Information.of("note", "{}");

    private PacketBench() {}

    /// @param found the share of searches that a member acknowledged
    /// @param frames per search, with retries and acknowledgements
    record Searches(double found, double frames, long floodFrames) {}

    /// 2 % of the nodes list GPUs. The map is stale: a third of those have none left, and 10 % of all nodes are dead.
    static Searches search(long seed, int size, int searches) {
        var mesh = SimulatedMesh.grown(seed, size, Attachment.LINKS);
        Random random = mesh.simulation.random();
        List<SimulatedMesh.Node> shuffled = new ArrayList<>(mesh.nodes);
        Collections.shuffle(shuffled, random);
        int holders = size / 50;
        for (int i = 0; i < holders; i++) {
            shuffled.get(i).gpus(1 + random.nextInt(8));
            shuffled.get(i).truthful = i % 3 != 0;
        }
        List<SimulatedMesh.Node> others = new ArrayList<>(shuffled.subList(holders, size));
        Collections.shuffle(shuffled, random);
        shuffled.subList(0, size / 10).forEach(node -> node.alive = false);
        others.removeIf(node -> !node.alive);
        Information query =
                NOTE.to(new Destination.Gradient(Destination.Quantity.GPUS, 1)).withAcknowledged(true);
        int found = 0;
        for (int i = 0; i < searches; i++) {
            int from = mesh.nodes.indexOf(others.get(random.nextInt(others.size())));
            found += mesh.deliver(from, query).complete() ? 1 : 0;
        }
        long frames = mesh.frames;
        mesh.deliver(mesh.nodes.indexOf(others.getFirst()), NOTE.withHopLimit(9));
        return new Searches((double) found / searches, (double) frames / searches, mesh.frames - frames);
    }

    /// The milliseconds per hop of small packets over five links, sorted. Bulk packets of 16 KiB arrive at random and
    /// fill 80 % of each link.
    static double[] latencies(PacketPriority priority, int seconds) {
        var mesh = SimulatedMesh.chain(6);
        mesh.dials = false;
        PacketRouter sender = mesh.node(0).router;
        Information bulk = Information.of("bulk", Map.of("data", "x".repeat(16_000)))
                .to(mesh.members(5))
                .withPriority(PacketPriority.BULK);
        double gap = 16_450 * 1e6 / (0.8 * SimulatedMesh.BANDWIDTH);
        for (double at = 0;
                at < seconds * 1e6;
                at += gap * mesh.simulation.random().nextExponential()) {
            mesh.simulation.after((long) at, () -> sender.send(bulk));
        }
        Map<String, Long> sent = new HashMap<>();
        Information probe = NOTE.to(mesh.members(5)).withPriority(priority);
        for (long at = 500_000; at < seconds * 1_000_000L; at += 100_000) {
            mesh.simulation.after(at, () -> sent.put(sender.send(probe).id(), mesh.simulation.nowMicros()));
        }
        mesh.simulation.run(Duration.ofSeconds(seconds + 10L));
        double[] millis = mesh.node(5).arrivals.stream()
                .filter(arrival -> sent.containsKey(arrival.packet().id()))
                .mapToDouble(
                        arrival -> (arrival.micros() - sent.get(arrival.packet().id())) / 5_000.0)
                .sorted()
                .toArray();
        if (millis.length != sent.size()) {
            throw new IllegalStateException("%d of %d packets arrived".formatted(millis.length, sent.size()));
        }
        return millis;
    }

    /// The packets differ and outnumber the cache of verified signatures.
    private static double verificationsPerSecond() {
        var codec = new PacketCodec(NumberedSigner.of(1), SimulatedMesh.NETWORK);
        Information information = Information.of("note", Map.of("data", "x".repeat(200)));
        List<byte[]> envelopes = IntStream.range(0, 10_000)
                .mapToObj(i -> codec.sign(information, SimulatedMesh.EPOCH, i).envelope())
                .toList();
        envelopes.forEach(codec::open);
        long start = System.nanoTime();
        envelopes.forEach(codec::open);
        return envelopes.size() * 1e9 / (System.nanoTime() - start);
    }

    private static Metric metric(String name, String unit, double value) {
        var metric = new Metric(name, unit);
        metric.ours(value);
        return metric;
    }

    public static void main(String[] args) {
        Searches searches = search(1, 1_000, 500);
        Metric frames = metric("gradient: frames per search (simulated)", "frames", searches.frames());
        frames.peer("flood", (double) searches.floodFrames());
        double[] urgent = latencies(PacketPriority.URGENT, 30);
        double[] bulk = latencies(PacketPriority.BULK, 30);
        Metric median = metric("urgent packet at 80 % load, median (simulated)", "ms a hop", urgent[urgent.length / 2]);
        median.peer("bulk", bulk[bulk.length / 2]);
        Metric slowest =
                metric("urgent packet at 80 % load, slowest (simulated)", "ms a hop", urgent[urgent.length - 1]);
        slowest.peer("bulk", bulk[bulk.length - 1]);
        Metric.print(
                List.of(
                        metric("gradient: found among 1,000 nodes (simulated)", "%", 100 * searches.found()),
                        frames,
                        median,
                        slowest,
                        metric("packets decoded and verified, one thread", "1/s", verificationsPerSecond())),
                List.of(args).contains("--json"));
    }
}
