package network.mycelium.mycorrhiza.core.auction;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The outcome of a round. Equal inputs give equal results on every node.
///
/// @param inputHash SHA-256 of the inputs, in hexadecimal
/// @param matches the requests that start now, in the order of the line
/// @param bookings future windows that the round kept free for waiting requests; every round computes them again, so
///     the caller only shows them
/// @param value the sum over the matches of the request's worth minus the cost
/// @param bound no assignment that serves the requests whose turn it is, and keeps the bookings, has a higher value
/// @param waiting the ids of the requests without a match, first in line first
/// @param nextRound when another round could match more although no input changes, such as when an offer's hours start
/// @param keepingTurn the value of [RoundInput#keepingTurn] for the next round
public record RoundResult(
        String inputHash,
        List<Match> matches,
        List<Match> bookings,
        long value,
        long bound,
        List<String> waiting,
        Optional<Instant> nextRound,
        Set<String> keepingTurn) {
    /// Copies the lists.
    public RoundResult {
        matches = List.copyOf(matches);
        bookings = List.copyOf(bookings);
        waiting = List.copyOf(waiting);
        keepingTurn = Set.copyOf(keepingTurn);
    }

    /// The place of a request in line, from 1; 0 if it does not wait.
    public int place(String requestId) {
        return waiting.indexOf(requestId) + 1;
    }

    /// The fraction of the best possible value that the matches are proven to reach.
    public double provenRatio() {
        return bound == 0 ? 1 : (double) value / bound;
    }
}
