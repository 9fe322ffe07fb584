package network.mycelium.repository.provider.resolve;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Limits the search of one resolution, which can take exponential time. The limit is in steps, so that a slow node
/// finds every solution that a fast one finds.
///
/// For one thread.
final class SearchBudget {
    /// More than a hundred times what CXF with Pax Web and Blueprint takes.
    static final long STEPS = 20_000_000;

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

    private final long limit;
    private final Consumer<String> progress;
    private long steps;
    private long reported = System.nanoTime();
    private Optional<String> ended = Optional.empty();

    SearchBudget(long limit, Consumer<String> progress) {
        this.limit = limit;
        this.progress = progress;
    }

    /// Counts a step.
    ///
    /// @return whether the search may continue
    boolean step() {
        if (Thread.currentThread().isInterrupted()) {
            ended = Optional.of("The search for matching bundles was cancelled");
        } else if (++steps > limit) {
            ended = Optional.of("The resolver reached its limit before it found bundles that agree on their packages");
        } else if (steps % 1024 == 0 && System.nanoTime() - reported > REPORT_INTERVAL.toNanos()) {
            reported = System.nanoTime();
            progress.accept("still resolving, at %d %% of the search limit".formatted(100 * steps / limit));
        }
        return ended.isEmpty();
    }

    /// Why the search has to end, if it has.
    Optional<String> ended() {
        return ended;
    }
}
