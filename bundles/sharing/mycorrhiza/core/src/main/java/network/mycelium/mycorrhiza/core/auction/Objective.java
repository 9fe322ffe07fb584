package network.mycelium.mycorrhiza.core.auction;

import java.util.stream.IntStream;

/// What the second stage of a round maximises: the sum of worth minus cost over the matches. An assignment has to
/// serve every admitted request and keep the bookings.
final class Objective {
    private static final long MIN_WORTH = 20_000;

    final Problem problem;
    final Lanes lanes;
    final int[] order;

    /// The admission's assignment, which is feasible.
    final int[] admitted;

    /// What serving one request is worth. It exceeds the cost of each admitted request.
    final long worth;

    /// The capacity without any match. Copy it to change it.
    final Capacity capacity;

    Objective(Problem problem, Lanes lanes, Admission admission) {
        this.problem = problem;
        this.lanes = lanes;
        order = admission.order;
        admitted = admission.assignment;
        capacity = new Capacity(problem, admission.calendars);
        long highest = IntStream.range(0, admitted.length)
                .filter(this::isAdmitted)
                .mapToLong(request -> problem.cost(request, admitted[request]))
                .max()
                .orElse(0);
        worth = Math.max(MIN_WORTH, 2 * highest);
    }

    boolean isAdmitted(int request) {
        return admitted[request] != Problem.NONE;
    }

    /// The cost from which a request is better left waiting.
    long limit(int request) {
        return isAdmitted(request) ? OfferIndex.UNLIMITED : worth;
    }

    OfferIndex newIndex() {
        return new OfferIndex(problem, lanes, capacity);
    }

    long value(int[] assignment) {
        long value = 0;
        for (int request = 0; request < assignment.length; request++) {
            if (assignment[request] != Problem.NONE) {
                value += worth - problem.cost(request, assignment[request]);
            }
        }
        return value;
    }

    /// Moves each request to the cheapest offer with capacity left, and serves those that now fit, in line order. The
    /// assignment has to serve every admitted request. Its value never falls.
    void improve(int[] assignment) {
        var left = new Capacity(capacity);
        for (int request : order) {
            if (assignment[request] != Problem.NONE) {
                left.take(request, assignment[request]);
            }
        }
        var index = new OfferIndex(problem, lanes, left);
        for (int request : order) {
            int before = assignment[request];
            if (before != Problem.NONE) {
                left.release(request, before);
                index.capacityChanged(before);
            }
            int offer = index.cheapest(request, limit(request));
            assignment[request] = offer;
            if (offer != Problem.NONE) {
                left.take(request, offer);
                index.capacityChanged(offer);
            }
        }
    }
}
