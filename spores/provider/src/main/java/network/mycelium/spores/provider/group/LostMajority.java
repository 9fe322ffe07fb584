package network.mycelium.spores.provider.group;

import java.util.List;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.surroundings.ClusterView;
import network.mycelium.spores.provider.surroundings.ClusterView.Neighbour;

/// What people are told of a group without a leader.
final class LostMajority {
    private LostMajority() {}

    /// The names of the voters that are not heard.
    static List<String> silent(Configuration group, ClusterView network) {
        List<String> here = network.neighbours().stream().map(Neighbour::peer).toList();
        return group.voters().stream()
                .map(Peers::node)
                .filter(peer -> !here.contains(peer))
                .map(network::name)
                .sorted()
                .toList();
    }

    static String told(Configuration group, ClusterView network) {
        List<String> silent = silent(group, network);
        int voters = group.voters().size();
        return ("the Raft group has no majority, so writes are refused: %d of %d members must" + " respond%s. %s")
                .formatted(
                        voters / 2 + 1,
                        voters,
                        silent.isEmpty() ? "" : ", and these are unreachable: " + String.join(", ", silent),
                        "Restart or reconnect them, or run `spore force` on an operator's node");
    }
}
