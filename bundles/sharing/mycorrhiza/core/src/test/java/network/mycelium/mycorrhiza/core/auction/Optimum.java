package network.mycelium.mycorrhiza.core.auction;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.calendar.Window;
import network.mycelium.mycorrhiza.market.Amounts;
import org.ojalgo.optimisation.Expression;
import org.ojalgo.optimisation.ExpressionsBasedModel;
import org.ojalgo.optimisation.Optimisation;

/// The best value of a round's objective, by branching over ojAlgo's LP solver. Its MIP solver returns a wrong optimum
/// for some small markets. The model is built from the inputs, the admitted requests and the bookings alone.
final class Optimum {
    private static final double TOLERANCE = 1e-6;

    private record Pair(int request, Offer offer, long value) {}

    /// The weights of the pairs sum to between `lower` and 1.
    private record Row(Map<Integer, Double> weights, int lower) {}

    private final List<Pair> pairs = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final List<WaitingRequest> requests;
    private long best;

    private Optimum(RoundInput input) {
        var problem = new Problem(input);
        var lanes = new Lanes(problem);
        var admission = new Admission(problem, lanes);
        var objective = new Objective(problem, lanes, admission);
        requests = problem.requests;
        for (int i = 0; i < requests.size(); i++) {
            WaitingRequest waiting = requests.get(i);
            Map<Integer, Double> once = new TreeMap<>();
            for (Offer offer : input.offers()) {
                if (Rules.allow(waiting, offer, window(i))) {
                    once.put(pairs.size(), 1.0);
                    pairs.add(new Pair(i, offer, objective.worth - Costs.of(waiting, offer)));
                }
            }
            rows.add(new Row(once, objective.isAdmitted(i) ? 1 : 0));
        }
        for (Offer offer : input.offers()) {
            List<Booking> held = Rules.held(input, offer, admission.bookings);
            Stream.concat(
                            Stream.of(Markets.NOW),
                            held.stream().map(booking -> booking.window().start()))
                    .forEach(at -> addCapacity(offer, Rules.free(offer, held, at), at));
        }
    }

    static long of(RoundInput input) {
        var optimum = new Optimum(input);
        if (!optimum.pairs.isEmpty()) {
            optimum.branch(Map.of());
        }
        return optimum.best;
    }

    private Window window(int request) {
        return new Window(
                Markets.NOW, Markets.NOW.plus(requests.get(request).request().duration()));
    }

    private void addCapacity(Offer offer, Amounts free, Instant at) {
        for (int d = 0; d < Problem.COUNT; d++) {
            long capacity = Problem.vector(free, 0)[d];
            Map<Integer, Double> weights = new TreeMap<>();
            for (int k = 0; k < pairs.size(); k++) {
                Pair pair = pairs.get(k);
                long need = Problem.vector(requests.get(pair.request).request().amounts(), 0)[d];
                if (pair.offer.equals(offer) && need > 0 && window(pair.request).contains(at)) {
                    weights.put(k, need > capacity ? 2 : (double) need / (double) capacity);
                }
            }
            if (weights.values().stream().mapToDouble(weight -> weight).sum() > 1) {
                rows.add(new Row(weights, 0));
            }
        }
    }

    private void branch(Map<Integer, Integer> fixed) {
        var model = new ExpressionsBasedModel();
        for (int k = 0; k < pairs.size(); k++) {
            model.addVariable()
                    .lower(fixed.getOrDefault(k, 0))
                    .upper(fixed.getOrDefault(k, 1))
                    .weight(pairs.get(k).value);
        }
        for (Row row : rows) {
            Expression sum = model.addExpression().lower(row.lower).upper(1 + TOLERANCE);
            row.weights.forEach((k, weight) -> sum.set(k.intValue(), weight.doubleValue()));
        }
        Optimisation.Result result = model.maximise();
        if (!result.getState().isFeasible() || result.getValue() < best + 0.5) {
            return;
        }
        long value = 0;
        for (int k = 0; k < pairs.size(); k++) {
            double x = result.doubleValue(k);
            if (Math.abs(x - Math.rint(x)) > 1000 * TOLERANCE) {
                for (int choice = 1; choice >= 0; choice--) {
                    Map<Integer, Integer> next = new HashMap<>(fixed);
                    next.put(k, choice);
                    branch(next);
                }
                return;
            }
            value += Math.round(x) * pairs.get(k).value;
        }
        best = Math.max(best, value);
    }
}
