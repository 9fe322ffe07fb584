package network.mycelium.mycorrhiza.core.auction;

import java.util.Arrays;

/// Finds the cheapest offers that fit a request. Each block of offers knows its least cost and price and its largest
/// capacities, so a search skips most blocks. The index also holds the auction's prices, here called rates and
/// charges to tell them from the owners' prices.
final class OfferIndex {
    static final int BLOCK = 16;

    private static final int SIGN = Long.SIZE - 1;

    /// The work of computing one cost, in comparisons of a scan.
    private static final int COST_WORK = 16;

    /// A key is a cost, then the offer's number of requests, then its turn. The last two spread equal requests.
    private static final int COST_SHIFT = 32;

    private static final int TURN_BITS = 20;
    private static final int MAX_HOLDERS = (1 << COST_SHIFT - TURN_BITS) - 1;
    private static final long TIE_BREAK = (1L << COST_SHIFT) - 1;

    /// Above every cost and charge.
    static final long UNLIMITED = 1L << 30;

    private static final double MAX_CHARGE = UNLIMITED / 2.0;

    private final Problem problem;
    private final Lanes lanes;
    private final Capacity capacity;

    /// By offer and dimension, the charge for one unit.
    private final double[] rates;

    private final int offerCount;

    /// By offer, padded to whole blocks. No request allows the padding.
    private final long[] packed;

    private final long[] leastKey;
    private final long[] blockPacked;
    private final long[] blockKey;
    private final long[] blockPrice;
    private final int[] firstRegion;
    private final int[] lastRegion;

    /// By request, the result of its last search. Starting with it lets the next search skip more blocks.
    private final int[] lastBest;

    /// Set only during [#lowerRates], in which a search restores the rates of each offer below its limit.
    private double[] formerRates;

    private long minMargin;
    private int best;
    private long bestKey;
    private long secondKey;
    private long limitKey;
    private long work;

    /// Call [#capacityChanged] after each change of the capacity.
    OfferIndex(Problem problem, Lanes lanes, Capacity capacity) {
        this.problem = problem;
        this.lanes = lanes;
        this.capacity = capacity;
        offerCount = problem.offers.size();
        int blocks = Math.ceilDiv(offerCount, BLOCK);
        rates = new double[offerCount * Problem.DIMENSIONS];
        packed = new long[blocks * BLOCK];
        leastKey = new long[blocks * BLOCK];
        blockPacked = new long[blocks];
        blockKey = new long[blocks];
        blockPrice = new long[blocks];
        lastBest = problem.emptyAssignment();
        firstRegion = new int[blocks];
        lastRegion = new int[blocks];
        for (int offer = 0; offer < offerCount; offer++) {
            packed[offer] = lanes.capacity(capacity, offer);
            leastKey[offer] = key(offer, capacity.holders(offer));
        }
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
        for (int offer = 0; offer < offerCount; offer++) {
            update(offer, 0);
        }
        for (int request = 0; request < least.length; request++) {
            search(request, least[request]);
        }
        formerRates = null;
    }

    /// The charge for a need at an offer's rates, rounded down.
    long charge(long[] need, int offer) {
        return (long) Math.min(MAX_CHARGE, exactCharge(rates, need, offer));
    }

    /// The charge for all of the capacity, rounded up. The requests that fit one offer together never pay more.
    long totalCharge() {
        long total = 0;
        long[] all = new long[Problem.DIMENSIONS];
        for (int offer = 0; offer < offerCount; offer++) {
            for (int d = 0; d < all.length; d++) {
                all[d] = capacity.left(offer, d);
            }
            // A rate for each byte of a huge offer would overflow the sum.
            total += (long)
                    Math.ceil(Math.min(exactCharge(rates, all, offer), MAX_CHARGE * (double) all[Problem.COUNT]));
        }
        return total;
    }

    /// The offer with the least cost plus charge below the limit, or [Problem#NONE].
    int cheapest(int request, long limit) {
        return cheapest(request, limit, UNLIMITED);
    }

    /// As [#cheapest(int, long)], and also finds the [#margin]. A search is faster the larger `minMargin` is.
    int cheapest(int request, long limit, long minMargin) {
        this.minMargin = minMargin;
        search(request, limit);
        lastBest[request] = best;
        return best;
    }

    /// The cost plus charge of the last search's best offer; the limit if there is none.
    long bestCost() {
        return bestKey >> COST_SHIFT;
    }

    /// By how much the last search's second offer, or else its limit, exceeds the best. At least `minMargin`.
    long margin() {
        return Math.max(minMargin, (secondKey >> COST_SHIFT) - bestCost());
    }

    /// The blocks and offers examined so far: a measure of time that is equal on every node.
    long work() {
        return work;
    }

    private void search(int request, long limit) {
        best = Problem.NONE;
        bestKey = limit << COST_SHIFT;
        secondKey = bestKey;
        limitKey = bestKey;
        if (lastBest[request] != Problem.NONE) {
            consider(request, lastBest[request]);
        }
        for (int offer : problem.discounted[request]) {
            consider(request, offer);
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
        scan(request, from, to, near);
        scan(request, 0, from, far);
        scan(request, to, blockKey.length, far);
        work += blockKey.length + problem.discounted[request].length;
    }

    /// Whether a block or offer qualifies is hard to predict, so the tests collect sign bits and do not branch.
    private void scan(int request, int from, int to, long extra) {
        long need = lanes.need(request);
        long tooHigh = problem.maxPrice[request] + 1;
        for (int first = from; first < to; first += Long.SIZE) {
            long limit = limitKey - extra;
            long blocks = 0;
            for (int block = Math.min(to, first + Long.SIZE) - 1; block >= first; block--) {
                long cheap = (blockKey[block] - limit) & (blockPrice[block] - tooHigh);
                blocks = blocks << 1 | (cheap & Lanes.signIfFits(need, blockPacked[block])) >>> SIGN;
            }
            for (; blocks != 0; blocks &= blocks - 1) {
                int block = first + Long.numberOfTrailingZeros(blocks);
                if (blockKey[block] < limitKey - extra) {
                    scanBlock(request, block * BLOCK, limitKey - extra);
                }
            }
        }
    }

    private void scanBlock(int request, int first, long limit) {
        long need = lanes.need(request);
        long offers = 0;
        for (int k = 0; k < BLOCK; k++) {
            offers |= ((leastKey[first + k] - limit) & Lanes.signIfFits(need, packed[first + k])) >>> SIGN << k;
        }
        work += BLOCK;
        for (offers &= problem.allowed[request][first / Long.SIZE] >>> first; offers != 0; offers &= offers - 1) {
            consider(request, first + Long.numberOfTrailingZeros(offers));
        }
    }

    private void consider(int request, int offer) {
        if (offer == best || !problem.allows(request, offer)) {
            return;
        }
        work += COST_WORK;
        long cost = problem.cost(request, offer) + charge(problem.need[request], offer);
        long key = cost << COST_SHIFT | (leastKey[offer] & TIE_BREAK);
        if (key >= limitKey || !capacity.fits(request, offer)) {
            return;
        }
        if (formerRates != null) {
            restoreRates(request, offer);
            return;
        }
        secondKey = Math.max(bestKey, key);
        if (key < bestKey) {
            bestKey = key;
            best = offer;
        }
        // Once the second offer is close to the best, only a new best can change the margin.
        limitKey = margin() == minMargin ? bestKey : secondKey;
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
        return Math.min(offerCount, (block + 1) * BLOCK);
    }
}
