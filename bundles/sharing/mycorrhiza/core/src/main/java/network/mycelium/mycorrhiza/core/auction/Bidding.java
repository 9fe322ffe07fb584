package network.mycelium.mycorrhiza.core.auction;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/// One forward auction from rates of zero. A request bids for its cheapest offer, up to the charge at which its second
/// choice would be better by a step ε. An overfull offer raises the rate of the exceeded resource until a bidder
/// leaves. With one request for each offer, this is Bertsekas's auction for the assignment problem.
final class Bidding {
    /// The bid of a request that cannot be outbid.
    private static final long PINNED = Long.MAX_VALUE;

    final OfferIndex index;
    final int[] assignment;

    private final Objective objective;
    private final Problem problem;
    private final Capacity left;
    private final long step;
    private final long[] bid;

    /// The requests on each offer, as linked lists.
    private final int[] firstHolder;

    private final int[] nextHolder;
    private final Queue<Integer> bidders = new ArrayDeque<>();
    private long work;

    Bidding(Objective objective, long step) {
        this.objective = objective;
        this.step = step;
        problem = objective.problem;
        index = objective.newIndex();
        left = new Capacity(objective.capacity);
        assignment = problem.emptyAssignment();
        bid = new long[assignment.length];
        nextHolder = problem.emptyAssignment();
        firstHolder = new int[problem.offers.size()];
        Arrays.fill(firstHolder, Problem.NONE);
    }

    /// Runs until no request bids or the work is spent. Either way, every admitted request has an offer afterwards.
    void run(long maxWork) {
        Arrays.stream(objective.order).forEach(bidders::add);
        while (!bidders.isEmpty()) {
            int request = bidders.remove();
            boolean admitted = objective.isAdmitted(request);
            long limit = admitted ? 2 * objective.worth : objective.worth;
            int offer = work() < maxWork ? index.cheapest(request, limit, step) : Problem.NONE;
            if (offer != Problem.NONE) {
                place(request, offer, index.charge(problem.need[request], offer) + index.margin());
            } else if (admitted) {
                // All admitted requests fit their first offers together, so this always succeeds.
                place(request, objective.admitted[request], PINNED);
            }
        }
    }

    long work() {
        return work + index.work();
    }

    private void place(int request, int offer, long maxCharge) {
        assignment[request] = offer;
        bid[request] = maxCharge;
        nextHolder[request] = firstHolder[offer];
        firstHolder[offer] = request;
        left.take(request, offer);
        for (int limit = left.exceededLimit(offer); limit != Problem.NONE; limit = left.exceededLimit(offer)) {
            evict(raiseToLowestBid(offer, limit % Problem.DIMENSIONS, limit / Problem.DIMENSIONS), offer);
        }
        for (int d = Problem.COUNT; d >= 0; d--) {
            // A full offer shows what the next bidder has to beat.
            if (left.left(offer, d) < problem.minNeed[d]) {
                raiseToLowestBid(offer, d, 0);
                break;
            }
        }
        index.update(offer, left.holders(offer));
    }

    /// Raises a rate until the charge of one request that uses the limit reaches its bid, and returns that request.
    private int raiseToLowestBid(int offer, int dimension, int limitStep) {
        int lowest = Problem.NONE;
        double raise = Double.POSITIVE_INFINITY;
        for (int holder = firstHolder[offer]; holder != Problem.NONE; holder = nextHolder[holder]) {
            work += Problem.DIMENSIONS;
            long[] need = problem.need[holder];
            if (bid[holder] != PINNED && need[dimension] > 0 && left.steps(holder, offer) > limitStep) {
                double margin = (double) (bid[holder] - index.charge(need, offer)) / (double) need[dimension];
                if (margin <= raise) {
                    raise = margin;
                    lowest = holder;
                }
            }
        }
        if (lowest != Problem.NONE) {
            index.raise(offer, dimension, Math.max(0, raise));
        }
        return lowest;
    }

    private void evict(int request, int offer) {
        if (firstHolder[offer] == request) {
            firstHolder[offer] = nextHolder[request];
        } else {
            int previous = firstHolder[offer];
            while (nextHolder[previous] != request) {
                previous = nextHolder[previous];
            }
            nextHolder[previous] = nextHolder[request];
        }
        left.release(request, offer);
        assignment[request] = Problem.NONE;
        bidders.add(request);
    }
}
