package network.mycelium.mycorrhiza.provider.simulate;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mycelium.mycorrhiza.core.auction.Auction;
import network.mycelium.mycorrhiza.core.auction.Offer;
import network.mycelium.mycorrhiza.core.auction.RoundInput;
import network.mycelium.mycorrhiza.core.auction.WaitingRequest;
import network.mycelium.mycorrhiza.core.graph.GraphShape;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// Adds one node per step by preferential attachment, and measures the network at evenly spaced steps.
final class GrowthSimulation {
    static final int MAX_NODES = 20_000;

    /// The mean path length is exact up to this many nodes, and a sample of this many sources above.
    private static final int PATH_SOURCES = 256;

    private static final int MAX_CPUS = 8;
    private static final int MIB_PER_CPU = 1024;

    /// @param samples how many steps after step 0 are measured
    record Parameters(int initialNodes, int steps, int samples, int links, int maxConnections, long seed) {
        Parameters {
            if (initialNodes + steps > MAX_NODES) {
                throw new IllegalArgumentException("Too many nodes: --initial-nodes plus --steps is %d, and at most %d."
                        .formatted(initialNodes + steps, MAX_NODES));
            }
            if (maxConnections < links) {
                throw new IllegalArgumentException(
                        "Invalid --max-connections %d: expected at least --links, which is %d."
                                .formatted(maxConnections, links));
            }
        }
    }

    /// @param degrees the number of nodes for each degree
    /// @param flowEfficiency the fraction of the requested CPUs that one round of the market matched
    record Sample(
            int step,
            int nodes,
            int edges,
            double clustering,
            double pathLength,
            SortedMap<Integer, Integer> degrees,
            double flowEfficiency) {}

    private GrowthSimulation() {}

    static List<Sample> run(Parameters parameters) throws InterruptedException {
        var random = new Random(parameters.seed());
        // The market has its own generator, so the number of samples does not change the network.
        long marketSeed = random.nextLong();
        var mesh = new SimulatedMesh(parameters.links(), parameters.maxConnections(), random);
        int count = Math.min(parameters.samples(), parameters.steps());
        List<Sample> samples = new ArrayList<>();
        for (int sample = 0; sample <= count; sample++) {
            int step = sample * parameters.steps() / count;
            while (mesh.size() < parameters.initialNodes() + step) {
                SimulationRunner.checkCancelled();
                mesh.addNode();
            }
            samples.add(measure(step, mesh, new Random(marketSeed)));
        }
        return samples;
    }

    private static Sample measure(int step, SimulatedMesh mesh, Random random) {
        MeshGraph graph = mesh.graph(_ -> true);
        SortedMap<Integer, Integer> degrees = new TreeMap<>();
        for (int node = 0; node < graph.size(); node++) {
            degrees.merge(graph.degree(node), 1, Integer::sum);
        }
        return new Sample(
                step,
                graph.size(),
                graph.map().links().size(),
                GraphShape.clustering(graph),
                GraphShape.meanPathLength(graph, PATH_SOURCES),
                degrees,
                flowEfficiency(mesh, random));
    }

    /// Even nodes offer and odd nodes request, so supply and demand are equal on average.
    private static double flowEfficiency(SimulatedMesh mesh, Random random) {
        List<Offer> offers = new ArrayList<>();
        List<WaitingRequest> requests = new ArrayList<>();
        long[] cpus = new long[mesh.size()];
        long requested = 0;
        for (int node = 0; node < mesh.size(); node++) {
            cpus[node] = 1L + random.nextInt(MAX_CPUS);
            Amounts amounts = Amounts.of((double) cpus[node], cpus[node] * MIB_PER_CPU);
            if (node % 2 == 0) {
                Price price = Price.of(1 + random.nextInt(200) / 100.0);
                offers.add(Offer.of(mesh.peer(node), OfferTerms.of(amounts).withPrice(price)));
            } else {
                ResourceRequest request = ResourceRequest.of(amounts, Duration.ofHours(1));
                requests.add(WaitingRequest.of(Integer.toString(node), mesh.peer(node), request, Instant.EPOCH));
                requested += cpus[node];
            }
        }
        long matched =
                Auction.run(new RoundInput(Instant.EPOCH, offers, requests, Map.of(), Map.of())).matches().stream()
                        .mapToLong(match -> cpus[Integer.parseInt(match.requestId())])
                        .sum();
        return (double) matched / requested;
    }
}
