package network.mycelium.component.director.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.NodeState;

/// Tracks which reachable members have reported all that they store. A booting node is reachable long before its
/// components have listed their data. Not thread-safe.
final class InventoryReports {
    /// A node's components list their data within this time after its director's first report.
    private static final long LISTING_MILLIS = 4_000;

    private static final Set<String> BROKEN = Set.of(NodeState.FAILED, "QUARANTINED");

    private final Map<String, Long> reportingSince = new HashMap<>();
    private final Set<String> complete = new HashSet<>();

    /// @param digest of the inventories that this node has
    void observe(NetworkView network, long digest) {
        reportingSince.keySet().removeIf(peer -> !isReporting(network.living().get(peer)));
        complete.retainAll(reportingSince.keySet());
        for (LiveMember member : network.living().values()) {
            if (!isReporting(member)) {
                continue;
            }
            long since = reportingSince.computeIfAbsent(member.peer(), peer -> network.nowMillis());
            // A node of format 2 has no inventories.
            boolean isSynced = member.state().ledger() == 0 || member.state().ledger() == digest;
            if (isSynced && network.nowMillis() - since >= LISTING_MILLIS) {
                complete.add(member.peer());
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
                .filter(one -> !complete.contains(one.peer())
                        || (isBroken(one, component) && !state.inventories().containsKey(one.peer())))
                .map(one -> network.name().apply(one.peer()))
                .sorted()
                .toList();
    }

    private static boolean isBroken(LiveMember member, String component) {
        return member.state().running().stream()
                .anyMatch(one -> one.component().equals(component) && BROKEN.contains(one.state()));
    }
}
