package network.mycelium.mycorrhiza.core.market;

import java.util.List;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.testkit.Metric;

/// Measures whole markets in simulated time, on a LAN where a lost member is noticed after 3 s. Its only argument is
/// `--json`.
public final class MarketBench {
    private static final int RUNS = 5;

    private MarketBench() {}

    public static void main(String[] args) {
        Metric.print(measure(), List.of(args).contains("--json"));
    }

    /// Runs all measurements.
    public static List<Metric> measure() {
        var jain = new Metric("simulated: Jain's index under a flood", "%");
        var failover = new Metric("simulated: broker's kill to next grant", "ms");
        var idle = new Metric("simulated: idle provider, in and out", "B/s");
        for (int seed = 1; seed <= RUNS; seed++) {
            jain.ours(100 * MarketFairnessTest.jainUnderFlood(seed));
            var market = new SimulatedMarket(seed, 4);
            SimulatedNode user = market.node(3);
            market.node(2).share(SimulatedMarket.offer(4, 1));
            market.run(60);
            market.nodes.forEach(node -> node.sentBytes = 0);
            market.run(3600);
            idle.ours(market.nodes.stream().mapToLong(node -> node.sentBytes).sum() / 3600.0);

            long killedAt = market.simulation.nowMillis();
            market.node(0).machine.crash();
            String id = user.request(SimulatedMarket.cpus(1, 60));
            market.await(60, () -> user.state(id) == RequestStatus.State.GRANTED);
            failover.ours((double) (market.simulation.nowMillis() - killedAt));
        }
        return List.of(jain, failover, idle);
    }
}
