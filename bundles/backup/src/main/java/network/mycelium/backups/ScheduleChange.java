package network.mycelium.backups;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.node.command.Arguments;

/// What `backup schedule` makes of the present schedule. An option that is not given keeps its value.
record ScheduleChange(Optional<Schedule> before, Arguments given) {
    /// With the present credentials, unless others are given or the location is another.
    Target target(Target named) {
        return before.map(Schedule::target)
                .filter(old -> old.location().equals(named.location()) && !given.has("--env-file"))
                .map(old -> new Target(old.location(), old.credentials(), named.password()))
                .orElse(named);
    }

    Schedule next(Target target, Instant now) {
        return new Schedule(
                target,
                kept("--every").flatMap(Schedule::period).orElseGet(() -> given.duration("--every")),
                kept("--at").map(Schedule::offset).orElseGet(() -> given.get("--at", Duration.class)),
                retention(),
                before.map(Schedule::series).orElseGet(HomeRestore::randomSeries),
                now);
    }

    private Retention retention() {
        return kept("--keep").map(Schedule::retention).orElseGet(() -> given.get("--keep", Retention.class));
    }

    private Optional<Schedule> kept(String option) {
        return before.filter(_ -> !given.has(option));
    }

    /// Names the backups that the new retention deletes and the present one does not; empty if there are none.
    ///
    /// @param catalog of the new target
    Optional<String> loss(Target target, Catalog catalog) {
        if (before.isEmpty()) {
            return Optional.empty();
        }
        Schedule old = before.get();
        // An earlier target may have been left with a longer retention.
        Set<Snapshot> spared = old.target().location().equals(target.location())
                ? Set.copyOf(catalog.expired(old.series(), old.retention()))
                : Set.of();
        Set<Snapshot> complete = Set.copyOf(catalog.items());
        List<Snapshot> lost = catalog.expired(old.series(), retention()).stream()
                .filter(one -> complete.contains(one) && !spared.contains(one))
                .toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("The retention %s deletes %d of the backups in %s, from %s to %s."
                .formatted(
                        retention(),
                        lost.stream()
                                .map(Snapshot::run)
                                .collect(Collectors.toSet())
                                .size(),
                        target,
                        HomeRestore.seconds(lost.getFirst().time()),
                        HomeRestore.seconds(lost.getLast().time())));
    }
}
