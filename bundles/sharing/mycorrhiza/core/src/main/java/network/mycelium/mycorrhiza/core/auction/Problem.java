package network.mycelium.mycorrhiza.core.auction;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// A round's inputs in canonical order and in arrays. A request or offer is known by its index. Requests are sorted by
/// hash. Available offers are in the order of [OfferOrder].
final class Problem {
    /// The index of no offer.
    static final int NONE = -1;

    /// The five amounts, and the number of requests.
    static final int DIMENSIONS = 6;

    static final int COUNT = 5;

    final RoundInput input;
    final String hash;
    final List<WaitingRequest> requests;
    final List<Offer> offers;

    final long[][] need;
    final long[] millis;
    final long[] maxPrice;
    final long[] requestCost;
    final long[] otherRegionCost;
    final int[] requestRegion;

    /// For each request, a bit for each offer whose labels and provider suit it.
    final long[][] allowed;

    /// For each request, the sorted offers that may cost less than the sum of the terms in these arrays.
    final int[][] discounted;

    final long[] price;
    final long[] offerCost;
    final int[] offerRegion;

    /// The order in which equal offers are used.
    final int[] turn;

    /// The smallest need of any request in each dimension.
    final long[] minNeed = new long[DIMENSIONS];

    private final long[][] discountedCost;
    private final boolean[] countsWatts;

    Problem(RoundInput input) {
        this.input = input;
        var hasher = new InputHash();
        var hashedOffers = InputHash.sorted(input.offers(), hasher::of);
        var hashedRequests = InputHash.sorted(input.requests(), hasher::of);
        hash = hasher.of(input, hashedOffers, hashedRequests);
        requests = hashedRequests.stream().map(InputHash.Hashed::value).toList();
        List<Offer> byTurn = hashedOffers.stream()
                .map(InputHash.Hashed::value)
                .filter(offer -> offer.status() == Offer.Status.AVAILABLE)
                .sorted(Comparator.comparingLong(offer -> offer.lastMatched().toEpochMilli()))
                .toList();
        Map<String, Integer> regions = new HashMap<>();
        int[] regionByTurn = byTurn.stream()
                .mapToInt(offer -> regions.computeIfAbsent(offer.terms().region(), _ -> regions.size()))
                .toArray();
        turn = OfferOrder.of(byTurn, regionByTurn);
        offers = Arrays.stream(turn).mapToObj(byTurn::get).toList();
        offerRegion = Arrays.stream(turn).map(t -> regionByTurn[t]).toArray();
        offerCost = offers.stream().mapToLong(Costs::ofOffer).toArray();
        price = offers.stream()
                .mapToLong(offer -> offer.terms().price().thousandths())
                .toArray();

        int count = requests.size();
        need = new long[count][];
        millis = new long[count];
        maxPrice = new long[count];
        requestCost = new long[count];
        otherRegionCost = new long[count];
        requestRegion = new int[count];
        countsWatts = new boolean[count];
        allowed = new long[count][];
        discounted = new int[count][];
        discountedCost = new long[count][];
        Arrays.fill(minNeed, count == 0 ? 1 : Long.MAX_VALUE);
        var filter = new OfferFilter(offers, input.now());
        for (int i = 0; i < count; i++) {
            describe(i, filter, regions);
        }
    }

    private void describe(int i, OfferFilter filter, Map<String, Integer> regions) {
        WaitingRequest waiting = requests.get(i);
        ResourceRequest request = waiting.request();
        need[i] = vector(request.amounts(), 1);
        millis[i] = request.duration().toMillis();
        maxPrice[i] = request.maxPrice().thousandths();
        requestCost[i] = Costs.ofRequest(request);
        otherRegionCost[i] = Costs.otherRegion(request);
        requestRegion[i] = regions.getOrDefault(request.region(), NONE);
        countsWatts[i] = request.countsWatts();
        allowed[i] = filter.allowed(waiting);
        discounted[i] = filter.related(waiting);
        discountedCost[i] = new long[discounted[i].length];
        Arrays.setAll(discountedCost[i], k -> Costs.of(waiting, offers.get(discounted[i][k])));
        for (int d = 0; d < DIMENSIONS; d++) {
            minNeed[d] = Math.min(minNeed[d], need[i][d]);
        }
    }

    static long[] vector(Amounts amounts, long count) {
        return new long[] {
            amounts.milliCpus(), amounts.memoryBytes(), amounts.diskBytes(), amounts.gpus(), amounts.slots(), count
        };
    }

    /// Whether every constraint apart from capacity and time allows the pair.
    boolean allows(int request, int offer) {
        return (allowed[request][offer / Long.SIZE] >>> offer & 1) != 0 && price[offer] <= maxPrice[request];
    }

    /// Equal to [Costs#of], and faster.
    long cost(int request, int offer) {
        int special = Arrays.binarySearch(discounted[request], offer);
        if (special >= 0) {
            return discountedCost[request][special];
        }
        long cost = offerCost[offer] + requestCost[request];
        if (requestRegion[request] != offerRegion[offer]) {
            cost += otherRegionCost[request];
        }
        if (countsWatts[request]) {
            cost += Costs.power(
                    requests.get(request).request().amounts(), offers.get(offer).terms());
        }
        return cost;
    }

    /// An assignment holds the offer of each request. This one serves none.
    int[] emptyAssignment() {
        int[] assignment = new int[requests.size()];
        Arrays.fill(assignment, NONE);
        return assignment;
    }
}
