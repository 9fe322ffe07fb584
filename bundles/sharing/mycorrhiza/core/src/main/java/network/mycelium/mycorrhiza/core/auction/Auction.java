package network.mycelium.mycorrhiza.core.auction;

import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A broker's round, as a pure function. Fair shares decide which requests are served, and an auction then places them
/// at low cost and fits in more. Thread-safe.
public final class Auction {
    private Auction() {}

    /// Matches requests with offers. No match violates a constraint or exceeds a capacity.
    public static RoundResult run(RoundInput input) {
        var problem = new Problem(input);
        var lanes = new Lanes(problem);
        var admission = new Admission(problem, lanes);
        Solution solution = Solution.of(new Objective(problem, lanes, admission));
        int[] assignment = solution.assignment();
        List<Match> matches = Arrays.stream(admission.order)
                .filter(request -> assignment[request] != Problem.NONE)
                .mapToObj(request -> Admission.match(problem, request, assignment[request], input.now()))
                .toList();
        List<String> waiting = new Lines(problem).waiting(assignment);
        Set<String> stillWaiting = new HashSet<>(waiting);
        List<Match> bookings = admission.bookings.stream()
                .filter(booking -> stillWaiting.contains(booking.requestId()))
                .toList();
        Set<String> keepingTurn =
                admission.keepingTurn.stream().filter(stillWaiting::contains).collect(Collectors.toSet());
        Optional<Instant> nextRound = waiting.isEmpty()
                ? Optional.empty()
                : admission.calendars.stream()
                        .flatMap(calendar -> calendar.nextChange().stream())
                        .min(Comparator.naturalOrder());
        return new RoundResult(
                problem.hash, matches, bookings, solution.value(), solution.bound(), waiting, nextRound, keepingTurn);
    }

    /// Explains what keeps a request from each offer.
    ///
    /// @throws IllegalArgumentException if the input has no request with this id
    public static Explanation why(RoundInput input, String requestId) {
        WaitingRequest waiting = input.requests().stream()
                .filter(request -> request.id().equals(requestId))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No request " + requestId + " is waiting."));
        return Explanation.of(waiting, input.offers(), input.now());
    }
}
