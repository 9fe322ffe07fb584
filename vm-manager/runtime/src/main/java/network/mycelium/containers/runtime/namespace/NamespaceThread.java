package network.mycelium.containers.runtime.namespace;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;

/// Runs a step in another namespace, on a thread that does nothing else.
public final class NamespaceThread {
    /// It must not start or wake a thread: the JVM could create one for that, which would stay in the namespace.
    public interface Step<T> {
        T take() throws IOException;
    }

    private NamespaceThread() {}

    /// @param namespace the file of a network or mount namespace
    public static <T> T run(Path namespace, Step<T> step) throws IOException {
        var result = new AtomicReference<T>();
        var failure = new AtomicReference<Throwable>();
        try (Linux.Descriptor target = Linux.open(namespace)) {
            Thread thread = Thread.ofPlatform()
                    .daemon()
                    .name("container-namespace")
                    .start(() -> {
                        try {
                            Linux.enter(target);
                            result.set(step.take());
                        } catch (IOException | RuntimeException | Error e) {
                            failure.set(e);
                        }
                    });
            join(thread);
        }
        if (failure.get() != null) {
            throw new IOException(failure.get().getMessage(), failure.get());
        }
        return result.get();
    }

    /// The step is short, and its result would leak if an interrupt ended the wait. `Uninterruptible` would wake
    /// the caller from inside the namespace, which a [Step] may not do.
    private static void join(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
