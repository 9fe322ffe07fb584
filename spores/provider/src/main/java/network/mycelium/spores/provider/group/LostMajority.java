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
        return "it has no majority, so it writes nothing: %d of %d members must answer%s. %s"
                .formatted(
                        voters / 2 + 1,
                        voters,
                        silent.isEmpty() ? "" : ", and these are silent: " + String.join(", ", silent),
                        "It goes on when they do, or when an operator gives `spore force` on his own node");
    }
}
