package network.mycelium.component.provider.readiness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import network.mycelium.component.provider.framework.StartFailures;
import network.mycelium.component.provider.readiness.ExtenderFinding.Weight;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceRegistration;

/// Whether the parts of bundles run that other bundles start for them: Blueprint containers, web applications, and the
/// services of the servlet and JAX-RS whiteboards. Thread-safe.
public final class Extenders {
    private final BundleContext context;
    private final BlueprintContainers blueprint;
    private final WebApplications web;
    private final WhiteboardServices whiteboards;

    /// Guarded by this.
    private final List<ServiceRegistration<?>> listeners = new ArrayList<>();

    /// @param timeout for a call into an extender
    Extenders(BundleContext context, Supplier<Duration> timeout) {
        this.context = context;
        this.blueprint = new BlueprintContainers(context);
        this.web = new WebApplications(context);
        this.whiteboards = new WhiteboardServices(context, timeout);
    }

    /// Call it before an extender starts, because not all of them repeat their earlier events.
    synchronized void open() {
        listeners.add(blueprint.listener().register(context));
        listeners.add(web.listener().register(context));
    }

    synchronized void close() {
        listeners.forEach(ServiceRegistration::unregister);
        listeners.clear();
    }

    void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPED || event.getType() == BundleEvent.UNINSTALLED) {
            blueprint.forget(event.getBundle());
            web.forget(event.getBundle());
        }
    }

    /// Also those that do not keep the bundle from being ready.
    List<ExtenderFinding> findings(Bundle bundle) {
        List<ExtenderFinding> findings = new ArrayList<>();
        try {
            if (bundle.getState() == Bundle.ACTIVE) {
                blueprint.finding(bundle).ifPresent(findings::add);
                web.finding(bundle).ifPresent(findings::add);
                findings.addAll(whiteboards.findings(bundle));
            }
        } catch (RuntimeException e) {
            // Felix throws various exceptions for a bundle that is being removed.
            if (bundle.getState() == Bundle.ACTIVE) {
                throw e;
            }
        }
        return findings;
    }

    List<ExtenderFinding> blocking(Bundle bundle) {
        return findings(bundle).stream()
                .filter(one -> one.weight() != Weight.OPTIONAL)
                .toList();
    }

    List<ExtenderFinding> blocking(Collection<Bundle> bundles) {
        return bundles.stream().flatMap(bundle -> blocking(bundle).stream()).toList();
    }

    /// Whether only a restart of the bundle makes an extender try again.
    boolean hasFailed(Bundle bundle) {
        return blocking(bundle).stream().anyMatch(one -> one.kind() == Verdict.Kind.MISCONFIGURED);
    }

    /// Keeps the stack traces of bundles that are about to be removed, for `component diag`.
    public void recordFailures(Collection<Bundle> bundles, StartFailures failures) {
        for (Bundle bundle : bundles) {
            blocking(bundle).stream()
                    .map(ExtenderFinding::trace)
                    .filter(trace -> !trace.isEmpty())
                    .forEach(trace -> failures.record(bundle, trace));
        }
    }
}
