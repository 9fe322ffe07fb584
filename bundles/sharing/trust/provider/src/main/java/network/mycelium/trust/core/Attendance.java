package network.mycelium.trust.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import network.mycelium.trust.Outcome;

/// Judges members by whether they are there: an hour without a gap is correct, going away is absence. What a node
/// missed while it slept or was cut off from all says nothing of others.
///
/// @param <P> by what members are known
public final class Attendance<P> {
    /// So long somebody must be there to be thought well of.
    static final Duration STAY = Duration.ofHours(1);
    /// Looks further apart than this say nothing.
    static final Duration MAX_GAP = Duration.ofMinutes(5);

    private final Map<P, Duration> present = new HashMap<>();
    private Duration last = Duration.ZERO;

    public record Judged<P>(P member, Outcome outcome) {}

    /// @param now since some moment; grows
    /// @param there the other members that live
    /// @param isDead whether one that is not among them has failed, and is not only slow
    public List<Judged<P>> look(Duration now, Set<P> there, Predicate<P> isDead) {
        List<Judged<P>> judged = new ArrayList<>();
        if (now.minus(last).compareTo(MAX_GAP) > 0 || there.isEmpty()) {
            present.clear();
        }
        last = now;
        present.keySet().stream()
                .filter(member -> !there.contains(member) && isDead.test(member))
                .toList()
                .forEach(gone -> {
                    present.remove(gone);
                    judged.add(new Judged<>(gone, Outcome.ABSENT));
                });
        for (P member : there) {
            Duration since = present.putIfAbsent(member, now);
            if (since != null && now.minus(since).compareTo(STAY) >= 0) {
                present.put(member, now);
                judged.add(new Judged<>(member, Outcome.CORRECT));
            }
        }
        return judged;
    }
}
