package network.mycelium.component.provider.readiness;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mycelium.component.provider.framework.BoundedCall;
import network.mycelium.component.provider.framework.BundleTraits;
import network.mycelium.component.provider.framework.DsComponent;
import network.mycelium.component.provider.framework.WorkDeadline;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.ComponentConstants;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;

/// Access to the Service Component Runtime (SCR). Without one there are no DS components.
final class DsRuntime {
    private static final Logger LOG = System.getLogger(DsRuntime.class.getName());

    private final BundleContext context;

    DsRuntime(BundleContext context) {
        this.context = context;
    }

    List<DsComponent> components(Collection<Bundle> bundles) {
        List<Bundle> declaring = bundles.stream()
                .filter(bundle -> bundle.getHeaders("").get(ComponentConstants.SERVICE_COMPONENT) != null)
                .toList();
        if (declaring.isEmpty()) {
            return List.of();
        }
        return withRuntime(List.of(), runtime -> {
            List<DsComponent> all = new ArrayList<>();
            for (Bundle bundle : declaring) {
                for (ComponentDescriptionDTO description : runtime.getComponentDescriptionDTOs(bundle)) {
                    all.addAll(DsComponent.of(
                            bundle,
                            description,
                            runtime.getComponentConfigurationDTOs(description),
                            runtime.isComponentEnabled(description)));
                }
            }
            return all;
        });
    }

    /// Gets the services of delayed components once and releases them, so that a failing activation shows now and not
    /// at the first use.
    ///
    /// @return those that gave no service
    /// @throws TimeoutException with the component that took too long
    List<DsComponent> probe(List<DsComponent> delayed, Supplier<WorkDeadline> deadlines)
            throws InterruptedException, TimeoutException {
        List<DsComponent> failed = new ArrayList<>();
        List<ServiceReference<?>> held = new ArrayList<>();
        try {
            for (DsComponent component : delayed) {
                ServiceReference<?> reference = service(component);
                if (reference == null) {
                    continue;
                }
                String name = "%s: activating DS component %s"
                        .formatted(BundleTraits.id(component.bundle()), component.name());
                if (call(name, deadlines.get(), () -> context.getService(reference) != null)) {
                    // All are held until the end, so that what they share is activated only once.
                    held.add(reference);
                } else {
                    failed.add(component);
                }
            }
        } finally {
            if (!held.isEmpty()) {
                call("deactivating delayed DS components", deadlines.get(), () -> {
                    held.reversed().forEach(context::ungetService);
                    return true;
                });
            }
        }
        return failed;
    }

    private static ServiceReference<?> service(DsComponent component) {
        ServiceReference<?>[] registered = component.bundle().getRegisteredServices();
        Long id = component.id();
        for (ServiceReference<?> reference : registered == null ? new ServiceReference<?>[0] : registered) {
            if (id.equals(reference.getProperty(ComponentConstants.COMPONENT_ID))) {
                return reference;
            }
        }
        return null;
    }

    /// Disables and enables a component, which makes SCR try its activation again.
    void restart(DsComponent component, Duration timeout) throws InterruptedException, TimeoutException {
        call(
                "restarting DS component " + component.name(),
                new WorkDeadline(timeout),
                () -> withRuntime(false, runtime -> {
                    var enabled = runtime.disableComponent(component.description())
                            .flatMap(disabled -> runtime.enableComponent(component.description()));
                    try {
                        return enabled.getFailure() == null;
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        return false;
                    }
                }));
    }

    /// Runs code of a bundle, which may hang.
    private static boolean call(String name, WorkDeadline deadline, Callable<Boolean> call)
            throws InterruptedException, TimeoutException {
        try {
            return BoundedCall.run(name, deadline, call);
        } catch (InterruptedException e) {
            throw e;
        } catch (TimeoutException e) {
            LOG.log(Level.WARNING, name + " makes no progress", e);
            throw e;
        } catch (Exception e) {
            LOG.log(Level.WARNING, name + " failed", e);
            return false;
        }
    }

    private <T> T withRuntime(T otherwise, Function<ServiceComponentRuntime, T> request) {
        ServiceReference<ServiceComponentRuntime> reference =
                context.getServiceReference(ServiceComponentRuntime.class);
        ServiceComponentRuntime runtime = reference == null ? null : context.getService(reference);
        if (runtime == null) {
            return otherwise;
        }
        try {
            return request.apply(runtime);
        } finally {
            context.ungetService(reference);
        }
    }
}
