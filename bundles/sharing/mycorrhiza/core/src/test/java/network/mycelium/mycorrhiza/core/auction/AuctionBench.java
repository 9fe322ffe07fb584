package network.mycelium.mycorrhiza.core.auction;

import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.market.Urgency;
import network.mycelium.testkit.Metric;

/// Measures the time, quality and fairness of rounds. Its only argument is `--json`.
public final class AuctionBench {
    private static final int SIZE = 10_000;
    private static final int RUNS = 5;
    private static final int SMALL_MARKETS = 2000;

    /// The cost of a request without a match.
    private static final long UNSERVED = 20_000;

    private final Map<String, Metric> metrics = new LinkedHashMap<>();

    private AuctionBench() {}

    public static void main(String[] args) {
        Metric.print(measure(), List.of(args).contains("--json"));
    }

    /// Runs all measurements.
    public static List<Metric> measure() {
        var bench = new AuctionBench();
        bench.timed("10,000 x 10,000 cold", Markets.oneToOne(0, SIZE));
        Auction.run(Markets.oneToOne(0, SIZE));
        IntStream.rangeClosed(1, RUNS).forEach(seed -> bench.besideGreedy("loose", Markets.oneToOne(seed, SIZE)));
        IntStream.rangeClosed(1, RUNS).forEach(seed -> bench.besideGreedy("tight", Markets.tight(seed, SIZE)));
        for (int seed = 1; seed <= RUNS; seed++) {
            bench.timed("10,000 x 2,000 shared", Markets.mixed(seed, SIZE / 5, SIZE));
            bench.timed("100 x 100 shared", Markets.mixed(seed, 100, 100));
            bench.timed("100 x 30 shared", Markets.mixed(seed, 30, 100));
            bench.metric("Jain's index, flood", "%").ours(100 * Cluster.jainUnderFlood(seed, Urgency.NORMAL));
            bench.metric("Jain's index, critical flood", "%")
                    .ours(100 * Cluster.jainUnderFlood(seed, Urgency.CRITICAL));
        }
        bench.small();
        return List.copyOf(bench.metrics.values());
    }

    private void besideGreedy(String kind, RoundInput input) {
        RoundResult result = timed("10,000 x 10,000 " + kind, input);
        Metric cost = metric(kind + ": cost of a request", "");
        Metric served = metric(kind + ": requests served", "");
        long matched = result.matches().stream().mapToLong(Match::cost).sum();
        cost.ours((matched + UNSERVED * result.waiting().size()) / 1000.0 / SIZE);
        served.ours(result.matches().size());
        greedy(input, cost, served);
        // An offer has one slot and costs less than an unserved request, so no assignment is cheaper than all offers.
        metric(kind + ": mean cost of an offer", "")
                .ours(input.offers().stream().mapToLong(Costs::ofOffer).sum() / 1000.0 / SIZE);
    }

    /// Each request takes its cheapest offer on arrival.
    private static void greedy(RoundInput input, Metric costs, Metric matches) {
        var problem = new Problem(input);
        var capacity = new Capacity(
                problem,
                problem.offers.stream()
                        .map(offer -> offer.calendar(input.now()))
                        .toList());
        var index = new OfferIndex(problem, new Lanes(problem), capacity);
        List<Integer> byArrival = IntStream.range(0, SIZE)
                .boxed()
                .sorted(Comparator.comparing(i -> problem.requests.get(i).since()))
                .toList();
        long cost = 0;
        int served = 0;
        for (int request : byArrival) {
            int offer = index.cheapest(request, UNSERVED);
            cost += index.bestCost();
            if (offer != Problem.NONE) {
                capacity.take(request, offer);
                index.capacityChanged(offer);
                served++;
            }
        }
        costs.peer("greedy", cost / 1000.0 / SIZE);
        matches.peer("greedy", served);
    }

    private RoundResult timed(String name, RoundInput input) {
        long cpu = cpuNanos();
        long start = System.nanoTime();
        RoundResult result = Auction.run(input);
        metric(name + ": time", "ms").ours((System.nanoTime() - start) / 1e6);
        metric(name + ": CPU time", "ms").ours((cpuNanos() - cpu) / 1e6);
        metric(name + ": of bound", "%").ours(100 * result.provenRatio());
        return result;
    }

    private void small() {
        double worst = 1;
        double byAuction = 0;
        int aboveBound = 0;
        for (int seed = 0; seed < SMALL_MARKETS; seed++) {
            RoundInput input = Markets.small(seed);
            long optimum = Optimum.of(input);
            RoundResult result = Auction.run(input);
            Solution auction = Solution.byAuction(Markets.objective(input));
            worst = Math.min(worst, optimum == 0 ? 1 : (double) result.value() / optimum);
            byAuction += optimum == 0 ? 1 : (double) auction.value() / optimum;
            aboveBound += Math.max(optimum, result.value()) > Math.min(result.bound(), auction.bound()) ? 1 : 0;
        }
        metric("2,000 small: worst, of ojAlgo", "%").ours(100 * worst);
        metric("2,000 small: mean, auction alone", "%").ours(100 * byAuction / SMALL_MARKETS);
        metric("2,000 small: above the bound", "").ours(aboveBound);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private Metric metric(String name, String unit) {
        return metrics.computeIfAbsent(name, _ -> new Metric(name, unit));
    }
}
