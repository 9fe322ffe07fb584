package network.mycelium.mycorrhiza.core.auction;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/// Branch and bound for small rounds, in which one request more or less is a large part of the value.
final class ExactSearch {
    static final int MAX_REQUESTS = 24;
    static final int MAX_OFFERS = 64;
    private static final int MAX_NODES = 200_000;

    private final Objective objective;
    private final Problem problem;
    private final Capacity left;
    private final int[] current;

    /// By depth, the offers that the request could use alone, cheapest first.
    private final int[][] choices;

    /// By depth, the most that the remaining requests can add.
    private final long[] remaining;

    private int[] best;
    private long bestValue;
    private int nodes;

    ExactSearch(Objective objective, int[] start) {
        this.objective = objective;
        problem = objective.problem;
        left = new Capacity(objective.capacity);
        current = problem.emptyAssignment();
        best = start;
        bestValue = objective.value(start);
        choices = Arrays.stream(objective.order).mapToObj(this::choices).toArray(int[][]::new);
        remaining = new long[choices.length + 1];
        for (int depth = choices.length - 1; depth >= 0; depth--) {
            long gain = choices[depth].length == 0 ? 0 : gain(objective.order[depth], choices[depth][0]);
            remaining[depth] = remaining[depth + 1] + Math.max(0, gain);
        }
    }

    /// @return whether the search was complete, which proves [#best] optimal
    boolean run() {
        branch(0, 0);
        return nodes <= MAX_NODES;
    }

    int[] best() {
        return best;
    }

    private void branch(int depth, long value) {
        if (value + remaining[depth] <= bestValue || ++nodes > MAX_NODES) {
            return;
        }
        if (depth == choices.length) {
            best = current.clone();
            bestValue = value;
            return;
        }
        int request = objective.order[depth];
        for (int offer : choices[depth]) {
            if (left.fits(request, offer)) {
                left.take(request, offer);
                current[request] = offer;
                branch(depth + 1, value + gain(request, offer));
                left.release(request, offer);
            }
        }
        current[request] = Problem.NONE;
        if (!objective.isAdmitted(request)) {
            branch(depth + 1, value);
        }
    }

    private int[] choices(int request) {
        return IntStream.range(0, problem.offers.size())
                .filter(offer -> problem.allows(request, offer) && left.fits(request, offer))
                .boxed()
                .sorted(Comparator.comparingLong(offer -> problem.cost(request, offer)))
                .mapToInt(offer -> offer)
                .toArray();
    }

    private long gain(int request, int offer) {
        return objective.worth - problem.cost(request, offer);
    }
}
