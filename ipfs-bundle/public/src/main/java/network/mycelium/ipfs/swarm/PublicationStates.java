package network.mycelium.ipfs.swarm;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.rate.Backoff;

/// How far this node is with each publication, and when its next step is due. Thread-safe.
final class PublicationStates {
    private static final Backoff RETRY = new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(30));

    enum Stage {
        /// The content is fetched from members, and checked.
        FETCHING,
        /// It is served, and waits for its first announcement.
        ANNOUNCING,
        ANNOUNCED;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param servers that accepted the latest announcement
    /// @param problem why the latest step failed
    /// @param due by the clock of [PublicationStates]
    record State(
            Stage stage, int servers, Optional<Instant> announced, Optional<String> problem, int failures, long due) {}

    private final LongSupplier nanos;
    private final Map<Publication, State> states = new LinkedHashMap<>();

    PublicationStates(LongSupplier nanos) {
        this.nanos = nanos;
    }

    private State fresh(Stage stage) {
        return new State(stage, 0, Optional.empty(), Optional.empty(), 0, nanos.getAsLong());
    }

    /// Tracks exactly these publications from now on.
    synchronized void retain(Set<Publication> marked) {
        states.keySet().retainAll(marked);
        marked.forEach(one ->
                states.putIfAbsent(one, fresh(one instanceof Publication.Root ? Stage.FETCHING : Stage.ANNOUNCING)));
        notifyAll();
    }

    synchronized Map<Publication, State> all() {
        return new LinkedHashMap<>(states);
    }

    synchronized boolean has(Publication what) {
        return states.containsKey(what);
    }

    private synchronized void update(Publication what, UnaryOperator<State> change) {
        states.computeIfPresent(what, (_, old) -> change.apply(old));
        notifyAll();
    }

    void served(Publication what) {
        update(what, old -> old.stage == Stage.FETCHING ? fresh(Stage.ANNOUNCING) : old);
    }

    void notServed(Publication what, String why) {
        update(what, old -> failed(old, Stage.FETCHING, why));
    }

    void announced(Publication what, int servers, Duration again) {
        var next = new State(
                Stage.ANNOUNCED,
                servers,
                Optional.of(Instant.now()),
                Optional.empty(),
                0,
                nanos.getAsLong() + again.toNanos());
        update(what, old -> old.stage == Stage.FETCHING ? old : next);
    }

    void notAnnounced(Publication what, String why) {
        update(what, old -> old.stage == Stage.FETCHING ? old : failed(old, Stage.ANNOUNCING, why));
    }

    private State failed(State old, Stage stage, String why) {
        long due = nanos.getAsLong() + RETRY.delay(old.failures).toNanos();
        return new State(stage, 0, old.announced, Optional.of(why), old.failures + 1, due);
    }

    /// Makes the next step of these publications due now.
    synchronized void repeat(Predicate<Publication> which) {
        states.replaceAll((what, old) -> which.test(what)
                ? new State(
                        old.stage == Stage.FETCHING ? old.stage : Stage.ANNOUNCING,
                        0,
                        old.announced,
                        Optional.empty(),
                        0,
                        nanos.getAsLong())
                : old);
    }

    /// The publications in these stages whose next step is due, the longest overdue first.
    synchronized List<Publication> due(Set<Stage> stages) {
        long now = nanos.getAsLong();
        return states.entrySet().stream()
                .filter(entry -> stages.contains(entry.getValue().stage) && entry.getValue().due - now <= 0)
                .sorted(Comparator.comparingLong(entry -> entry.getValue().due - now))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// The time until the next step in these stages.
    synchronized Duration untilDue(Set<Stage> stages) {
        long now = nanos.getAsLong();
        return states.values().stream()
                .filter(state -> stages.contains(state.stage))
                .map(state -> Duration.ofNanos(Math.max(0, state.due - now)))
                .min(Comparator.naturalOrder())
                .orElse(ControlLoop.UNTIL_WOKEN);
    }

    /// Waits until a publication is announced or has a problem, or until the timeout.
    synchronized Optional<State> awaitOutcome(Publication what, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            State state = states.get(what);
            long left = deadline - System.nanoTime();
            if (state == null || state.stage == Stage.ANNOUNCED || state.problem.isPresent() || left <= 0) {
                return Optional.ofNullable(state);
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }
}
