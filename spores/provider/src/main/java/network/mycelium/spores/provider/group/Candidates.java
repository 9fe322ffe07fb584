package network.mycelium.spores.provider.group;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import network.mycelium.spores.Range;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.surroundings.ClusterView;
import network.mycelium.spores.provider.surroundings.ClusterView.Neighbour;

/// The nodes that the leader may choose as voters. One thread at a time.
final class Candidates {
    /// A node that was found cloned is not chosen for so long, because its copy may only be out of reach.
    private static final long QUARANTINE_MILLIS = TimeUnit.MINUTES.toMillis(10);

    private final ClusterView network;

    /// When each node was last found cloned, by peer id.
    private final Map<String, Long> cloned = new HashMap<>();

    Candidates(ClusterView network) {
        this.network = network;
    }

    /// The peer ids that an operator keeps out of the group.
    static Set<String> removed(Store store) {
        return store.get(Range.prefix(SystemKeys.REMOVED), Integer.MAX_VALUE).stream()
                .map(key -> key.key().substring(SystemKeys.REMOVED.length()))
                .collect(Collectors.toSet());
    }

    /// All nodes that are heard and could vote. A cloned voter counts as silent, so that a spare node replaces it.
    ///
    /// @param own this node's name in the group, which it need not tell itself
    /// @param removed see [#removed]
    List<Membership.Node> of(String group, String own, Set<String> removed, long now) {
        cloned.values().removeIf(since -> now - since > QUARANTINE_MILLIS);
        List<Membership.Node> candidates = new ArrayList<>();
        for (Neighbour one : network.neighbours()) {
            Optional<String> name = one.peer().equals(Peers.node(own))
                    ? Optional.of(own)
                    : one.report()
                            .filter(report -> report.group().equals(group))
                            .map(report -> one.peer() + "#" + report.mark());
            if (network.isCloned(one.peer())) {
                cloned.put(one.peer(), now);
            }
            if (!removed.contains(one.peer()) && (!cloned.containsKey(one.peer()) || name.equals(Optional.of(own)))) {
                name.ifPresent(member -> candidates.add(new Membership.Node(member, one.rank(), one.place())));
            }
        }
        return candidates;
    }
}
