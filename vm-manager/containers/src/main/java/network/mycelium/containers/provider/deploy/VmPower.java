package network.mycelium.containers.provider.deploy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.state.StateBinding;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.deploy.SnapshotOrders.Asking;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.runtime.RuntimeFault;

/// Stops, starts and reboots VMs. Each is a signed change of the deployment, so it outlasts restarts of nodes.
///
/// @param signer returns when a directive is in effect
public record VmPower(MachineChanges changes, Asking asking, Signer signer) {
    /// Beside the guest's grace period.
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration POLL = Duration.ofMillis(250);

    public interface Signer {
        void sign(Directive directive) throws Exception;
    }

    public void start(String instance) throws Exception {
        scale(instance, 1);
    }

    private Deployment scale(String instance, int replicas) throws Exception {
        Deployment deployment = changes.directing().machine(instance).deployment();
        if (deployment.replicas() != replicas) {
            signer.sign(changes.directing().scaled(instance, replicas));
        }
        return deployment;
    }

    /// A new revision shuts the VM down and boots it again.
    public void reboot(String instance) throws Exception {
        Document document = changes.directing().machine(instance);
        if (document.deployment().replicas() == 0) {
            throw new IllegalStateException("%s is stopped. Start it with `vm start %1$s`.".formatted(instance));
        }
        signer.sign(changes.directing()
                .directive(document.with("revision", document.deployment().revision() + 1)));
    }

    /// Returns when the VM has stopped.
    public void stop(String instance) throws Exception {
        Duration timeout = STOP_TIMEOUT.plusSeconds(scale(instance, 0).program().stopSeconds());
        long deadline = System.nanoTime() + timeout.toNanos();
        for (String obstacle = obstacle(instance); !obstacle.isEmpty(); obstacle = obstacle(instance)) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        "%s is set to stop, but after %d s %s.".formatted(instance, timeout.toSeconds(), obstacle));
            }
            Thread.sleep(POLL);
        }
    }

    /// Why the VM may still run; empty if it has stopped.
    private String obstacle(String instance) throws InterruptedException {
        String key = DeploymentDirectives.key(instance);
        List<String> owners =
                changes.states().bindings(key).stream().map(StateBinding::owner).toList();
        for (NodeReport node : changes.director().nodes()) {
            boolean isOwner = owners.contains(node.peer());
            if (isOwner && !node.alive()) {
                throw new IllegalStateException(
                        "%s is set to stop, but its node %s is unreachable. The VM ends when its lease expires."
                                .formatted(instance, node.name()));
            }
            if (node.alive() && has(node, key)) {
                return "it is still scheduled on " + node.name();
            }
            try {
                if (isOwner
                        && has(node, Directed.COMPONENT)
                        && asking.order(node.peer(), instance, "copy") instanceof Map<?, ?> status
                        && Boolean.TRUE.equals(status.get("runs"))) {
                    return "it still runs on " + node.name();
                }
            } catch (RuntimeFault | IOException e) {
                return "%s does not respond: %s".formatted(node.name(), e.getMessage());
            }
        }
        return "";
    }

    private static boolean has(NodeReport node, String component) {
        return node.components().stream()
                .anyMatch(
                        one -> one.component().equals(component) && !one.state().equals("UNFIT"));
    }
}
