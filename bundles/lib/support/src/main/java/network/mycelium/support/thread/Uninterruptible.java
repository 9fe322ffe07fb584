package network.mycelium.support.thread;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Runs work that must not stop halfway.
public final class Uninterruptible {
    /// Work without a result.
    public interface Work {
        void run() throws Exception;
    }

    /// Undoes failed work.
    public interface Cleanup<E extends Exception> {
        void run() throws E;
    }

    private Uninterruptible() {}

    /// Runs a cleanup on the calling thread, and sets its interrupt status aside meanwhile. The interrupt that made
    /// the work fail would otherwise end the cleanup too.
    public static <E extends Exception> void cleanUp(Cleanup<E> cleanup) throws E {
        boolean interrupted = Thread.interrupted();
        try {
            cleanup.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// As [#call], without a result.
    public static void run(String threadName, Work work) {
        call(threadName, () -> {
            work.run();
            return null;
        });
    }

    /// Runs the work on a daemon thread that nothing interrupts, and waits for the result. A caller that is interrupted
    /// keeps waiting, and still has its interrupt status afterwards.
    ///
    /// @throws IllegalStateException around a checked exception of the work; an unchecked one is thrown as it is
    public static <T> T call(String threadName, Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name(threadName).start(task);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
