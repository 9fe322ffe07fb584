package network.mycelium.mycorrhiza.provider.simulate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.core.flows.FlowAnalyzer;
import network.mycelium.mycorrhiza.core.flows.Transfer;
import network.mycelium.mycorrhiza.provider.simulate.StressSimulation.Network;
import network.mycelium.testkit.Metric;

/// Measures the flow analysis and both simulations, and reports the simulated figures of the default stress run.
public final class SimulateBench {
    private static final int SEEDS = Integer.getInteger("runs", 3);

    private SimulateBench() {}

    public static void main(String[] arguments) throws InterruptedException {
        List<Metric> metrics = new ArrayList<>(List.of(flows(), growth()));
        metrics.addAll(stress(Network.LAN, false));
        metrics.addAll(stress(Network.LAN, true));
        metrics.addAll(stress(Network.INTERNET, true));
        Metric.print(metrics, List.of(arguments).contains("--json"));
    }

    private static Metric flows() {
        var metric = new Metric("Analyse 1,000,000 transfers among 200 members", "ms");
        List<String> members = IntStream.range(0, 200).mapToObj(i -> "node" + i).toList();
        List<String> types = List.of("computational_power", "memory_capacity");
        for (int seed = 1; seed <= SEEDS; seed++) {
            var random = new Random(seed);
            long start = System.nanoTime();
            var analyzer = new FlowAnalyzer(0, Long.MAX_VALUE);
            for (int at = 0; at < 1_000_000; at++) {
                String provider = members.get(random.nextInt(members.size()));
                String requester = members.get(random.nextInt(members.size()));
                analyzer.add(new Transfer(at, provider, requester, types, Transfer.Outcome.COMPLETED, true));
            }
            if (analyzer.report().totalTransfers() != 1_000_000) {
                throw new AssertionError("The analysis lost transfers");
            }
            metric.ours((System.nanoTime() - start) / 1e6);
        }
        return metric;
    }

    private static Metric growth() throws InterruptedException {
        var metric = new Metric("Grow 10,000 simulated nodes, 50 samples", "s");
        long start = System.nanoTime();
        GrowthSimulation.run(new GrowthSimulation.Parameters(10, 9_990, 50, 4, 64, 1));
        metric.ours((System.nanoTime() - start) / 1e9);
        return metric;
    }

    private static List<Metric> stress(Network network, boolean failBroker) throws InterruptedException {
        String name = "Simulated stress, " + network + (failBroker ? ", broker fails: " : ": ");
        var served = new Metric(name + "served", "%");
        var degradation = new Metric(name + "degradation", "%");
        var recovery = new Metric(name + "recovery", "s");
        var time = new Metric(name + "real time", "s");
        Duration silence = StressSimulation.DEFAULT_SILENCE;
        for (int seed = 1; seed <= SEEDS; seed++) {
            long start = System.nanoTime();
            StressResult result = StressSimulation.run(
                    new StressSimulation.Parameters(100, 0.1, 2, failBroker, network, silence, seed));
            time.ours((System.nanoTime() - start) / 1e9);
            served.ours(100 * result.stress().fulfillment().orElseThrow());
            degradation.ours(100 * result.degradation().orElseThrow());
            recovery.ours(result.recoverySeconds().orElseThrow());
        }
        return List.of(served, degradation, recovery, time);
    }
}
