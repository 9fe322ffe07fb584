package network.mycelium.mycorrhiza.core.auction;

import java.util.Arrays;

/// Finds the cheapest offers that fit a request. Each block of offers knows its least cost and price and its largest
/// capacities, so a search skips most blocks. The index also holds the auction's prices, here called rates and
/// charges to tell them from the owners' prices.
final class OfferIndex {
    static final int BLOCK = 16;

    /// The work of computing one cost, in comparisons of a scan.
    static final int COST_WORK = 16;

    private enum Goal {
        BEST,
        TWO_BEST,
        RAISE_ALL
    }

    /// A key is a cost, then the offer's number of requests, then its turn. The last two spread equal requests.
    private static final int COST_SHIFT = 32;

    private static final int TURN_BITS = 20;
    private static final int MAX_HOLDERS = (1 << COST_SHIFT - TURN_BITS) - 1;
    private static final long TIE_BREAK = (1L << COST_SHIFT) - 1;

    /// Above every cost and charge.
    static final long UNLIMITED = 1L << 30;

    private final Problem problem;
    private final Lanes lanes;
    private final Capacity capacity;

    /// By offer and dimension, the charge for one unit.
    private final double[] rates;

    private final long[] packed;
    private final long[] leastKey;
    private final long[] blockPacked;
    private final long[] blockKey;
    private final long[] blockPrice;
    private final int[] firstRegion;
    private final int[] lastRegion;

    private double[] formerRates;
    private int best;
    private long bestKey;
    private long secondKey;
    private long work;

    /// Call [#capacityChanged] after each change of the capacity.
    OfferIndex(Problem problem, Lanes lanes, Capacity capacity) {
        this.problem = problem;
        this.lanes = lanes;
        this.capacity = capacity;
        int offers = problem.offers.size();
        int blocks = Math.ceilDiv(offers, BLOCK);
        rates = new double[offers * Problem.DIMENSIONS];
        packed = new long[offers];
        leastKey = new long[offers];
        blockPacked = new long[blocks];
        blockKey = new long[blocks];
        blockPrice = new long[blocks];
        firstRegion = new int[blocks];
        lastRegion = new int[blocks];
        Arrays.setAll(packed, offer -> lanes.capacity(capacity, offer));
        Arrays.setAll(leastKey, offer -> key(offer, capacity.holders(offer)));
        for (int block = 0; block < blocks; block++) {
            blockPrice[block] = Arrays.stream(problem.price, block * BLOCK, end(block))
                    .min()
                    .orElseThrow();
            firstRegion[block] = problem.offerRegion[block * BLOCK];
            lastRegion[block] = problem.offerRegion[end(block) - 1];
            summarize(block);
        }
    }

    void capacityChanged(int offer) {
        packed[offer] = lanes.capacity(capacity, offer);
        update(offer, capacity.holders(offer));
        summarize(offer / BLOCK);
    }

    /// Raises a rate. Call [#update] afterwards.
    void raise(int offer, int dimension, double amount) {
        rates[offer * Problem.DIMENSIONS + dimension] += amount;
    }

    /// Applies an offer's rates and number of requests to its block.
    void update(int offer, int holders) {
        int block = offer / BLOCK;
        long before = leastKey[offer];
        leastKey[offer] = key(offer, holders);
        if (before == blockKey[block] || leastKey[offer] < blockKey[block]) {
            long least = Long.MAX_VALUE;
            for (int j = block * BLOCK, end = end(block); j < end; j++) {
                least = Math.min(least, leastKey[j]);
            }
            blockKey[block] = least;
        }
    }

    /// Scales each offer's rates down as far as possible.
    ///
    /// @param least for each request, a cost plus charge that no offer undercuts, before and after the call
    void lowerRates(long[] least) {
        formerRates = rates.clone();
        Arrays.fill(rates, 0);
        for (int offer = 0; offer < packed.length; offer++) {
            update(offer, 0);
        }
        for (int request = 0; request < least.length; request++) {
            search(request, least[request], Goal.RAISE_ALL);
        }
    }

    /// The charge for a need at an offer's rates, rounded down.
    long charge(long[] need, int offer) {
        return (long) Math.min(UNLIMITED / 2.0, exactCharge(rates, need, offer));
    }

    /// The charge for all of the capacity, rounded up. The requests that fit one offer together never pay more.
    long totalCharge() {
        long total = 0;
        long[] all = new long[Problem.DIMENSIONS];
        for (int offer = 0; offer < packed.length; offer++) {
            for (int d = 0; d < all.length; d++) {
                all[d] = capacity.left(offer, d);
            }
            total += (long) Math.ceil(exactCharge(rates, all, offer));
        }
        return total;
    }

