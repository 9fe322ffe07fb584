package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.Host;
import network.mycelium.node.command.Access;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.provider.access.Standing;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import network.mycelium.spores.provider.raft.TestGroup;

/// Nodes that use a group, for tests of other packages.
public final class TestClients {
    private TestClients() {}

    /// The service on a node, which need not be a member. All nodes are operators'.
    public static GroupCoordination on(TestGroup group, int node) {
        return new GroupCoordination(
                group.host(node),
                group.seenBy(node),
                new Server(
                        group.seenBy(node), peer -> Access.FULL, _ -> false, (_, _) -> Standing.UNDEPLOYED, List::of));
    }

    /// The service on any host. All nodes are operators'.
    public static GroupCoordination on(Host host, PrimaryGroup group) {
        return new GroupCoordination(
                host,
                group,
                new Server(group, peer -> Access.FULL, _ -> false, (_, _) -> Standing.UNDEPLOYED, List::of));
    }

    /// On all members, and on a node that is none; with a time-out that suits a busy machine.
    public static Coordination outside(TestGroup group, int members) {
        for (int member = 1; member <= members; member++) {
            on(group, member);
        }
        return on(group, 9).within(Duration.ofSeconds(30));
    }
}
