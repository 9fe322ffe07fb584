package network.mycelium.component.provider.framework;

import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleListener;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceListener;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Capability;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.osgi.service.component.runtime.dto.ReferenceDTO;

/// Whether bundles are up: active, every service that they declare (`osgi.service` capabilities) registered, and
/// every Felix health check that they register satisfied. A declared service of Declarative Services whose components
/// are not to be active now, for want of a configuration or because they are disabled or factories (OSGi Compendium
/// 112.5.1), is not waited for.
public final class Readiness {
    private static final String HEALTH_CHECK = "org.apache.felix.hc.api.HealthCheck";
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(2);
    /// Health checks announce no change, so they are asked again this often.
    private static final Duration HEALTH_INTERVAL = Duration.ofMillis(100);

    /// Services that a problem names; more are counted.
    private static final int MAX_NAMED = 3;

    /// A component with this property, set to `optional`, lacks nothing while it has no configuration: each stands for
    /// something to do, and there may be nothing.
    private static final String CONFIGURATION = "mycelium.configuration";

    /// A component with this property, set to `optional`, is not waited for while the node belongs to no network: the
    /// rest of its bundle works without.
    private static final String NETWORK = "mycelium.network";

    private final BundleContext context;

    private final InstalledBundles installed;
    private final LongSupplier nanos;

    public Readiness(BundleContext context, InstalledBundles installed) {
        this(context, installed, System::nanoTime);
    }

    /// @param nanos a clock, as [System#nanoTime]
    public Readiness(BundleContext context, InstalledBundles installed, LongSupplier nanos) {
        this.context = context;
        this.installed = installed;
        this.nanos = nanos;
    }

    /// Waits until the bundles are up. Time in which the whole machine stands still does not count.
    ///
    /// @return what is still missing after the time, or empty
    public String await(Collection<Bundle> bundles, Duration timeout) throws InterruptedException {
        long deadline = nanos.getAsLong() + timeout.toNanos();
        String problem = problem(bundles);
        if (problem.isEmpty()) {
            return problem;
        }
        var changed = new Semaphore(0);
        ServiceListener services = event -> changed.release();
        BundleListener states = event -> changed.release();
        context.addServiceListener(services);
        context.addBundleListener(states);
        try {
            for (problem = problem(bundles); !problem.isEmpty(); problem = problem(bundles)) {
                long now = nanos.getAsLong();
                long left = deadline - now;
                if (left <= 0) {
                    return problem;
                }
                if (nodeStops()) {
                    // What it waits for is going, too; and the node has little time for that.
                    return problem + "; the node stops";
                }
                long step = Math.min(left, HEALTH_INTERVAL.toNanos());
                if (changed.tryAcquire(step, TimeUnit.NANOSECONDS)) {
                    changed.drainPermits();
                }
                deadline += Math.max(0, nanos.getAsLong() - now - 2 * step);
            }
            return "";
        } finally {
            context.removeServiceListener(services);
            context.removeBundleListener(states);
        }
    }

    public boolean nodeStops() {
        return context.getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STOPPING;
    }

    /// What keeps the bundles from being up, or empty.
    public String problem(Collection<Bundle> bundles) {
        List<String> problems = new ArrayList<>();
        for (Bundle bundle : bundles) {
            String problem = problem(bundle);
            if (!problem.isEmpty()) {
                problems.add(bundle.getSymbolicName() + " " + bundle.getVersion() + " " + problem);
            }
        }
        return String.join("; ", problems);
    }

    private String problem(Bundle bundle) {
        if (InstalledBundles.isFragment(bundle)) {
            return bundle.getState() == Bundle.RESOLVED ? "" : "is not attached to its host";
        }
        boolean lazy = bundle.getState() == Bundle.STARTING
                && bundle.getHeaders("").get(Constants.BUNDLE_ACTIVATIONPOLICY) != null;
        if (bundle.getState() != Bundle.ACTIVE && !lazy) {
            String why = installed.startFailure(bundle);
            return why.isEmpty() ? "is not active" : "did not start: " + why;
        }
        ServiceReference<?>[] registered = bundle.getRegisteredServices();
        List<ServiceReference<?>> references = registered == null ? List.of() : List.of(registered);
        Set<String> missing = declared(bundle);
        for (ServiceReference<?> reference : references) {
            missing.removeAll(Arrays.asList((String[]) reference.getProperty(Constants.OBJECTCLASS)));
        }
        if (!missing.isEmpty()) {
            missing.removeAll(dormant(bundle));
        }
        if (!missing.isEmpty()) {
            return "has not registered its service " + named(missing) + awaited(bundle);
        }
        for (ServiceReference<?> reference : references) {
            if (Arrays.asList((String[]) reference.getProperty(Constants.OBJECTCLASS))
                    .contains(HEALTH_CHECK)) {
                String problem = unhealthy(reference);
                if (!problem.isEmpty()) {
                    return problem;
                }
            }
        }
        return "";
    }

    private static String named(Set<String> services) {
        List<String> sorted = services.stream().sorted().toList();
        return sorted.size() <= MAX_NAMED
                ? String.join(", ", sorted)
                : "%s and %d more"
                        .formatted(String.join(", ", sorted.subList(0, MAX_NAMED)), sorted.size() - MAX_NAMED);
    }

