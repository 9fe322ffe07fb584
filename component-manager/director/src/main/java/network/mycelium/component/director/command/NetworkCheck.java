package network.mycelium.component.director.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Ordinals;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.report.ReconcileProgress;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.node.health.HealthCheck;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Whether all members are heard, and what the network asks for is done here.
@Component
public final class NetworkCheck implements HealthCheck {
    private static final Set<String> UNDONE = Set.of("MISSING", "REJECTED", "HALTED");
    /// No pass waits for a download or a start, so this means that passes fail or hang.
    private static final Duration STALLED = Duration.ofMinutes(2);

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Host host;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile InstanceStates states;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile NetworkIdentity identity;

    @Override
    public String name() {
        return "network";
    }

    @Override
    public Finding look() {
        Director there = director;
        if (there == null) {
            return new Finding("in no network", List.of());
        }
        List<Problem> problems = new ArrayList<>();
        if (there instanceof ReconcileProgress loop) {
            stalled(loop.sinceLastPass()).ifPresent(problems::add);
        }
        List<NodeReport> nodes = there.nodes();
        List<NodeReport> silent = nodes.stream()
                .filter(node -> !node.alive() && node.maintenance().isEmpty())
                .toList();
        int heard = (int) nodes.stream().filter(NodeReport::alive).count();
        Host self = host;
        String peer = self == null ? "" : self.id().toString();
        // The others are not silent if they refuse this node; the check `membership` reports that.
        boolean member =
                self == null || nodes.stream().anyMatch(node -> node.peer().equals(peer));
        if (member && !silent.isEmpty()) {
            problems.add(
                    new Problem(
                            "%d of %d members are alive; unreachable: %s"
                                    .formatted(
                                            heard,
                                            nodes.size(),
                                            String.join(
                                                    ", ",
                                                    silent.stream()
                                                            .map(NodeReport::name)
                                                            .toList())),
                            "check that they run and are reachable (`p2p peers`, `p2p connect`); run `network revoke` for one that is lost"));
        }
        nodes.stream().filter(node -> node.peer().equals(peer)).forEach(node -> here(node, problems));
        NetworkIdentity members = identity;
        // The owner of a guest or of a revoked node cannot act on the operators' directives.
        if (member && (self == null || members == null || !members.isGuest(self.id()))) {
            directives(there, problems);
        }
        return new Finding("%d of %d members alive%s".formatted(heard, nodes.size(), starting(nodes, peer)), problems);
    }

    private void directives(Director there, List<Problem> problems) {
        there.directives().stream()
                .flatMap(one -> Ordinals.expand(one).stream())
                .forEach(directive -> unplaced(there, directive, problems));
        there.ignored().stream()
                // What one member reports must not make all others look unwell.
                .filter(one -> !one.kind().equals("report"))
                .forEach(one -> problems.add(new Problem(
                        "%s %s is not followed: %s".formatted(one.kind(), one.key(), one.why()),
                        "correct it, or remove it with `network undirect`; `network directives` shows its signers")));
    }

    private static String starting(List<NodeReport> nodes, String self) {
        List<String> names = nodes.stream()
                .filter(node -> node.peer().equals(self))
                .flatMap(node -> node.components().stream())
                .filter(one -> one.state().equals(NodeState.STARTING)
                        && !one.component().contains("/"))
                .map(Director.Running::component)
                .toList();
        return names.isEmpty() ? "" : "; still starting here: " + String.join(", ", names);
    }

    static Optional<Problem> stalled(Duration sinceLastPass) {
        return sinceLastPass.compareTo(STALLED) < 0
                ? Optional.empty()
                : Optional.of(new Problem(
                        "this node has not applied the directives for %d s".formatted(sinceLastPass.toSeconds()),
                        "see `node log` for the error that stops the director"));
    }

    /// Fewer stateless replicas than asked for are no fault as long as some run.
    private void unplaced(Director director, Directive directive, List<Problem> problems) {
        InstanceStates data = states;
        for (String reason : director.shortfall(directive)) {
            if (data != null && !data.bindings(directive.key()).isEmpty()) {
                problems.add(
                        new Problem(
                                directive.key() + ": " + reason,
                                "bring the node with its data back, or add capacity; for data that is lost, see \"Volumes and disks\" in docs/dead-hosts.md"));
            } else if (director.placement(directive).isEmpty()) {
                problems.add(new Problem(
                        "%s runs nowhere: %s".formatted(directive.key(), reason),
                        "add a node that can run it, or lower what it needs"));
            }
        }
    }

    private static void here(NodeReport node, List<Problem> problems) {
        node.components().stream()
                .filter(component -> UNDONE.contains(component.state()) || isFailedInstance(component))
                .forEach(c -> problems.add(new Problem(
                        "%s is directed to run here and is %s: %s".formatted(c.component(), c.state(), c.problem()),
                        "fix the cause, or direct another version; `network status` and `component why "
                                + c.component().split("/", 2)[0] + "` show details")));
        node.untaken()
                .forEach((role, why) -> problems.add(new Problem(
                        "the role %s is not taken: %s".formatted(role, why),
                        "meet its requirements, or `network demote` this node")));
    }

    /// The check of components does not see instances.
    private static boolean isFailedInstance(Director.Running running) {
        return running.component().contains("/") && running.state().equals(NodeState.FAILED);
    }
}
