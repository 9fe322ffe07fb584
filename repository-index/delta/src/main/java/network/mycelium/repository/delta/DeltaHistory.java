package network.mycelium.repository.delta;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.repository.BundleDelta;
import network.mycelium.repository.BundleRef;

/// The deltas that this node tried since the component started. Thread-safe.
final class DeltaHistory {
    private static final int MAX_ATTEMPTS = 50;
    /// One failure is only a fallback. So many in a row have a cause that lasts.
    private static final int SUSPICIOUS = 3;

    enum Result {
        APPLIED,
        /// No source had the delta.
        UNAVAILABLE,
        /// The delta did not give the bundle.
        FAILED;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    record Attempt(Instant time, BundleRef bundle, long deltaBytes, Result result, String detail) {}

    private final InstantSource clock;
    private final Labelled<Counter> attemptsMetric;
    private final Counter savedMetric;
    private final Deque<Attempt> attempts = new ArrayDeque<>();
    private final Map<Result, Long> counts = new EnumMap<>(Result.class);
    private long saved;

    DeltaHistory(Metrics metrics, InstantSource clock) {
        this.clock = clock;
        attemptsMetric = metrics.counter("mycelium_delta_attempts_total", "Deltas that this node tried.", "result");
        // A series that starts at 1 shows no increase.
        for (Result result : Result.values()) {
            attemptsMetric.with(result.label()).add(0);
        }
        savedMetric = metrics.counter(
                "mycelium_delta_saved_bytes_total", "Bytes of bundles minus bytes of the deltas that gave them.");
    }

    synchronized void add(BundleRef bundle, BundleDelta delta, Result result, String detail) {
        attempts.addFirst(
                new Attempt(clock.instant().truncatedTo(ChronoUnit.MILLIS), bundle, delta.size(), result, detail));
        if (attempts.size() > MAX_ATTEMPTS) {
            attempts.removeLast();
        }
        counts.merge(result, 1L, Long::sum);
        attemptsMetric.with(result.label()).add();
        if (result == Result.APPLIED) {
            saved += bundle.size() - delta.size();
            savedMetric.add(bundle.size() - delta.size());
        }
    }

    /// The latest ones, newest first.
    synchronized List<Attempt> attempts() {
        return List.copyOf(attempts);
    }

    synchronized long count(Result result) {
        return counts.getOrDefault(result, 0L);
    }

    synchronized long savedBytes() {
        return saved;
    }

    synchronized boolean keepsFailing() {
        return attempts.stream()
                        .limit(SUSPICIOUS)
                        .filter(attempt -> attempt.result() == Result.FAILED)
                        .count()
                == SUSPICIOUS;
    }
}
