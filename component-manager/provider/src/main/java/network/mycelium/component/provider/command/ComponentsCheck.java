package network.mycelium.component.provider.command;

import java.util.List;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.node.health.HealthCheck;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Whether the components that are loaded run.
@Component
public final class ComponentsCheck implements HealthCheck {
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile ComponentManager manager;

    @Override
    public String name() {
        return "components";
    }

    @Override
    public Finding look() {
        ComponentManager there = manager;
        if (there == null) {
            return new Finding(
                    "",
                    List.of(new Problem(
                            "the component manager does not run",
                            "see `node log --level ERROR`, then `node restart`")));
        }
        List<ComponentStatus> components = there.components();
        return new Finding(
                components.size() + " loaded",
                components.stream()
                        .filter(c -> !c.problem().isEmpty() || c.state() != ComponentStatus.State.ACTIVE)
                        .map(ComponentsCheck::problem)
                        .toList());
    }

    private static Problem problem(ComponentStatus c) {
        if (c.state() == ComponentStatus.State.ACTIVE) {
            return new Problem(
                    "%s %s %s".formatted(c.name(), c.version(), c.problem()),
                    "`node config PID KEY=VALUE` sets it here, `network direct %s --set PID/KEY=VALUE` everywhere"
                            .formatted(c.name()));
        }
        if (c.state() == ComponentStatus.State.STARTING) {
            return new Problem(
                    "%s %s is STARTING: %s".formatted(c.name(), c.version(), c.problem()),
                    c.problem().contains("download")
                            ? "wait for the download; `repo list` and `p2p peers` show its sources"
                            : "wait; `component diag %s` shows what it waits for".formatted(c.name()));
        }
        return new Problem(
                "%s %s is %s: %s".formatted(c.name(), c.version(), c.state(), c.problem()),
                "`component diag %1$s` shows why; fix that, load another version, or `component unload %1$s`"
                        .formatted(c.name()));
    }
}
