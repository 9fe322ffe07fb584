package network.mycelium.component.provider.framework;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/// Runs foreign code on a thread of its own, within a [WorkDeadline]. A thread that does not react to its interruption
/// is left behind: nothing can end it.
public final class BoundedCall {
    private BoundedCall() {}

    /// @throws TimeoutException with the stack trace of the call, which may still be running
    public static <T> T run(String name, WorkDeadline deadline, Callable<T> call) throws Exception {
        var task = new FutureTask<>(call);
        Thread thread = Thread.ofPlatform().daemon().name(name).start(task);
        try {
            if (!deadline.of(thread)
                    .await(() -> name, (step, unit) -> thread.join(Duration.of(step, unit.toChronoUnit())))) {
                throw deadline.expired(name + " took more than");
            }
            return task.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case Exception cause -> throw cause;
                case null, default -> throw e;
            }
        } finally {
            task.cancel(true);
        }
    }
}
