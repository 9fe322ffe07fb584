package network.mycelium.spores.provider.group;

import java.util.List;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.raft.Position;
import network.mycelium.spores.provider.surroundings.ClusterView;
import network.mycelium.spores.provider.surroundings.ClusterView.Neighbour;
import network.mycelium.spores.provider.surroundings.MemberReport.State;
import network.mycelium.spores.provider.surroundings.Reports;

/// What the network shows of nodes that may have a later log than a member without a leader. The member's own journal
/// cannot tell: its disk may have gone back to a time before other voters joined.
enum LaterLogs {
    /// A reachable node has a leader.
    CERTAIN,
    /// A reachable node reports a later entry, or is a voter whose component has not started yet.
    LIKELY,
    /// Some members have not reported.
    POSSIBLE,
    NONE;

    /// @param last of the member's own log
    /// @param wasLed whether it has had a leader since its start; a lone report of leading may then be outdated
    static LaterLogs of(ClusterView network, String group, Configuration known, Position last, boolean wasLed) {
        Reports reports = Reports.of(network, group);
        List<String> starting = network.neighbours().stream()
                .filter(one -> one.report().isEmpty())
                .map(Neighbour::peer)
                .toList();
        String self = network.self().toString();
        if (reports.all().stream().anyMatch(one -> one.report().state() == State.FOLLOWS)
                || reports.leader().isPresent() && !wasLed) {
            return CERTAIN;
        }
        if (reports.all().stream()
                        .flatMap(one -> one.report().last().stream())
                        .anyMatch(other -> other.compareTo(last) > 0)
                || known.voters().stream()
                        .map(Peers::node)
                        .anyMatch(voter -> !voter.equals(self) && starting.contains(voter))) {
            return LIKELY;
        }
        List<String> reported = reports.all().stream().map(Reports.Told::peer).toList();
        return network.eligible().stream().allMatch(peer -> peer.equals(self) || reported.contains(peer))
                ? NONE
                : POSSIBLE;
    }
}
