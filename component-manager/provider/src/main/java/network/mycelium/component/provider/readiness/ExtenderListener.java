package network.mycelium.component.provider.readiness;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;

/// A listener service for an extender's events, without a dependency on its API. Each extender gets a proxy of the
/// interface that it is wired to, so any version of the API can come and go. Thread-safe.
final class ExtenderListener implements ServiceFactory<Object> {
    private static final Logger LOG = System.getLogger(ExtenderListener.class.getName());

    interface Handler {
        void handle(Object event) throws ReflectiveOperationException;
    }

    private final String type;
    private final Handler handler;
    private final Set<Long> users = ConcurrentHashMap.newKeySet();

    /// @param type the name of an interface whose one method takes the event
    ExtenderListener(String type, Handler handler) {
        this.type = type;
        this.handler = handler;
    }

    /// Registers in the name of the system bundle: the framework shows a factory from another bundle than the
    /// registering one to all class spaces (OSGi Core, `ServiceReference.isAssignableTo`).
    ServiceRegistration<?> register(BundleContext context) {
        return context.getBundle(Constants.SYSTEM_BUNDLE_ID).getBundleContext().registerService(type, this, null);
    }

    /// Whether an extender runs.
    boolean isUsed() {
        return !users.isEmpty();
    }

    /// Calls a public method without parameters.
    static Object get(Object event, String method) throws ReflectiveOperationException {
        return event.getClass().getMethod(method).invoke(event);
    }

    @Override
    public Object getService(Bundle extender, ServiceRegistration<Object> registration) {
        Class<?> listener;
        try {
            listener = extender.loadClass(type);
        } catch (ClassNotFoundException e) {
            LOG.log(Level.DEBUG, "{0} gets no listener, because it cannot load {1}", extender, type);
            return null;
        }
        users.add(extender.getBundleId());
        return Proxy.newProxyInstance(
                listener.getClassLoader(),
                new Class<?>[] {listener},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "toString" -> "the component manager's " + type;
                    default -> {
                        receive(arguments[0]);
                        yield null;
                    }
                });
    }

    /// An extender drops a listener that throws.
    private void receive(Object event) {
        try {
            handler.handle(event);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.WARNING, "an event for " + type + " cannot be read", e);
        }
    }

    @Override
    public void ungetService(Bundle extender, ServiceRegistration<Object> registration, Object service) {
        users.remove(extender.getBundleId());
    }
}
