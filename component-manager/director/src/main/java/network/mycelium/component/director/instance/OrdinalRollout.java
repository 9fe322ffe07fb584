package network.mycelium.component.director.instance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.NodeState;

/// Decides which ordinal of one signed directive takes new settings next: one at a time, failed ones first, then from
/// the highest. A healthy one stops only while all others are healthy, so a quorum survives. A failure pauses the
/// rollout and does not revert it, because the new settings may have changed the data. Not thread-safe.
final class OrdinalRollout {
    /// What the nodes report of one ordinal.
    private record Standing(Directive directive, boolean isOutdated, String state) {
        boolean isHealthy() {
            return state.equals(NodeState.ACTIVE);
        }

        boolean hasFailed() {
            return state.equals(NodeState.FAILED) || state.equals(NodeState.UNFIT);
        }
    }

    /// Since when each ordinal has been healthy with the directed settings.
    private final Map<String, Long> healthySince = new HashMap<>();

    private Set<String> due = Set.of();
    private String course = "";

    /// @param ordinals from 0
    /// @param reports of the placed ordinals, by key
    void look(List<Directive> ordinals, Map<String, Running> reports, long nowMillis) {
        List<Standing> all = ordinals.reversed().stream()
                .map(one -> standing(one, reports.get(one.key())))
                .toList();
        Set<String> updated = keys(all.stream().filter(one -> one.isHealthy() && !one.isOutdated()));
        healthySince.keySet().retainAll(updated);
        updated.forEach(key -> healthySince.putIfAbsent(key, nowMillis));
        List<Standing> outdated = all.stream().filter(Standing::isOutdated).toList();
        Optional<Rollout> rollout = ordinals.getFirst().rollout();
        due = Set.of();
        course = "";
        if (outdated.isEmpty()) {
            return;
        }
        course = "%d of %d have changed".formatted(all.size() - outdated.size(), all.size());
        if (rollout.filter(Rollout::paused).isPresent()) {
            course = "paused";
            return;
        }
        Optional<Standing> failed =
                all.stream().filter(one -> !one.isOutdated() && one.hasFailed()).findFirst();
        // A rollback has no rollout, and proceeds whatever has failed.
        if (rollout.isPresent() && failed.isPresent()) {
            course += "; %s has failed".formatted(failed.get().directive().instance());
            return;
        }
        if (all.stream().noneMatch(Standing::isHealthy)) {
            // Nothing can be lost, and they may need each other to become healthy.
            due = keys(outdated.stream());
            return;
        }
        Standing next =
                outdated.stream().filter(Standing::hasFailed).findFirst().orElse(outdated.getFirst());
        Optional<Standing> awaited = all.stream()
                .filter(one -> one != next && !one.isHealthy())
                .filter(one ->
                        !next.hasFailed() || (!one.isOutdated() && one.state().equals(NodeState.STARTING)))
                .findFirst();
        long window =
                TimeUnit.SECONDS.toMillis(rollout.map(Rollout::windowSeconds).orElse(0));
        if (awaited.isPresent()) {
            course += "; waits until %s is healthy"
                    .formatted(awaited.get().directive().instance());
        } else if (healthySince.values().stream().allMatch(since -> nowMillis - since >= window)) {
            due = Set.of(next.directive().key());
        }
    }

    /// @param report null if no node reports it
    private static Standing standing(Directive ordinal, Running report) {
        return report == null
                ? new Standing(ordinal, false, NodeState.MISSING)
                : new Standing(ordinal, !report.version().equals(Revisions.of(ordinal.settings())), report.state());
    }

    private static Set<String> keys(Stream<Standing> ordinals) {
        return ordinals.map(one -> one.directive().key()).collect(Collectors.toSet());
    }

    /// Whether this ordinal may change now.
    boolean isDue(String key) {
        return due.contains(key);
    }

    /// How far the rollout is; empty if no ordinal runs with other settings.
    String course() {
        return course;
    }
}
