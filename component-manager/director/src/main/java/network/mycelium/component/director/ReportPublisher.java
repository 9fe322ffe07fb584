package network.mycelium.component.director;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Resources;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.instance.InstanceDirection;
import network.mycelium.component.director.member.GrantSelector;
import network.mycelium.component.director.member.HostPlatform;
import network.mycelium.component.director.member.Machine;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.member.PolicyReport;
import network.mycelium.component.director.rollout.Rollouts;
import network.mycelium.component.director.state.NodeLedger;
import network.mycelium.identity.Presence;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.status.NodeStatus;

/// Publishes this node's state to the other members whenever it changes. Not thread-safe.
final class ReportPublisher {
    private final Presence presence;
    private final Resources resources;
    private final InstanceDirection instances;
    private final Rollouts rollouts;
    private final NodeLedger ledger;
    private final Grants grants;
    final PolicyReport policy;
    private final Machine machine = new Machine();
    private final HostPlatform platform = new HostPlatform();
    private byte[] last = {};

    ReportPublisher(
            Presence presence,
            Resources resources,
            InstanceDirection instances,
            Rollouts rollouts,
            NodeLedger ledger,
            Grants grants,
            PolicyReport policy) {
        this.policy = policy;
        this.grants = grants;
        this.presence = presence;
        this.resources = resources;
        this.instances = instances;
        this.rollouts = rollouts;
        this.ledger = ledger;
    }

    /// @param components the state of the components on this node
    /// @param elsewhere the components that are placed on other nodes
    /// @param status null while the node has no status service
    /// @return whether the report has changed
    boolean publish(
            List<Running> components,
            LocalRoles roles,
            Set<String> elsewhere,
            Optional<Instant> maintained,
            NodeStatus status,
            List<Directive> directives,
            DirectorConfig config) {
        List<Running> running = new ArrayList<>(components);
        running.addAll(instances.report(running));
        Set<String> taken = roles.taken(running);
        Map<String, String> untaken = roles.untaken(running, elsewhere);
        running.addAll(rollouts.report());
        // Before the digest, which must include what these components have listed.
        Set<String> listed = ledger.ownership().listed();
        byte[] report = new NodeState(running, maintained, taken, untaken, resources)
                .withListed(listed)
                .with(policy.addTo(platform.addTo(status == null ? Map.of() : status.report())))
                .with(machine.offer(config.instance_memory_percent(), config.instance_devices())
                        .withGrants(GrantSelector.reported(grants.provided(), directives)))
                .withLedger(ledger.digest())
                .toBytes();
        if (Arrays.equals(report, last)) {
            return false;
        }
        last = report;
        presence.report(report);
        return true;
    }
}
