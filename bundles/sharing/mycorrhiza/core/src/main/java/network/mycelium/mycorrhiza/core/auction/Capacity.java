package network.mycelium.mycorrhiza.core.auction;

import java.util.Arrays;
import java.util.List;
import network.mycelium.mycorrhiza.core.calendar.Calendar;

/// What is left of each offer for requests that start now. An offer has one step for each [Calendar.Limit]. A request
/// uses the first step, and each later one that its duration reaches.
final class Capacity {
    private final Problem problem;
    private final long[][] afterMillis;

    /// By offer, then by step and dimension. An entry is negative while the offer is overfull.
    private final long[][] left;

    private final int[] holders;

    Capacity(Problem problem, List<Calendar> calendars) {
        this.problem = problem;
        afterMillis = new long[calendars.size()][];
        left = new long[calendars.size()][];
        holders = new int[calendars.size()];
        for (int j = 0; j < calendars.size(); j++) {
            reset(j, calendars.get(j));
        }
    }

    Capacity(Capacity original) {
        problem = original.problem;
        afterMillis = original.afterMillis.clone();
        left = Arrays.stream(original.left).map(long[]::clone).toArray(long[][]::new);
        holders = original.holders.clone();
    }

    /// Removes an offer's requests, and reads its limits again.
    void reset(int offer, Calendar calendar) {
        List<Calendar.Limit> limits = calendar.limits();
        afterMillis[offer] = new long[limits.size()];
        left[offer] = new long[limits.size() * Problem.DIMENSIONS];
        holders[offer] = 0;
        for (int step = 0; step < limits.size(); step++) {
            long[] free = Problem.vector(limits.get(step).free(), problem.requests.size());
            // The count follows from the amounts. As a dimension of its own it tightens the bound.
            for (int d = 0; d < Problem.COUNT; d++) {
                if (problem.minNeed[d] > 0) {
                    free[Problem.COUNT] = Math.min(free[Problem.COUNT], free[d] / problem.minNeed[d]);
                }
            }
            afterMillis[offer][step] = limits.get(step).afterMillis();
            System.arraycopy(free, 0, left[offer], step * Problem.DIMENSIONS, Problem.DIMENSIONS);
        }
    }

    /// What is left now.
    long left(int offer, int dimension) {
        return left[offer][dimension];
    }

    int holders(int offer) {
        return holders[offer];
    }

    boolean fits(int request, int offer) {
        long[] need = problem.need[request];
        long[] free = left[offer];
        for (int step = 0, steps = steps(request, offer); step < steps; step++) {
            for (int d = 0; d < Problem.DIMENSIONS; d++) {
                if (need[d] > free[step * Problem.DIMENSIONS + d]) {
                    return false;
                }
            }
        }
        return true;
    }

    void take(int request, int offer) {
        add(request, offer, -1);
    }

    void release(int request, int offer) {
        add(request, offer, 1);
    }

    /// A limit that the offer's requests exceed, as `step * DIMENSIONS + dimension`; or [Problem#NONE].
    int exceededLimit(int offer) {
        for (int limit = 0; limit < left[offer].length; limit++) {
            if (left[offer][limit] < 0) {
                return limit;
            }
        }
        return Problem.NONE;
    }

    /// The number of steps that the request uses.
    int steps(int request, int offer) {
        long[] after = afterMillis[offer];
        int steps = 1;
        while (steps < after.length && after[steps] < problem.millis[request]) {
            steps++;
        }
        return steps;
    }

    private void add(int request, int offer, int sign) {
        long[] need = problem.need[request];
        for (int step = 0, steps = steps(request, offer); step < steps; step++) {
            for (int d = 0; d < Problem.DIMENSIONS; d++) {
                left[offer][step * Problem.DIMENSIONS + d] += sign * need[d];
            }
        }
        holders[offer] -= sign;
    }
}