    /// The offer with the least cost plus charge below the limit, or [Problem#NONE].
    int cheapest(int request, long limit) {
        return search(request, limit, Goal.BEST);
    }

    /// As [#cheapest], and also finds [#secondCost].
    int twoCheapest(int request, long limit) {
        return search(request, limit, Goal.TWO_BEST);
    }

    /// The cost plus charge of the last search's best offer; the limit if there is none.
    long bestCost() {
        return bestKey >> COST_SHIFT;
    }

    long secondCost() {
        return secondKey >> COST_SHIFT;
    }

    /// The blocks and offers examined so far: a measure of time that is equal on every node.
    long work() {
        return work;
    }

    private int search(int request, long limit, Goal goal) {
        best = Problem.NONE;
        bestKey = limit << COST_SHIFT;
        secondKey = bestKey;
        for (int offer : problem.discounted[request]) {
            consider(request, offer, goal);
        }
        int region = problem.requestRegion[request];
        long near = problem.requestCost[request] << COST_SHIFT;
        long far = near + (problem.otherRegionCost[request] << COST_SHIFT);
        // The blocks of the request's region come first, because they are likely to hold the best offer.
        int found = Arrays.binarySearch(lastRegion, region);
        int from = found < 0 ? -found - 1 : found;
        while (from > 0 && lastRegion[from - 1] == region) {
            from--;
        }
        int to = from;
        while (to < firstRegion.length && firstRegion[to] <= region) {
            to++;
        }
        scan(request, from, to, near, goal);
        scan(request, 0, from, far, goal);
        scan(request, to, blockKey.length, far, goal);
        work += blockKey.length + problem.discounted[request].length;
        return best;
    }

    private void scan(int request, int from, int to, long extra, Goal goal) {
        long need = lanes.need(request);
        long maxPrice = problem.maxPrice[request];
        long[] allowed = problem.allowed[request];
        for (int block = from; block < to; block++) {
            long limit = secondKey - extra;
            if (blockKey[block] < limit
                    && blockPrice[block] <= maxPrice
                    && Lanes.fits(need, blockPacked[block])
                    && allowed[block * BLOCK / Long.SIZE] != 0) {
                work += BLOCK;
                for (int offer = block * BLOCK, end = end(block); offer < end; offer++) {
                    // One branch that is rarely taken, in place of two that are hard to predict.
                    if (((leastKey[offer] - limit) & Lanes.signIfFits(need, packed[offer])) < 0) {
                        consider(request, offer, goal);
                        limit = secondKey - extra;
                    }
                }
            }
        }
    }

    private void consider(int request, int offer, Goal goal) {
        if (offer == best || !problem.allows(request, offer)) {
            return;
        }
        work += COST_WORK;
        long cost = problem.cost(request, offer) + charge(problem.need[request], offer);
        long key = cost << COST_SHIFT | (leastKey[offer] & TIE_BREAK);
        if (key < secondKey && capacity.fits(request, offer)) {
            if (goal == Goal.RAISE_ALL) {
                restoreRates(request, offer);
            } else if (key < bestKey) {
                secondKey = goal == Goal.TWO_BEST ? bestKey : key;
                bestKey = key;
                best = offer;
            } else {
                secondKey = key;
            }
        }
    }

    /// Restores the part of an offer's former rates at which it costs the request the limit of the search.
    private void restoreRates(int request, int offer) {
        // The half keeps the charge from being rounded below the limit.
        double charge = (double) (bestCost() - problem.cost(request, offer)) + 0.5;
        double part = Math.min(1, charge / exactCharge(formerRates, problem.need[request], offer));
        for (int k = offer * Problem.DIMENSIONS; k < (offer + 1) * Problem.DIMENSIONS; k++) {
            rates[k] = part * formerRates[k];
        }
        update(offer, 0);
    }

    private static double exactCharge(double[] rates, long[] need, int offer) {
        double charge = 0;
        for (int d = 0; d < Problem.DIMENSIONS; d++) {
            charge += rates[offer * Problem.DIMENSIONS + d] * (double) need[d];
        }
        return charge;
    }

    private long key(int offer, int holders) {
        return (problem.offerCost[offer] + charge(problem.minNeed, offer)) << COST_SHIFT
                | (long) Math.min(holders, MAX_HOLDERS) << TURN_BITS
                | problem.turn[offer];
    }

    private void summarize(int block) {
        long largest = packed[block * BLOCK];
        long least = Long.MAX_VALUE;
        for (int offer = block * BLOCK, end = end(block); offer < end; offer++) {
            largest = Lanes.max(largest, packed[offer]);
            least = Math.min(least, leastKey[offer]);
        }
        blockPacked[block] = largest;
        blockKey[block] = least;
    }

    private int end(int block) {
        return Math.min(packed.length, (block + 1) * BLOCK);
    }
}
