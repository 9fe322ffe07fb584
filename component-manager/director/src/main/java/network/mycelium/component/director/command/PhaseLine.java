package network.mycelium.component.director.command;

import network.mycelium.component.Director;
import network.mycelium.component.Management;
import network.mycelium.component.Management.Standing;
import network.mycelium.node.status.StatusLine;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// How far this node has come with its network, and what it waits for. Six phases: bootstrap, discovery, registration,
/// handoff, monitoring, fallback. The last three are about managers; where nothing elects any, a node that has settled
/// is in monitoring.
@Component
public final class PhaseLine implements StatusLine {
    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Management management;

    @Override
    public String name() {
        return "phase";
    }

    @Override
    public Object value() {
        Director there = director;
        if (there == null) {
            return "bootstrap: in no network; `network init` creates one, `network join` joins one";
        }
        // This node hears itself.
        long others = there.nodes().size() - 1L;
        long heard = there.liveNodes().size() - 1L;
        return switch (there.stage()) {
            case DISCOVERY -> "discovery: none of %d other members is reachable yet".formatted(others);
            case REGISTRATION ->
                "registration: %d of %d other members are reachable; waiting for their reports"
                        .formatted(heard, others);
            case SETTLED -> managed(management);
        };
    }

    private static String managed(Management by) {
        if (by == null) {
            return "monitoring: this node decides by itself, for the network has no managers";
        }
        Standing standing = by.standing();
        return switch (standing.state()) {
            case SOUGHT -> "handoff: waits for managers; " + standing.detail();
            case HEARD -> "monitoring: " + standing.detail();
            case LOST -> "fallback: this node decides by itself; " + standing.detail();
        };
    }
}
