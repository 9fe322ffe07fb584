package network.mycelium.node.provider.ask;

import java.util.List;
import java.util.Map;
import network.mycelium.node.Fakes;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/// A registry in which one bundle, `test.bad`, brought a service.
public final class Registry {
    private Registry() {}

    /// @param service null if there is none
    public static BundleContext with(Object service) {
        var bundle = Fakes.of(Bundle.class, Map.of("getSymbolicName", a -> "test.bad"));
        var reference = Fakes.of(ServiceReference.class, Map.of("getBundle", a -> bundle));
        return Fakes.of(
                BundleContext.class,
                Map.of(
                        "getServiceReferences", a -> service == null ? List.of() : List.of(reference),
                        "getService", a -> service,
                        "ungetService", a -> true));
    }
}
