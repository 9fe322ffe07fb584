package network.mycelium.containers.provider.run;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Work that goes on to its end though whoever waits for it is interrupted.
final class Uninterruptible {
    interface Work {
        void run() throws InterruptedException;
    }

    private Uninterruptible() {}

    /// Returns when it is done. An interrupt meanwhile has no effect, here or later: it was to hurry this work alone.
    static void run(String name, Work work) {
        var task = new FutureTask<Void>(() -> {
            work.run();
            return null;
        });
        Thread.ofVirtual().name(name).start(task);
        while (true) {
            try {
                task.get();
                return;
            } catch (InterruptedException e) {
                // Thrown once for each interrupt; the work does not hear of it.
            } catch (ExecutionException e) {
                throw new IllegalStateException(e.getCause());
            }
        }
    }
}
