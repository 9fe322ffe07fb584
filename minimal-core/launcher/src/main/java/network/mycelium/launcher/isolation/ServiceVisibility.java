package network.mycelium.launcher.isolation;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.hooks.service.FindHook;
import org.osgi.framework.hooks.service.ListenerHook.ListenerInfo;

/// Hides the services of loaded bundles that would displace the core's, whatever their ranking. A service is hidden
/// only from those who ask for its type, so listings show it. Thread-safe.
final class ServiceVisibility implements FindHook, EventListenerHook {
    private static final String ADMIN = "org.osgi.service.cm.ConfigurationAdmin";
    private static final String STORE = "org.apache.felix.cm.PersistenceManager";
    /// With the core's H2 beside its own, Pax JDBC would open each of an application's databases twice.
    private static final String DRIVER = "org.osgi.service.jdbc.DataSourceFactory";

    /// The node's own bundles get these from the core.
    private static final Set<String> OF_THE_CORE = Set.of(
            ADMIN,
            "org.osgi.service.component.runtime.ServiceComponentRuntime",
            "org.apache.felix.service.command.CommandProcessor",
            "org.apache.felix.service.threadio.ThreadIO");

    /// Felix's bundles in the core would take these if they saw them, but are not wired to their packages.
    private static final Set<String> NOT_FOR_THE_CORE = Set.of(
            STORE,
            "org.osgi.service.log.LogService",
            "org.osgi.service.log.LoggerFactory",
            "org.osgi.service.event.EventAdmin",
            "org.osgi.service.coordinator.Coordinator");

    /// A second Configuration Admin would tell these that they have no configuration.
    private static final Set<String> CONFIGURED = Set.of(
            "org.osgi.service.cm.ManagedService",
            "org.osgi.service.cm.ManagedServiceFactory",
            "org.osgi.service.cm.ConfigurationListener",
            "org.osgi.service.cm.SynchronousConfigurationListener");

    private final OwnBundles own;
    private final GuardedHookRegistry hooks;

    ServiceVisibility(OwnBundles own, GuardedHookRegistry hooks) {
        this.own = own;
        this.hooks = hooks;
    }

    static boolean couldDisplace(String type) {
        return OF_THE_CORE.contains(type) || NOT_FOR_THE_CORE.contains(type);
    }

    @Override
    public void find(
            BundleContext caller, String name, String filter, boolean all, Collection<ServiceReference<?>> found) {
        String query = name + " " + filter;
        found.removeIf(service ->
                types(service).stream().anyMatch(type -> query.contains(type) && isHidden(service, type, caller)));
    }

    @Override
    public void event(ServiceEvent event, Map<BundleContext, Collection<ListenerInfo>> listeners) {
        ServiceReference<?> service = event.getServiceReference();
        for (String type : types(service)) {
            if (type.startsWith("org.")) {
                listeners.forEach((caller, theirs) -> {
                    if (isHidden(service, type, caller)) {
                        theirs.removeIf(
                                listener -> String.valueOf(listener.getFilter()).contains(type));
                    }
                });
            }
        }
    }

    private boolean isHidden(ServiceReference<?> service, String type, BundleContext caller) {
        Bundle provider = service.getBundle();
        Bundle consumer = Isolation.bundle(caller).orElse(null);
        if (provider == null || consumer == null || provider.equals(consumer)) {
            return false;
        }
        if (CONFIGURED.contains(type)) {
            return !own.isCore(consumer) && own.contains(provider) && isAdmin(consumer);
        }
        if (own.isCore(provider)) {
            return (type.equals(STORE) && !own.isCore(consumer))
                    || (type.equals(DRIVER) && !own.contains(consumer) && hasLoadedVersion(provider));
        }
        return OF_THE_CORE.contains(type)
                ? own.contains(consumer)
                : own.isCore(consumer) && (NOT_FOR_THE_CORE.contains(type) || hooks.isGuarded(service, type));
    }

    private boolean hasLoadedVersion(Bundle core) {
        BundleContext context = core.getBundleContext();
        return context != null
                && Stream.of(context.getBundles())
                        .anyMatch(other ->
                                !own.isCore(other) && core.getSymbolicName().equals(other.getSymbolicName()));
    }

    private static boolean isAdmin(Bundle bundle) {
        ServiceReference<?>[] services = bundle.getRegisteredServices();
        return services != null
                && Stream.of(services).anyMatch(service -> types(service).contains(ADMIN));
    }

    private static List<String> types(ServiceReference<?> service) {
        return List.of((String[]) service.getProperty(Constants.OBJECTCLASS));
    }
}
