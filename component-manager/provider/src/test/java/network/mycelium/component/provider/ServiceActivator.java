package network.mycelium.component.provider;

import java.lang.reflect.Proxy;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/// Registers the interface that the header `Test-Provides` names, as its own bundle sees it. A call returns the
/// bundle's name and version. It does not start if it finds the class that the header `Test-Refuses` names.
public final class ServiceActivator implements BundleActivator {
    @Override
    public void start(BundleContext context) throws ClassNotFoundException {
        Bundle bundle = context.getBundle();
        String refused = bundle.getHeaders().get("Test-Refuses");
        if (refused != null && bundle.getResource(refused.replace('.', '/') + ".class") != null) {
            throw new IllegalStateException("found " + refused);
        }
        String provided = bundle.getHeaders().get("Test-Provides");
        if (provided != null) {
            Class<?> type = bundle.loadClass(provided);
            String id = bundle.getSymbolicName() + " " + bundle.getVersion();
            Object service =
                    Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, a) -> id);
            context.registerService(provided, service, null);
        }
    }

    @Override
    public void stop(BundleContext context) {
        // The framework unregisters the service.
    }
}
