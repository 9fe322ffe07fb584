package network.mycelium.component.provider.readiness;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.component.provider.framework.BundleTraits;
import network.mycelium.component.provider.framework.InstalledBundles;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;

/// The state of web application bundles (OSGi Compendium 128). Every web extender registers the `ServletContext` of a
/// deployed application. Pax Web also tells why one is not deployed. Thread-safe.
final class WebApplications {
    private final BundleContext context;
    private final ExtenderListener listener = new ExtenderListener(
            "org.ops4j.pax.web.service.spi.model.events.WebApplicationEventListener", this::receive);

    /// By bundle ID; empty once the application is deployed.
    private final Map<Long, Optional<ExtenderFinding>> states = new ConcurrentHashMap<>();

    WebApplications(BundleContext context) {
        this.context = context;
    }

    ExtenderListener listener() {
        return listener;
    }

    private void receive(Object event) throws ReflectiveOperationException {
        var bundle = (Bundle) ExtenderListener.get(event, "getBundle");
        String name = "its web application " + ExtenderListener.get(event, "getContextPath");
        long id = bundle.getBundleId();
        switch (String.valueOf(ExtenderListener.get(event, "getType"))) {
            case "DEPLOYING" -> states.put(id, Optional.of(ExtenderFinding.underWay(name + " is being deployed")));
            case "DEPLOYED" -> states.put(id, Optional.empty());
            case "WAITING" -> states.put(id, Optional.of(ExtenderFinding.waiting(name + " waits for a web container")));
            case "FAILED" ->
                states.put(
                        id,
                        Optional.of(
                                ExtenderListener.get(event, "getException") instanceof Throwable cause
                                        ? ExtenderFinding.failed(name + " failed", cause)
                                        : ExtenderFinding.waiting(
                                                name + " waits for its context path, which another bundle uses")));
            default -> states.remove(id);
        }
        if (!InstalledBundles.isStarted(bundle)) {
            forget(bundle);
        }
    }

    void forget(Bundle bundle) {
        states.remove(bundle.getBundleId());
    }

    /// @param bundle is active
    Optional<ExtenderFinding> finding(Bundle bundle) {
        var traits = new BundleTraits(bundle);
        String path = traits.header("Web-ContextPath");
        if (path == null) {
            return Optional.empty();
        }
        Optional<ExtenderFinding> state = states.get(bundle.getBundleId());
        if (state != null && listener.isUsed()) {
            return state;
        }
        if (hasServletContext(bundle)) {
            return Optional.empty();
        }
        String problem = "its web application %s is not deployed".formatted(path);
        return Optional.of(
                listener.isUsed()
                        ? ExtenderFinding.starting(problem + " yet")
                        : ExtenderFinding.waiting(
                                        problem + "; it requires a web extender, such as the feature pax-web-war")
                                .optionalIf(traits.isUsedAsLibrary()));
    }

    private boolean hasServletContext(Bundle bundle) {
        String filter = "(&(osgi.web.symbolicname=%s)(|(!(osgi.web.version=*))(osgi.web.version=%s)))"
                .formatted(bundle.getSymbolicName(), bundle.getVersion());
        try {
            return context.getAllServiceReferences(null, filter) != null;
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("The framework accepted the invalid name " + bundle.getSymbolicName(), e);
        }
    }
}
