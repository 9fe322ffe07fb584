package network.mycelium.containers.runtime.health;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.containers.runtime.Container.Condition;
import network.mycelium.containers.runtime.spec.Health;
import network.mycelium.support.rate.Backoff;

/// Checks one run of a program again and again, until its thread is interrupted.
public record HealthMonitor(Health health, HealthProbe checkup, Consumer<Condition> changes) implements Runnable {
    /// What starts is asked again after this, then after twice as long, up to a tenth of the interval.
    private static final Duration FIRST = Duration.ofMillis(10);

    private static final Duration STEADY = Duration.ofMillis(100);

    @Override
    public void run() {
        long began = System.nanoTime();
        var condition = Condition.STARTING;
        int successes = 0;
        int failures = 0;
        Duration pause = FIRST;
        try {
            while (true) {
                boolean succeeded = checkup.succeeds();
                boolean starting = condition == Condition.STARTING
                        && System.nanoTime() - began < health.startPeriod().toNanos();
                successes = succeeded ? successes + 1 : 0;
                failures = succeeded || starting ? 0 : failures + 1;
                Condition next = successes >= health.successes()
                        ? Condition.HEALTHY
                        : failures >= health.failures() ? Condition.UNHEALTHY : condition;
                if (next != condition) {
                    condition = next;
                    changes.accept(next);
                }
                if (starting && !succeeded) {
                    Thread.sleep(pause);
                    pause = new Backoff(FIRST, longest()).next(pause);
                } else {
                    Thread.sleep(health.interval());
                }
            }
        } catch (InterruptedException e) {
            // The run has ended, and this thread with it.
            return;
        }
    }

    /// What starts is to serve as soon as it can.
    private Duration longest() {
        return Collections.max(List.of(health.interval().dividedBy(10), STEADY));
    }
}
