package network.mycelium.containers.runtime.health;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The threads that check one container: that of its present run, and earlier ones that have not ended. Thread-safe.
public final class ProbeThreads {
    /// A listener may remove the container from one of these threads, which then cannot end.
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    public void start(ProbeRunner runner) {
        threads.removeIf(thread -> !thread.isAlive());
        threads.add(Thread.ofVirtual().name("health of " + runner.spec().id()).start(runner));
    }

    public void interrupt() {
        threads.forEach(Thread::interrupt);
    }

    /// Waits for the threads after [#interrupt].
    public void await() {
        try {
            for (Thread thread : threads) {
                thread.join(TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
