package network.mycelium.component.director.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.NodeState;

/// Tracks which reachable members have reported all that they store. A booting node is reachable long before its
/// components have listed their data. Not thread-safe.
final class InventoryReports {
    /// How long an earlier version gets after its first report, because it does not report a complete listing.
    private static final long LISTING_MILLIS = 4_000;

    private static final Set<String> BROKEN = Set.of(NodeState.FAILED, "QUARANTINED");

    private final Map<String, Long> reportingSince = new HashMap<>();
    /// Each member's latest report whose inventories this node has.
    private final Map<String, NodeState> synced = new HashMap<>();

    /// @param digest of the inventories that this node has
    void observe(NetworkView network, long digest) {
        reportingSince.keySet().removeIf(peer -> !isReporting(network.living().get(peer)));
        synced.keySet().retainAll(reportingSince.keySet());
        for (LiveMember member : network.living().values()) {
            if (!isReporting(member)) {
                continue;
            }
            NodeState report = member.state();
            long since = reportingSince.computeIfAbsent(member.peer(), peer -> network.nowMillis());
            // A node of format 2 has no inventories.
            boolean isSynced = report.ledger() == 0 || report.ledger() == digest;
            if (isSynced && (report.listed().isPresent() || network.nowMillis() - since >= LISTING_MILLIS)) {
                synced.put(member.peer(), report);
            }
        }
    }

    private static boolean isReporting(LiveMember member) {
        return member != null && !member.state().equals(NodeState.UNKNOWN);
    }

    /// The names of the other reachable members that may store unlisted data of a component.
    List<String> pending(String component, NetworkView network, StateView state) {
        return network.living().values().stream()
                .filter(one -> !one.peer().equals(network.self()) && LiveMember.takesPart(one.member()))
                .filter(one -> !isComplete(one, component, state))
                .map(one -> network.name().apply(one.peer()))
                .sorted()
                .toList();
    }

    private boolean isComplete(LiveMember member, String component, StateView state) {
        NodeState known = synced.get(member.peer());
        if (known == null) {
            return false;
        }
        if (member.state().listed().isEmpty()) {
            return !isBroken(member.state(), component) || state.inventories().containsKey(member.peer());
        }
        return known.listed().orElse(Set.of()).contains(component) || !mayHave(member.state(), component);
    }

    /// Whether the node has the component or one of its instances, in any state.
    private static boolean mayHave(NodeState report, String component) {
        return report.leftOut() > 0
                || report.running().stream()
                        .filter(one -> !one.state().equals(NodeState.REJECTED))
                        .filter(one -> !one.state().equals(NodeState.HALTED))
                        .anyMatch(one -> one.component().split("/", 2)[0].equals(component));
    }

    private static boolean isBroken(NodeState report, String component) {
        return report.running().stream()
                .anyMatch(one -> one.component().equals(component) && BROKEN.contains(one.state()));
    }
}
