package network.mycelium.spores.provider.group;

import java.util.List;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.surroundings.ClusterView;
import network.mycelium.spores.provider.surroundings.ClusterView.Neighbour;
import network.mycelium.spores.provider.surroundings.Reports;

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

    /// A sentence that names the voters which run but cannot vote; empty if there are none.
    static String withoutJournal(Configuration group, ClusterView network, Reports reports) {
        List<String> names = reports.withoutJournal(group).stream()
                .map(network::name)
                .sorted()
                .toList();
        return names.isEmpty()
                ? ""
                : " These voters came back without their journal, and cannot vote: %s."
                        .formatted(String.join(", ", names));
    }

    static String told(Configuration group, String own, ClusterView network, Reports reports) {
        if (reports.leader().isPresent()) {
            return ("%s reports that it is the leader, but this node receives nothing from it: this node is cut off,"
                            + " or a copy of it runs elsewhere")
                    .formatted(network.name(reports.leader().orElseThrow().peer()));
        }
        List<String> silent = silent(group, network);
        int voters = group.voters().size();
        if (reports.areMajority(group, own) && (!silent.isEmpty() || voters == 1)) {
            return "the Raft group has no leader yet: restarted voters wait for nodes that may have" + " later writes"
                    + (silent.isEmpty() ? "" : ": " + String.join(", ", silent));
        }
        String emptied = withoutJournal(group, network, reports);
        String remedy = !silent.isEmpty()
                ? "Restart or reconnect them, or run `spore force` on an operator's node"
                : emptied.isEmpty()
                        ? "All are reachable: check their load and their links to each other"
                        : "Run `spore force` on an operator's node";
        return "the Raft group has no majority, so writes are refused: %d of %d members must respond%s.%s %s"
                .formatted(
                        voters / 2 + 1,
                        voters,
                        silent.isEmpty() ? "" : ", and these are unreachable: " + String.join(", ", silent),
                        emptied,
                        remedy);
    }
}
