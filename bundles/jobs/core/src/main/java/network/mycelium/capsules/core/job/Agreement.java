package network.mycelium.capsules.core.job;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.capsules.Outcome;
import network.mycelium.libp2p.PeerId;

/// The rules by which a submitter accepts an outcome. The votes are from distinct members.
public final class Agreement {
    private Agreement() {}

    /// Two thirds of the runners, rounded up.
    public static int quorum(int runners) {
        return (2 * runners + 2) / 3;
    }

    /// Fewer than a quorum, so that a member who is not a guest has signed each accepted outcome.
    public static int maxGuests(int runners) {
        return quorum(runners) - 1;
    }

    /// The votes for the outcome of a run; empty without agreement. No majority overrules the submitter's own result.
    static List<Vote> winners(List<Vote> votes, PeerId submitter, int runners) {
        List<List<Vote>> groups = groups(votes);
        List<Vote> best = own(groups, submitter).orElseGet(() -> {
            boolean tied =
                    groups.size() > 1 && groups.get(0).size() == groups.get(1).size();
            return groups.isEmpty() || tied ? List.of() : groups.getFirst();
        });
        return best.size() >= quorum(runners) ? best : List.of();
    }

    /// The votes that make a cache hit among the results of other jobs; empty for a miss. A member that signed two
    /// outcomes is ignored.
    public static List<Vote> cacheHit(Collection<Vote> results, PeerId submitter, int runners) {
        Map<PeerId, Vote> bySigner = new LinkedHashMap<>();
        Set<PeerId> equivocating = new HashSet<>();
        for (Vote vote : results) {
            if (vote.outcome().succeeded()
                    && !bySigner.computeIfAbsent(vote.runner(), _ -> vote)
                            .outcome()
                            .equals(vote.outcome())) {
                equivocating.add(vote.runner());
            }
        }
        bySigner.keySet().removeAll(equivocating);
        List<List<Vote>> groups = groups(bySigner.values());
        List<List<Vote>> hits = groups.stream()
                .filter(group -> group.size() >= Math.max(2, runners))
                .toList();
        boolean undisputed = hits.size() == 1
                && own(groups, submitter).map(hits.getFirst()::equals).orElse(true);
        return undisputed ? hits.getFirst() : List.of();
    }

    /// The votes by outcome, the largest group first.
    static List<List<Vote>> groups(Collection<Vote> votes) {
        Map<Outcome, List<Vote>> groups = new LinkedHashMap<>();
        votes.forEach(vote ->
                groups.computeIfAbsent(vote.outcome(), _ -> new ArrayList<>()).add(vote));
        return groups.values().stream()
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .toList();
    }

    private static Optional<List<Vote>> own(List<List<Vote>> groups, PeerId submitter) {
        return groups.stream()
                .filter(group -> group.stream().anyMatch(vote -> vote.runner().equals(submitter)))
                .findFirst();
    }
}
