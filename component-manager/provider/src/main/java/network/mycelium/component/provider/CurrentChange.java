package network.mycelium.component.provider;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// What the change that is under way does. Other changes wait for it. Thread-safe.
public final class CurrentChange {
    private record Step(String text, CountDownLatch ended) {}

    /// Null while no bundle is being started or stopped. Written under the lock of the changes.
    private volatile Step step;

    CurrentChange() {}

    void report(String component, String text) {
        Step last = step;
        step = new Step(component + ": " + text, last == null ? new CountDownLatch(1) : last.ended());
    }

    void end() {
        Step last = step;
        step = null;
        if (last != null) {
            last.ended().countDown();
        }
    }

    boolean isUnderWay() {
        return step != null;
    }

    /// Waits for the end of the change.
    ///
    /// @return its component and latest step, if it has not ended within the timeout
    public Optional<String> await(Duration timeout) throws InterruptedException {
        Step first = step;
        return first == null || first.ended().await(timeout.toNanos(), TimeUnit.NANOSECONDS)
                ? Optional.empty()
                : Optional.ofNullable(step).map(Step::text);
    }
}
