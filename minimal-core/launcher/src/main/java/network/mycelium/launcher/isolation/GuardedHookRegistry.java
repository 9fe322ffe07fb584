package network.mycelium.launcher.isolation;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.felix.framework.HookRegistry;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.hooks.service.FindHook;

/// Felix's table of hooks, with a [HookGuard] in the place of each hook of a loaded bundle. The framework finds hooks
/// here and not in the service registry, so no standard hook could hide them. Thread-safe.
final class GuardedHookRegistry extends HookRegistry {
    /// What orders hooks and plugins, and selects a plugin's PIDs.
    private static final List<String> COPIED =
            List.of(Constants.SERVICE_RANKING, "service.cmRanking", "cm.target", "config.plugin.id");

    private static final String URL_HANDLER = "org.osgi.service.url.URLStreamHandlerService";
    /// OSGi gives built-in handlers priority; Felix does not.
    private static final Set<String> BUILT_IN = Set.of("file", "ftp", "http", "https", "jar", "jmod", "jrt", "mailto");

    private final BundleContext system;
    private final OwnBundles own;
    /// By the guarded service, then by type.
    private final Map<ServiceReference<?>, Map<String, ServiceRegistration<?>>> guards = new ConcurrentHashMap<>();

    /// Guarded by this.
    private boolean hidesServices;

    GuardedHookRegistry(BundleContext system, OwnBundles own) {
        this.system = system;
        this.own = own;
    }

    /// Registers [ServiceVisibility], once.
    synchronized void hideServices() {
        if (!hidesServices) {
            hidesServices = true;
            String[] types = {FindHook.class.getName(), EventListenerHook.class.getName()};
            system.registerService(types, new ServiceVisibility(own, this), null);
        }
    }

    boolean isGuarded(ServiceReference<?> service, String type) {
        return guards.getOrDefault(service, Map.of()).containsKey(type);
    }

    @Override
    public void addHooks(String[] types, Object object, ServiceReference<?> service) {
        if (own.isCore(service.getBundle())) {
            super.addHooks(types, object, service);
            return;
        }
        var guard = new HookGuard(system, own, service);
        Map<String, ServiceRegistration<?>> registered = new HashMap<>();
        List<String> unguarded = new ArrayList<>();
        for (String type : Stream.of(types).distinct().toList()) {
            Object standIn = guard.forType(type).orElse(null);
            if (standIn != null || ServiceVisibility.couldDisplace(type)) {
                hideServices();
            }
            if (standIn != null) {
                registered.put(type, system.registerService(type, standIn, properties(service)));
            } else if (!type.equals(URL_HANDLER) || !replacesBuiltIn(service)) {
                unguarded.add(type);
            }
        }
        if (!registered.isEmpty()) {
            guards.put(service, registered);
        }
        super.addHooks(unguarded.toArray(String[]::new), object, service);
    }

    @Override
    public void updateHooks(ServiceReference<?> service) {
        super.updateHooks(service);
        guards.getOrDefault(service, Map.of()).values().forEach(guard -> guard.setProperties(properties(service)));
        if (replacesBuiltIn(service)) {
            super.removeHooks(service);
        }
    }

    @Override
    public void removeHooks(ServiceReference<?> service) {
        super.removeHooks(service);
        Map<String, ServiceRegistration<?>> registered = guards.remove(service);
        if (registered != null) {
            registered.values().forEach(ServiceRegistration::unregister);
        }
    }

    private static boolean replacesBuiltIn(ServiceReference<?> service) {
        Object value = service.getProperty("url.handler.protocol");
        List<String> protocols = value instanceof String[] several ? List.of(several) : List.of(String.valueOf(value));
        if (protocols.stream().noneMatch(BUILT_IN::contains)) {
            return false;
        }
        Isolation.LOG.log(
                Level.WARNING,
                "the URL handler of {0} for {1} is ignored: a bundle cannot replace a protocol of Java",
                service.getBundle(),
                protocols);
        return true;
    }

    private static Dictionary<String, Object> properties(ServiceReference<?> service) {
        Dictionary<String, Object> properties = new Hashtable<>();
        for (String key : COPIED) {
            Object value = service.getProperty(key);
            if (value != null) {
                properties.put(key, value);
            }
        }
        return properties;
    }
}
