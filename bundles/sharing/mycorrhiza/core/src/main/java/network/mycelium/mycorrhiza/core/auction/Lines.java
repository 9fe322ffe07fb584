package network.mycelium.mycorrhiza.core.auction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.core.calendar.Booking;
import network.mycelium.mycorrhiza.core.fairness.Consumption;
import network.mycelium.mycorrhiza.core.fairness.Line;

/// Builds the fair [Line] of a round. Everything is added in canonical order, so the rounded sums are equal everywhere.
final class Lines {
    private final Problem problem;

    Lines(Problem problem) {
        this.problem = problem;
    }

    /// The requests that precede the line, oldest first.
    List<Integer> keepingTurn() {
        return IntStream.range(0, problem.requests.size())
                .filter(this::keepsTurn)
                .boxed()
                .sorted(Comparator.comparingLong(
                        request -> problem.requests.get(request).since().toEpochMilli()))
                .toList();
    }

    /// The line of the other requests that the assignment leaves waiting.
    Line afterThoseKeepingTurn(int[] assignment) {
        RoundInput input = problem.input;
        long now = input.now().toEpochMilli();
        Consumption capacity = Consumption.NONE;
        for (Offer offer : problem.offers) {
            capacity = capacity.plus(Consumption.of(offer.terms().amounts(), Duration.ofSeconds(1)));
        }
        var line = new Line(capacity, input.now(), input.groups());
        new TreeMap<>(input.usage()).forEach(line::addUsage);
        List<Booking> held = input.offers().stream()
                .flatMap(offer -> offer.bookings().stream())
                .toList();
        for (var hashed : InputHash.sorted(held, new InputHash()::of)) {
            Booking booking = hashed.value();
            long start = Math.max(now, booking.window().start().toEpochMilli());
            long remaining = Math.max(0, booking.window().end().toEpochMilli() - start);
            line.addGrant(booking.holder(), booking.amounts(), Duration.ofMillis(remaining));
        }
        for (int i = 0; i < assignment.length; i++) {
            WaitingRequest waiting = problem.requests.get(i);
            if (assignment[i] != Problem.NONE || keepsTurn(i)) {
                line.addGrant(
                        waiting.requester(),
                        waiting.request().amounts(),
                        waiting.request().duration());
            } else {
                line.addRequest(i, waiting.requester(), waiting.request(), waiting.since());
            }
        }
        return line;
    }

    /// The ids of the waiting requests, in the order in which they would be served if each one fitted in its turn.
    List<String> waiting(int[] assignment) {
        List<Integer> waiting = new ArrayList<>(keepingTurn());
        waiting.removeIf(request -> assignment[request] != Problem.NONE);
        afterThoseKeepingTurn(assignment).serve(waiting::add);
        return waiting.stream()
                .map(request -> problem.requests.get(request).id())
                .toList();
    }

    private boolean keepsTurn(int request) {
        return problem.input
                .keepingTurn()
                .contains(problem.requests.get(request).id());
    }
}
