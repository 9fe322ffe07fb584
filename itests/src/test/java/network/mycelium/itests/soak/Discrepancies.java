package network.mycelium.itests.soak;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tracks for how long status has differed from the truth, for each subject.
final class Discrepancies {
    private final Duration grace;
    private final Map<String, Duration> since = new HashMap<>();
    private final Set<String> reported = new HashSet<>();

    Discrepancies(Duration grace) {
        this.grace = grace;
    }

    /// @param now on any monotonic clock
    /// @param found all present discrepancies, with their descriptions
    /// @return the descriptions of those that have outlasted the grace period, each only once while it lasts
    List<String> observe(Duration now, Map<String, String> found) {
        since.keySet().retainAll(found.keySet());
        reported.retainAll(found.keySet());
        found.keySet().forEach(subject -> since.putIfAbsent(subject, now));
        List<String> overdue = since.keySet().stream()
                .filter(subject -> now.minus(since.get(subject)).compareTo(grace) > 0 && !reported.contains(subject))
                .sorted()
                .toList();
        reported.addAll(overdue);
        return overdue.stream().map(found::get).toList();
    }

    /// Whether none is within its grace period.
    boolean isSettled() {
        return reported.containsAll(since.keySet());
    }
}
