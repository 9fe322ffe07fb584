package network.mycelium.component.provider.framework;

import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/// Runs Felix health checks by reflection: the core needs no health check library, and a component may bring any
/// version of it.
final class FelixHealthChecks {
    static final String SERVICE = "org.apache.felix.hc.api.HealthCheck";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private FelixHealthChecks() {}

    /// @return what is wrong, or empty
    static String problem(BundleContext context, ServiceReference<?> reference) {
        Object check = context.getService(reference);
        if (check == null) {
            return "";
        }
        try {
            return BoundedCall.run("health check", new WorkDeadline(TIMEOUT), () -> {
                Object result = invoke(check, "execute");
                return Boolean.TRUE.equals(invoke(result, "isOk")) ? "" : "reports " + result;
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "was not asked for its health";
        } catch (Exception e) {
            Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
            return "has a health check that failed: " + cause;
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
