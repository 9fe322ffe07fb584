package network.mycelium.launcher.isolation;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Dictionary;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.felix.framework.util.ShrinkableCollection;
import org.apache.felix.framework.util.ShrinkableMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.hooks.bundle.EventHook;
import org.osgi.framework.hooks.bundle.FindHook;
import org.osgi.framework.hooks.resolver.ResolverHook;
import org.osgi.framework.hooks.resolver.ResolverHookFactory;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.hooks.service.ListenerHook.ListenerInfo;
import org.osgi.framework.hooks.weaving.WeavingHook;
import org.osgi.framework.hooks.weaving.WovenClass;
import org.osgi.framework.hooks.weaving.WovenClassListener;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;

/// Stands in for the hooks of one service of a loaded bundle, and calls them only for the bundles that they
/// [reach][OwnBundles#reaches]. Thread-safe.
final class HookGuard {
    static final String PLUGIN = "org.osgi.service.cm.ConfigurationPlugin";
    private static final String HOOKS = "org.osgi.framework.hooks.";

    private final BundleContext system;
    private final OwnBundles own;
    private final ServiceReference<?> service;
    private final Bundle owner;

    HookGuard(BundleContext system, OwnBundles own, ServiceReference<?> service) {
        this.system = system;
        this.own = own;
        this.service = service;
        this.owner = service.getBundle();
    }

    /// Empty for a type that cannot affect other bundles: a `ListenerHook` only observes, and the framework calls no
    /// `CollisionHook` because it allows duplicate versions.
    @SuppressWarnings("deprecation") // Bundles still register the service EventHook.
    Optional<Object> forType(String type) {
        return Optional.ofNullable(
                switch (type) {
                    case HOOKS + "weaving.WeavingHook" ->
                        (WeavingHook) woven -> call(weaves(woven), WeavingHook.class, hook -> hook.weave(woven));
                    case HOOKS + "weaving.WovenClassListener" ->
                        (WovenClassListener)
                                woven -> call(weaves(woven), WovenClassListener.class, hook -> hook.modified(woven));
                    case HOOKS + "resolver.ResolverHookFactory" -> (ResolverHookFactory) this::begin;
                    case HOOKS + "bundle.FindHook" ->
                        (FindHook) (caller, found) ->
                                call(reaches(caller), FindHook.class, hook -> hook.find(caller, found));
                    case HOOKS + "bundle.EventHook" ->
                        (EventHook) (event, all) -> call(
                                true,
                                EventHook.class,
                                hook -> narrow(all, this::reaches, open -> hook.event(event, open)));
                    case HOOKS + "service.FindHook" ->
                        (org.osgi.framework.hooks.service.FindHook) (caller, name, filter, all, found) -> call(
                                reaches(caller),
                                org.osgi.framework.hooks.service.FindHook.class,
                                hook -> hook.find(caller, name, filter, all, found));
                    case HOOKS + "service.EventHook" ->
                        (org.osgi.framework.hooks.service.EventHook) (event, all) -> call(
                                true,
                                org.osgi.framework.hooks.service.EventHook.class,
                                hook -> narrow(all, this::reaches, open -> hook.event(event, open)));
                    case HOOKS + "service.EventListenerHook" -> (EventListenerHook) this::event;
                    case PLUGIN -> OwnBundles.isNative(owner) || OwnBundles.isFeature(owner) ? null : plugin();
                    default -> null;
                });
    }

    /// The framework releases the service when it is unregistered.
    private <T> void call(boolean allowed, Class<T> type, Consumer<T> call) {
        Object hook = allowed ? system.getService(service) : null;
        if (type.isInstance(hook)) {
            call.accept(type.cast(hook));
        }
    }

    /// SPI Fly and JPA containers know their bundles by a header, which need not come with a requirement.
    private boolean weaves(WovenClass woven) {
        Bundle target = woven.getBundleWiring().getBundle();
        if (own.isCore(target)) {
            return false;
        }
        if (own.reaches(owner, target)) {
            return true;
        }
        Dictionary<String, String> headers = target.getHeaders("");
        return headers.get("SPI-Consumer") != null || headers.get("Meta-Persistence") != null;
    }

    private boolean reaches(BundleRevision target) {
        return own.reaches(owner, target.getBundle());
    }

    private boolean reaches(BundleContext target) {
        return Isolation.bundle(target).filter(b -> own.reaches(owner, b)).isPresent();
    }

    /// Shows a hook a part of a collection, and removes from the whole what it removes.
    private static <T> void narrow(Collection<T> all, Predicate<T> isOpen, Consumer<Collection<T>> hook) {
        Set<T> open = all.stream().filter(isOpen).collect(Collectors.toCollection(LinkedHashSet::new));
        Set<T> kept = new LinkedHashSet<>(open);
        try {
            hook.accept(new ShrinkableCollection<>(kept));
        } finally {
            all.removeIf(item -> open.contains(item) && !kept.contains(item));
        }
    }

    private void event(ServiceEvent event, Map<BundleContext, Collection<ListenerInfo>> listeners) {
        call(
                true,
                EventListenerHook.class,
                hook -> narrow(listeners.keySet(), this::reaches, open -> {
                    var shown = open.stream().collect(Collectors.toMap(context -> context, listeners::get));
                    hook.event(event, new ShrinkableMap<>(shown));
                    open.retainAll(shown.keySet());
                }));
    }

    private ResolverHook begin(Collection<BundleRevision> triggers) {
        boolean concerned = triggers.isEmpty() || triggers.stream().anyMatch(this::reaches);
        ResolverHook hook = concerned && system.getService(service) instanceof ResolverHookFactory factory
                ? factory.begin(triggers)
                : null;
        return hook == null ? null : new Resolution(hook);
    }

    private final class Resolution implements ResolverHook {
        private final ResolverHook hook;

        Resolution(ResolverHook hook) {
            this.hook = hook;
        }

        @Override
        public void filterResolvable(Collection<BundleRevision> candidates) {
            narrow(candidates, HookGuard.this::reaches, hook::filterResolvable);
        }

        @Override
        public void filterSingletonCollisions(BundleCapability singleton, Collection<BundleCapability> collisions) {
            if (reaches(singleton.getRevision())) {
                hook.filterSingletonCollisions(singleton, collisions);
            }
        }

        @Override
        public void filterMatches(BundleRequirement requirement, Collection<BundleCapability> candidates) {
            if (reaches(requirement.getRevision())) {
                hook.filterMatches(requirement, candidates);
            }
        }

        @Override
        public void end() {
            hook.end();
        }
    }

    /// A proxy, because the launcher does not have Configuration Admin's API.
    private Object plugin() {
        Class<?> type;
        try {
            type = owner.loadClass(PLUGIN);
        } catch (ClassNotFoundException e) {
            // An extender registers it for a bundle without that import, so it cannot be wrapped.
            Isolation.LOG.log(System.Logger.Level.WARNING, "the ConfigurationPlugin of {0} sees all PIDs", owner);
            return null;
        }
        InvocationHandler handler = (_, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(this, arguments);
            }
            Object plugin = isOwn((Dictionary<?, ?>) arguments[1]) ? null : system.getService(service);
            try {
                return plugin == null ? null : method.invoke(plugin, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }

    private boolean isOwn(Dictionary<?, ?> configuration) {
        Object factory = configuration.get("service.factoryPid");
        return own.ownsPid(String.valueOf(factory == null ? configuration.get(Constants.SERVICE_PID) : factory));
    }
}
