package network.mycelium.containers.runtime.health;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.runtime.Container.Condition;
import network.mycelium.containers.runtime.spec.Health;
import network.mycelium.support.rate.Backoff;

/// Repeats one check during one run of a program. For one thread.
final class HealthMonitor {
    /// A program that starts is checked again after this, then ever less often.
    private static final Duration FIRST = Duration.ofMillis(5);

    private static final Duration STEADY = Duration.ofMillis(100);

    private final Health health;
    private final HealthProbe probe;
    private final long began = System.nanoTime();
    private Condition condition = Condition.STARTING;
    private Duration pause = Duration.ZERO;

    HealthMonitor(Health health, HealthProbe.Commands commands) {
        this.health = health;
        this.probe = new HealthProbe(health, commands);
    }

    /// Blocks until the condition changes.
    ///
    /// @return why it has become unhealthy; empty if it has become healthy
    Optional<String> awaitChange() throws InterruptedException {
        int successes = 0;
        int failures = 0;
        while (true) {
            Thread.sleep(pause);
            Optional<String> failure = probe.failure();
            Duration age = Duration.ofNanos(System.nanoTime() - began);
            boolean isExcused =
                    failure.isPresent() && condition == Condition.STARTING && age.compareTo(health.startPeriod()) < 0;
            successes = failure.isEmpty() ? successes + 1 : 0;
            failures = failure.isEmpty() || isExcused ? 0 : failures + 1;
            pause = isExcused ? startingPause(age) : health.interval();
            Condition next = successes >= health.successes()
                    ? Condition.HEALTHY
                    : failures >= health.failures() ? Condition.UNHEALTHY : condition;
            if (next != condition) {
                condition = next;
                return failure;
            }
        }
    }

    /// A connection costs little, so it is tried often enough to add at most an eighth to the time of a start.
    private Duration startingPause(Duration age) {
        Duration longest = Collections.max(List.of(health.interval().dividedBy(10), STEADY));
        Duration next = health.check() instanceof Health.Command
                ? new Backoff(FIRST, longest).next(Collections.max(List.of(pause, FIRST)))
                : age.dividedBy(8);
        return Collections.min(List.of(Collections.max(List.of(next, FIRST)), longest));
    }
}
