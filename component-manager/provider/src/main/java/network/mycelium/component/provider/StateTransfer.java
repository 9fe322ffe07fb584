package network.mycelium.component.provider;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.StateHandOver;
import network.mycelium.component.provider.framework.BoundedCall;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.WorkDeadline;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;

/// Carries the state of a component from one version to the next by [StateHandOver], and back if the update fails.
final class StateTransfer {
    private static final Logger LOG = System.getLogger(StateTransfer.class.getName());

    private final BundleContext context;
    private final InstalledBundles installed;
    private final ComponentRecord from;
    private final ComponentRecord to;
    private final Duration timeout;
    /// The service that was asked to release the state, or null.
    private ServiceReference<?> released;

    private volatile StateHandOver.State state;

    StateTransfer(
            BundleContext context,
            InstalledBundles installed,
            ComponentRecord from,
            ComponentRecord to,
            Duration timeout) {
        this.context = context;
        this.installed = installed;
        this.from = from;
        this.to = to;
        this.timeout = timeout;
    }

    /// Both versions run.
    void transfer() throws ComponentException {
        if (service(to).isPresent()) {
            release();
            adopt();
        }
    }

    /// Takes the state of the old version, if that has any.
    void release() throws ComponentException {
        released = service(from).orElse(null);
        if (released != null) {
            step(released, old -> state = old.release());
        }
    }

    /// Gives what was released to the new version, if that takes any.
    void adopt() throws ComponentException {
        Optional<ServiceReference<?>> fresh = service(to);
        if (released != null && fresh.isPresent()) {
            step(fresh.get(), next -> next.adopt(state));
        }
    }

    /// The old version resumes. If it was restarted meanwhile, it adopts the state that it released.
    void undo() {
        Optional<ServiceReference<?>> old = service(from);
        try {
            if (old.isPresent() && old.get().equals(released)) {
                call(released, StateHandOver::resume);
            } else if (old.isPresent() && state != null) {
                call(old.get(), restarted -> restarted.adopt(state));
            }
        } catch (Exception e) {
            LOG.log(Level.ERROR, from.key() + " did not take its state back", e);
        }
    }

    private void step(ServiceReference<?> reference, Consumer<StateHandOver> step) throws ComponentException {
        try {
            call(reference, step);
        } catch (Exception e) {
            throw new ComponentException(
                    Kind.NOT_READY,
                    "%s did not take over the state of %s and was removed again: %s."
                            .formatted(to.key(), from.key(), e),
                    e);
        }
    }

    private void call(ServiceReference<?> reference, Consumer<StateHandOver> step) throws Exception {
        if (context.getService(reference) instanceof StateHandOver service) {
            try {
                BoundedCall.run("state hand-over", new WorkDeadline(timeout), () -> {
                    step.accept(service);
                    return null;
                });
            } finally {
                context.ungetService(reference);
            }
        }
    }

    private Optional<ServiceReference<?>> service(ComponentRecord component) {
        Bundle root = installed.all().get(component.root());
        ServiceReference<?>[] references = root == null ? null : root.getRegisteredServices();
        return (references == null ? List.<ServiceReference<?>>of() : List.of(references))
                .stream()
                        .filter(reference -> List.of((String[]) reference.getProperty(Constants.OBJECTCLASS))
                                .contains(StateHandOver.class.getName()))
                        .findFirst();
    }
}
