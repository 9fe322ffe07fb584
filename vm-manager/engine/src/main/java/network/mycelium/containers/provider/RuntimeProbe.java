package network.mycelium.containers.provider;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.mycelium.containers.runtime.Probe;

/// Whether this machine runs containers. The first one that starts shows it. Only where none does, another one with
/// nothing but a shell is run to find out, and to tell why not. Thread-safe.
public final class RuntimeProbe {
    /// The delay of the first unrequested probe. The first container is starting then, and needs the CPUs.
    private static final long FIRST_SECONDS = 10;

    private final Supplier<Probe> probe;
    private final CountDownLatch known = new CountDownLatch(1);
    private volatile Optional<String> problem = Optional.empty();

    /// @param probe runs a container
    RuntimeProbe(Supplier<Probe> probe) {
        this.probe = probe;
    }

    /// A container has started.
    public void shown() {
        problem = Optional.empty();
        known.countDown();
    }

    /// Finds out why a container did not start, if none ever did.
    ///
    /// @return why none runs on this machine; empty if one does
    public synchronized Optional<String> ask() {
        if (known.getCount() > 0) {
            Probe found = probe.get();
            if (found.works()) {
                shown();
            } else {
                problem = Optional.of(found.reason());
            }
        }
        return problem;
    }

    /// Asks in a while, unless it is known by then.
    Optional<String> askLater() throws InterruptedException {
        return known.await(FIRST_SECONDS, TimeUnit.SECONDS) ? Optional.empty() : ask();
    }

    /// As far as it is known.
    Optional<String> problem() {
        return problem;
    }

    /// Nobody wants to know any more.
    void close() {
        known.countDown();
    }
}
