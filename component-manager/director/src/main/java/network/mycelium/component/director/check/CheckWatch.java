package network.mycelium.component.director.check;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.mycelium.component.ComponentProgress.Pending;
import network.mycelium.support.deadline.ProgressDeadline;

/// Repeats one check. It is pending until it first passes, and has failed if that takes longer than the grace period,
/// or if it later fails three times in a row. [#pass] runs on one thread; [#pending] is thread-safe.
final class CheckWatch {
    static final int MAX_FAILURES = 3;
    static final Duration PERIOD = Duration.ofSeconds(10);
    static final Duration RETRY = Duration.ofSeconds(1);

    private final String name;
    private final Callable<Optional<String>> check;
    private final ProgressDeadline grace;
    private final Runnable changed;
    private volatile Optional<Pending> pending;
    private boolean passed;
    private int failures;

    /// @param name as the subject of a sentence
    /// @param check returns its failure
    /// @param changed called when [#pending] has changed
    CheckWatch(String name, Callable<Optional<String>> check, ProgressDeadline grace, Runnable changed) {
        this.name = name;
        this.check = check;
        this.grace = grace;
        this.changed = changed;
        this.pending = Optional.of(new Pending(false, name + " has not passed yet"));
    }

    Optional<Pending> pending() {
        return pending;
    }

    /// @return the wait for the next pass
    Duration pass() {
        Optional<String> failure = failure();
        passed |= failure.isEmpty();
        failures = failure.isEmpty() ? 0 : Math.min(MAX_FAILURES, failures + 1);
        boolean failed = failure.isPresent() && (passed ? failures == MAX_FAILURES : grace.expired());
        Optional<Pending> now = failure.filter(_ -> failed || !passed)
                .map(why -> new Pending(failed, name + (failed ? " failed: " : " has not passed yet: ") + why));
        if (!now.equals(pending)) {
            pending = now;
            changed.run();
        }
        return failure.isEmpty() || failed ? PERIOD : RETRY;
    }

    private Optional<String> failure() {
        try {
            return check.call();
        } catch (Exception | LinkageError e) {
            // A core whose classes no longer load is one of the things to find.
            return Optional.of(e.toString());
        }
    }
}
