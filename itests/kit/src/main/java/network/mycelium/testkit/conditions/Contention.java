package network.mycelium.testkit.conditions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// [Condition#BUSY]: keeps every CPU busy, and pauses a cgroup now and then.
final class Contention implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration MEAN_INTERVAL = Duration.ofSeconds(30);

    private final CountDownLatch closed = new CountDownLatch(1);
    private final CompletableFuture<Void> pauses;

    Contention(Cgroup cgroup) {
        Thread.Builder threads = Thread.ofPlatform().daemon().name("contention");
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            threads.start(() -> {
                while (closed.getCount() > 0) {
                    Thread.onSpinWait();
                }
            });
        }
        pauses = CompletableFuture.runAsync(() -> pause(cgroup), threads::start);
    }

    private void pause(Cgroup cgroup) {
        long mean = MEAN_INTERVAL.toMillis();
        try {
            // At random times, so that the nodes of a test do not pause together.
            while (!closed.await(ThreadLocalRandom.current().nextLong(mean / 2, mean * 3 / 2), TimeUnit.MILLISECONDS)) {
                cgroup.freeze(true);
                try {
                    var _ = closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
                } finally {
                    cgroup.freeze(false);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        pauses.join();
    }
}
