package network.mycelium.component.provider.readiness;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mycelium.component.provider.framework.BoundedCall;
import network.mycelium.component.provider.framework.WorkDeadline;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/// Asks foreign services, which may be slow or hang. A slow call continues in the background, and its previous result
/// counts meanwhile. Thread-safe.
final class ServicePoll<T> {
    private static final Logger LOG = System.getLogger(ServicePoll.class.getName());

    /// How long callers wait for a call after it began.
    private static final Duration WAIT = Duration.ofSeconds(2);

    interface Request<T> {
        /// @param service null if it has gone
        T ask(Object service) throws ReflectiveOperationException;
    }

    /// @param previous the result of the run before
    private record Run<T>(CompletableFuture<T> result, long begun, Optional<T> previous) {}

    private final BundleContext context;
    private final String name;
    private final Supplier<Duration> timeout;
    private final Request<T> request;
    private final Function<String, T> failed;

    /// The latest run for each service. Guarded by this.
    private final Map<ServiceReference<?>, Run<T>> runs = new WeakHashMap<>();

    /// @param name of the call, for its thread and the log
    /// @param timeout after which a call without progress has failed
    /// @param failed the result of a call that failed, from the reason
    ServicePoll(
            BundleContext context,
            String name,
            Supplier<Duration> timeout,
            Request<T> request,
            Function<String, T> failed) {
        this.context = context;
        this.name = name;
        this.timeout = timeout;
        this.request = request;
        this.failed = failed;
    }

    /// @param age a result of a call that began within this time is used again
    /// @return nothing if the service has never responded yet
    Optional<T> result(ServiceReference<?> reference, Duration age) {
        Run<T> run = run(reference, age);
        try {
            return Optional.of(
                    run.result().get(WAIT.toNanos() - (System.nanoTime() - run.begun()), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return run.previous();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return run.previous();
        } catch (ExecutionException e) {
            throw new IllegalStateException("A run never completes exceptionally", e);
        }
    }

    private synchronized Run<T> run(ServiceReference<?> reference, Duration age) {
        Run<T> last = runs.get(reference);
        if (last != null && (!last.result().isDone() || System.nanoTime() - last.begun() < age.toNanos())) {
            return last;
        }
        var run = new Run<T>(
                new CompletableFuture<>(),
                System.nanoTime(),
                Optional.ofNullable(last).map(done -> done.result().join()));
        runs.put(reference, run);
        Thread.ofPlatform()
                .daemon()
                .name(name + " watch")
                .start(() -> run.result().complete(execute(reference)));
        return run;
    }

    private T execute(ServiceReference<?> reference) {
        try {
            return BoundedCall.run(name, new WorkDeadline(timeout.get()), () -> ask(reference));
        } catch (TimeoutException e) {
            LOG.log(Level.WARNING, "a %s of %s makes no progress".formatted(name, reference.getBundle()), e);
            return failed.apply(e.getMessage());
        } catch (Exception e) {
            return failed.apply(String.valueOf(e instanceof InvocationTargetException ? e.getCause() : e));
        }
    }

    private T ask(ServiceReference<?> reference) throws ReflectiveOperationException {
        try {
            return request.ask(context.getService(reference));
        } finally {
            context.ungetService(reference);
        }
    }

    /// Calls a method without parameters, also of a class that is not public.
    static Object invoke(Object target, String method) throws ReflectiveOperationException {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            for (var candidate : type.getDeclaredMethods()) {
                if (candidate.getName().equals(method) && candidate.getParameterCount() == 0) {
                    candidate.setAccessible(true);
                    return candidate.invoke(target);
                }
            }
        }
        throw new NoSuchMethodException(target.getClass() + "." + method);
    }
}
