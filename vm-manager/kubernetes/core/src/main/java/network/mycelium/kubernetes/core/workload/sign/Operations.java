package network.mycelium.kubernetes.core.workload.sign;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.identity.IdentityException;
import network.mycelium.kubernetes.core.workload.NativeNames;
import network.mycelium.kubernetes.core.workload.field.Findings;
import network.mycelium.support.rate.Backoff;

/// Runs signing operations in the background, one at a time for each subject. The same operation is repeated only with
/// backoff, and not while its proposal waits for signatures. For one thread.
final class Operations {
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final Duration RETENTION = Duration.ofMinutes(10);

    private final InstantSource clock;
    private final Runnable finished;
    private final Map<String, Attempt> attempts = new HashMap<>();

    interface Action {
        void run() throws IOException, RefusedException, IdentityException;
    }

    private static final class Attempt {
        String fingerprint;
        int repeats;
        boolean isRunning;
        Instant retry;
        Instant needed;
        Optional<Findings.Obstacle> failure = Optional.empty();
        /// Set by the operation's thread.
        final AtomicReference<Optional<Findings.Obstacle>> result = new AtomicReference<>();
    }

    /// @param finished called on an operation's thread when it ends
    Operations(InstantSource clock, Runnable finished) {
        this.clock = clock;
        this.finished = finished;
    }

    /// Takes the results of the operations that have ended. Call it before reading the native state, so that no
    /// operation counts as ended while that state is older.
    void collect() {
        Instant now = clock.instant();
        for (Attempt attempt : attempts.values()) {
            if (attempt.isRunning && attempt.result.get() != null) {
                attempt.isRunning = false;
                attempt.failure = attempt.result.getAndSet(null);
                attempt.retry = now.plus(BACKOFF.delay(attempt.repeats));
            }
        }
        attempts.values()
                .removeIf(attempt ->
                        !attempt.isRunning && attempt.needed.plus(RETENTION).isBefore(now));
    }

    boolean isRunning(String subject) {
        return attempts.containsKey(subject) && attempts.get(subject).isRunning;
    }

    /// Forgets the past of a subject that is as it should be.
    void settle(String subject) {
        if (!isRunning(subject)) {
            attempts.remove(subject);
        }
    }

    /// Starts an operation unless it has to wait.
    ///
    /// @param content what it signs
    /// @param proposal gives the subject's pending proposal
    /// @return why the same operation has had no effect so far
    Optional<Findings.Obstacle> run(
            String subject, Object content, Supplier<Optional<String>> proposal, Executor executor, Action action) {
        Attempt attempt = attempts.computeIfAbsent(subject, _ -> new Attempt());
        String fingerprint = NativeNames.hash(content, 32);
        boolean isSame = fingerprint.equals(attempt.fingerprint);
        attempt.needed = clock.instant();
        if (attempt.isRunning) {
            return attempt.failure.filter(_ -> isSame);
        }
        if (isSame) {
            Optional<String> pending = attempt.failure.isEmpty() ? proposal.get() : Optional.empty();
            if (pending.isPresent()) {
                return Optional.of(new Findings.Obstacle(Signer.AWAITING_APPROVAL, pending.get()));
            }
            // A clock that was set back must not delay the retry.
            Duration left = Duration.between(clock.instant(), attempt.retry);
            if (left.isPositive() && left.compareTo(BACKOFF.max()) <= 0) {
                return attempt.failure;
            }
        }
        attempt.fingerprint = fingerprint;
        attempt.repeats = isSame ? attempt.repeats + 1 : 0;
        attempt.failure = attempt.failure.filter(_ -> isSame);
        attempt.isRunning = true;
        executor.execute(() -> perform(action, attempt));
        return attempt.failure;
    }

    private void perform(Action action, Attempt attempt) {
        Findings.Obstacle failure = new Findings.Obstacle(Signer.REFUSED, "the operation was aborted");
        try {
            action.run();
            failure = null;
        } catch (IOException e) {
            failure = new Findings.Obstacle(Signer.IMAGE_FAILED, Objects.toString(e.getMessage(), e.toString()));
        } catch (RefusedException | IdentityException | RuntimeException e) {
            failure = new Findings.Obstacle(Signer.REFUSED, Objects.toString(e.getMessage(), e.toString()));
        } finally {
            attempt.result.set(Optional.ofNullable(failure));
            finished.run();
        }
    }
}
