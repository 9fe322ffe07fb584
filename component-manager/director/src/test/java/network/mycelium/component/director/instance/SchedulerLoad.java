package network.mycelium.component.director.instance;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.Running;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.member.Offer;
import network.mycelium.component.director.rollout.Rollouts;

/// A settled network with many instances, and the work that one of its nodes does after a change.
final class SchedulerLoad {
    private final List<Directive> directives;
    private final List<LiveMember> living;
    private final List<Terms> held;

    /// @param workloads every tenth has two stateful replicas, and the others have `replicas`
    SchedulerLoad(int nodes, int workloads, int replicas) {
        directives = IntStream.range(0, workloads)
                .mapToObj(i -> i % 10 == 9
                        ? SimulatedInstances.stacked("db" + i, 2, 16, ReplicaLayout.ORDINALS)
                        : SimulatedInstances.stacked("web" + i, replicas, 16, ReplicaLayout.SPREAD))
                .flatMap(one -> Ordinals.expand(one).stream())
                .toList();
        var first = new InstancePlacement(
                directives,
                IntStream.range(0, nodes)
                        .mapToObj(node -> member(node, List.of()))
                        .toList());
        living = IntStream.range(0, nodes)
                .mapToObj(node -> member(node, running(first, Members.id(node))))
                .toList();
        held = directives.stream()
                .filter(one -> first.of(one.key()).contains(Members.id(0)))
                .map(one -> new Terms(one.key(), one.settings(), false))
                .toList();
    }

    private List<Running> running(InstancePlacement placement, String peer) {
        return directives.stream()
                .filter(one -> placement.of(one.key()).contains(peer))
                .map(one -> new Running(
                        one.key(),
                        Revisions.of(one.settings()),
                        NodeState.ACTIVE,
                        "",
                        placement.replicas(one.key()).get(peer)))
                .toList();
    }

    /// As other nodes read its report.
    private static LiveMember member(int number, List<Running> running) {
        LiveMember plain = Members.heard(number, 0);
        NodeState state = plain.state().running(running).with(new Offer(65_536, 64_000, Map.of(), false));
        return new LiveMember(plain.member(), NodeState.parse(state.toBytes()), plain.roles(), false, 0);
    }

    /// The replicas in the reports of all nodes.
    int reported() {
        return living.stream()
                .flatMap(one -> one.state().running().stream())
                .mapToInt(Running::replicas)
                .sum();
    }

    /// Computes the placement and the part of the first node.
    LocalInstances.Part pass() {
        var local = new LocalInstances(Rollouts.ofInstances(List.of(), _ -> {}), () -> Instant.EPOCH);
        return local.decide(directives, Set.of(), Members.view(0, true, 0, living), true, held, Set.of());
    }

    /// The bytes that one pass allocates. They limit its memory, and unlike its time do not depend on the host.
    long allocated() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        pass();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
