package network.mycelium.component.provider.framework;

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
import java.util.function.Supplier;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/// Runs Felix health checks by reflection: the core needs no health check library, and a component may bring any
/// version of it. A slow check continues in the background, and its previous result counts meanwhile. Thread-safe.
final class FelixHealthChecks {
    static final String SERVICE = "org.apache.felix.hc.api.HealthCheck";

    private static final Logger LOG = System.getLogger(FelixHealthChecks.class.getName());

    /// How long callers wait for a check after it began.
    private static final Duration WAIT = Duration.ofSeconds(2);

    /// @param previous the result of the run before
    private record Run(CompletableFuture<String> result, long begun, Optional<String> previous) {}

    private final BundleContext context;
    private final Supplier<Duration> timeout;
    /// The latest run of each check. Guarded by this.
    private final Map<ServiceReference<?>, Run> runs = new WeakHashMap<>();

    /// @param timeout after which a check without progress has failed
    FelixHealthChecks(BundleContext context, Supplier<Duration> timeout) {
        this.context = context;
        this.timeout = timeout;
    }

    /// @return what is wrong, or an empty string; nothing if the check has never responded yet
    Optional<String> problem(ServiceReference<?> reference) {
        Run run = run(reference);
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

    private synchronized Run run(ServiceReference<?> reference) {
        Run last = runs.get(reference);
        if (last != null && !last.result().isDone()) {
            return last;
        }
        var run = new Run(
                new CompletableFuture<>(),
                System.nanoTime(),
                Optional.ofNullable(last).map(done -> done.result().join()));
        runs.put(reference, run);
        Thread.ofPlatform()
                .daemon()
                .name("health check watch")
                .start(() -> run.result().complete(execute(reference)));
        return run;
    }

    private String execute(ServiceReference<?> reference) {
        try {
            return BoundedCall.run("health check", new WorkDeadline(timeout.get()), () -> ask(reference));
        } catch (TimeoutException e) {
            LOG.log(Level.WARNING, "a health check of " + reference.getBundle() + " makes no progress", e);
            return "has a health check that failed: " + e.getMessage();
        } catch (Exception e) {
            return "has a health check that failed: " + (e instanceof InvocationTargetException ? e.getCause() : e);
        }
    }

    private String ask(ServiceReference<?> reference) throws ReflectiveOperationException {
        Object check = context.getService(reference);
        if (check == null) {
            return "";
        }
        try {
            Object result = invoke(check, "execute");
            return Boolean.TRUE.equals(invoke(result, "isOk")) ? "" : "reports " + result;
        } finally {
            context.ungetService(reference);
        }
    }

    private static Object invoke(Object target, String method) throws ReflectiveOperationException {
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
