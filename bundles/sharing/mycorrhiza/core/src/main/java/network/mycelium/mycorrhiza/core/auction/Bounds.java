package network.mycelium.mycorrhiza.core.auction;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Upper bounds on an [Objective], by Lagrangian duality. At any rates that are not negative, each request takes its
/// best offer as if capacity were unlimited and pays the charge, and the charge for all capacity is refunded.
final class Bounds {
    private Bounds() {}

    /// The bound at an auction's rates. Bids overshoot by up to a step, so the rates are first lowered as far as no
    /// request gains by it.
    static long atRates(Objective objective, OfferIndex index) {
        long[] least = leastCosts(objective, index);
        index.lowerRates(least);
        return index.totalCharge()
                + Arrays.stream(least).map(cost -> objective.worth - cost).sum();
    }

    /// The best bound at one rate for one resource on all offers. It needs no auction, and suits an overloaded market.
    static long pooled(Objective objective) {
        long[] least = leastCosts(objective, objective.newIndex());
        return IntStream.range(0, Problem.DIMENSIONS)
                .mapToLong(d -> knapsack(objective, least, d))
                .min()
                .orElseThrow();
    }

    private static long[] leastCosts(Objective objective, OfferIndex index) {
        long[] least = new long[objective.admitted.length];
        for (int request = 0; request < least.length; request++) {
            index.cheapest(request, objective.limit(request));
            least[request] = index.bestCost();
        }
        return least;
    }

    /// Fills the sum of the capacities with the admitted requests, then with the others by their gain for each unit.
    private static long knapsack(Objective objective, long[] least, int dimension) {
        long[][] need = objective.problem.need;
        double[] left = new double[objective.problem.offers.size()];
        Arrays.setAll(left, offer -> (double) objective.capacity.left(offer, dimension));
        // The margin covers the rounding of sums of bytes, which can exceed a long.
        double free = Arrays.stream(left).sum() * (1 + 1e-10);
        long bound = 0;
        List<Integer> optional = new ArrayList<>();
        for (int request = 0; request < least.length; request++) {
            if (objective.isAdmitted(request) || need[request][dimension] == 0) {
                bound += objective.worth - least[request];
                free -= (double) need[request][dimension];
            } else if (least[request] < objective.worth) {
                optional.add(request);
            }
        }
        optional.sort(
                Comparator.comparingDouble(i -> (double) (least[i] - objective.worth) / (double) need[i][dimension]));
        for (int request : optional) {
            double part = Math.clamp(free / (double) need[request][dimension], 0, 1);
            bound += (long) (part * (double) (objective.worth - least[request]));
            free -= (double) need[request][dimension];
        }
        return bound;
    }
}
