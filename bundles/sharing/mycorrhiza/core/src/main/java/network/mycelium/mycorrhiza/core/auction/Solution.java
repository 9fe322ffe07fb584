package network.mycelium.mycorrhiza.core.auction;

/// The second stage of a round: an assignment, its value, and a bound on the value of every other assignment.
final class Solution {
    /// The work after which an auction stops. Work is counted, because a clock would differ between nodes.
    private static final long MAX_WORK = 180_000_000;

    /// Smaller rounds stop earlier, so that their time is in proportion.
    private static final long WORK_PER_INPUT = 20_000;

    /// A round with more inputs settles for a lower proven ratio, because each further auction delays it notably.
    private static final int LARGE_ROUND = 5000;

    /// The first and the smallest step of a bid, as parts of the worth.
    private static final int FIRST_STEPS = 6;

    private static final int MAX_STEPS = 1024;

    private int[] assignment;
    private long value;
    private long bound;

    private Solution(Objective objective) {
        assignment = objective.admitted;
        value = objective.value(assignment);
        bound = Bounds.pooled(objective);
    }

    static Solution of(Objective objective) {
        Solution solution = byAuction(objective);
        if (solution.value < solution.bound
                && objective.order.length <= ExactSearch.MAX_REQUESTS
                && objective.problem.offers.size() <= ExactSearch.MAX_OFFERS) {
            var search = new ExactSearch(objective, solution.assignment);
            boolean complete = search.run();
            solution.keepIfBetter(objective, search.best().clone());
            solution.bound = complete ? solution.value : solution.bound;
        }
        return solution;
    }

    /// Repeats the auction with half the step until enough is proven, and keeps the best assignment and lowest bound.
    static Solution byAuction(Objective objective) {
        var solution = new Solution(objective);
        long inputs = (long) objective.order.length + objective.problem.offers.size();
        long maxWork = Math.min(MAX_WORK, WORK_PER_INPUT * inputs);
        int percent = inputs > LARGE_ROUND ? 97 : 99;
        for (int steps = FIRST_STEPS;
                steps <= MAX_STEPS && 100 * solution.value < percent * solution.bound;
                steps *= 2) {
            var bidding = new Bidding(objective, objective.worth / steps);
            bidding.run(maxWork);
            long work = bidding.work();
            solution.keepIfBetter(objective, bidding.assignment);
            // The rates of an auction that was cut short prove little, and take long to evaluate.
            if (work < maxWork) {
                solution.bound = Math.min(solution.bound, Bounds.atRates(objective, bidding.index));
            }
            // Half the step takes about twice the work.
            if (2 * work > maxWork) {
                break;
            }
        }
        return solution;
    }

    int[] assignment() {
        return assignment;
    }

    long value() {
        return value;
    }

    long bound() {
        return bound;
    }

    private void keepIfBetter(Objective objective, int[] candidate) {
        objective.improve(candidate);
        long candidateValue = objective.value(candidate);
        if (candidateValue > value) {
            assignment = candidate;
            value = candidateValue;
        }
    }
}