    /// The services of others for which its components wait, in words: that is why it has not registered its own.
    private String awaited(Bundle bundle) {
        Set<String> awaited = byComponents(Set.of(), runtime -> {
            Set<String> found = new TreeSet<>();
            for (ComponentDescriptionDTO component : runtime.getComponentDescriptionDTOs(bundle)) {
                found.addAll(lacked(runtime, component));
            }
            found.removeAll(declared(bundle));
            return found;
        });
        if (awaited.isEmpty()) {
            return "";
        }
        String network = takesNetwork(awaited)
                ? " (there while this node belongs to a network: `network init`, `network join`)"
                : "";
        return ", for it waits for " + named(awaited) + network;
    }

    /// The services without which a component is not satisfied.
    private static List<String> lacked(ServiceComponentRuntime runtime, ComponentDescriptionDTO component) {
        Set<String> unsatisfied = new HashSet<>();
        runtime.getComponentConfigurationDTOs(component).stream()
                .filter(c -> c.unsatisfiedReferences != null)
                .flatMap(c -> Arrays.stream(c.unsatisfiedReferences))
                .forEach(reference -> unsatisfied.add(reference.name));
        return Arrays.stream(component.references == null ? new ReferenceDTO[0] : component.references)
                .filter(reference -> unsatisfied.contains(reference.name))
                .map(reference -> reference.interfaceName)
                .toList();
    }

    private static boolean takesNetwork(Collection<String> services) {
        return services.stream().anyMatch(name -> name.startsWith("network.mycelium.identity."));
    }

    private static Set<String> declared(Bundle bundle) {
        Set<String> declared = new HashSet<>();
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        if (revision == null) {
            return declared;
        }
        for (Capability capability : revision.getCapabilities("osgi.service")) {
            switch (capability.getAttributes().get(Constants.OBJECTCLASS)) {
                case Collection<?> names -> names.forEach(name -> declared.add(String.valueOf(name)));
                case String name -> declared.add(name);
                case null, default -> {}
            }
        }
        return declared;
    }

    /// The services whose components all wait for somebody to configure, enable or make them, or may wait for a
    /// network.
    private Set<String> dormant(Bundle bundle) {
        return byComponents(Set.of(), runtime -> {
            Set<String> dormant = new HashSet<>();
            Set<String> awake = new HashSet<>();
            for (ComponentDescriptionDTO component : runtime.getComponentDescriptionDTOs(bundle)) {
                (isDormant(runtime, component) ? dormant : awake).addAll(List.of(component.serviceInterfaces));
            }
            dormant.removeAll(awake);
            return dormant;
        });
    }

    /// The configurations without which components of bundles do nothing, in words; empty if they lack none. Who
    /// requires a configuration is up without it, and waits.
    public String waiting(Collection<Bundle> bundles) {
        Set<String> pids = byComponents(Set.of(), runtime -> {
            Set<String> found = new TreeSet<>();
            for (Bundle bundle : bundles) {
                if (bundle.getState() == Bundle.ACTIVE && hasComponents(bundle)) {
                    runtime.getComponentDescriptionDTOs(bundle).stream()
                            .filter(component -> waitsForConfiguration(runtime, component)
                                    && !"optional".equals(component.properties.get(CONFIGURATION)))
                            .forEach(component -> found.addAll(List.of(component.configurationPid)));
                }
            }
            return found;
        });
        return pids.isEmpty() ? "" : "waits for configuration " + String.join(", ", pids);
    }

    /// Asks Declarative Services.
    ///
    /// @param otherwise the answer where they are not there
    private <T> T byComponents(T otherwise, Function<ServiceComponentRuntime, T> question) {
        ServiceReference<ServiceComponentRuntime> reference =
                context.getServiceReference(ServiceComponentRuntime.class);
        ServiceComponentRuntime runtime = reference == null ? null : context.getService(reference);
        if (runtime == null) {
            return otherwise;
        }
        try {
            return question.apply(runtime);
        } finally {
            context.ungetService(reference);
        }
    }

    private static boolean hasComponents(Bundle bundle) {
        return bundle.getHeaders("").get("Service-Component") != null;
    }

    private static boolean waitsForConfiguration(ServiceComponentRuntime runtime, ComponentDescriptionDTO component) {
        return "require".equals(component.configurationPolicy)
                && component.factory == null
                && runtime.isComponentEnabled(component)
                && runtime.getComponentConfigurationDTOs(component).stream()
                        .allMatch(c -> c.state == ComponentConfigurationDTO.UNSATISFIED_CONFIGURATION);
    }

    private static boolean isDormant(ServiceComponentRuntime runtime, ComponentDescriptionDTO component) {
        return component.factory != null
                || !runtime.isComponentEnabled(component)
                || waitsForConfiguration(runtime, component)
                || ("optional".equals(component.properties.get(NETWORK)) && takesNetwork(lacked(runtime, component)));
    }

    /// Asked by reflection: the core needs no health check library, and a component may bring any version of it.
    private String unhealthy(ServiceReference<?> reference) {
        Object check = context.getService(reference);
        if (check == null) {
            return "";
        }
        try {
            return BoundedCall.run("health check", HEALTH_TIMEOUT, () -> {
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
