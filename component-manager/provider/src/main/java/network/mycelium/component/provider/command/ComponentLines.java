package network.mycelium.component.provider.command;

import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.node.status.StatusLine;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// How many components this node has, for its status.
@Component(service = ComponentLines.class, immediate = true)
public final class ComponentLines {
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile ComponentManager manager;

    @Activate
    public ComponentLines(BundleContext context) {
        context.registerService(StatusLine.class, StatusLine.of("components", () -> count(false)), null);
        context.registerService(StatusLine.class, StatusLine.of("active components", () -> count(true)), null);
    }

    private Object count(boolean active) {
        ComponentManager there = manager;
        return there == null
                ? "the component manager does not run; see `node log`"
                : there.components().stream()
                        .filter(c -> !active || c.state() == ComponentStatus.State.ACTIVE)
                        .count();
    }
}
