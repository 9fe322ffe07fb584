package network.mycelium.capsules.core.job;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.libp2p.PeerId;

/// The members that can run tasks now.
///
/// @param shared what each member shares in the market, this node included
/// @param local what this node can use without a grant
/// @param guests the guests of the network, reachable or not, without this node
public record Runners(Map<PeerId, Capacity> shared, Capacity local, Set<PeerId> guests) {
    public static final Runners NONE = new Runners(Map.of(), Capacity.NONE);

    public Runners {
        shared = Collections.unmodifiableMap(new TreeMap<>(shared));
    }

    /// In a network without guests.
    public Runners(Map<PeerId, Capacity> shared, Capacity local) {
        this(shared, local, Set.of());
    }

    /// How many of some members can run one task together.
    public long usable(Collection<PeerId> members, long maxGuests) {
        long among = members.stream().filter(guests::contains).count();
        return members.size() - among + Math.clamp(maxGuests, 0, among);
    }

    /// The members that share enough for a task, in a set that the caller may change.
    public Set<PeerId> sharing(SlotShape shape) {
        Set<PeerId> peers = new LinkedHashSet<>();
        shared.forEach((peer, capacity) -> {
            if (capacity.fits(shape)) {
                peers.add(peer);
            }
        });
        return peers;
    }

    /// As [#sharing], with this node if it has enough of its own.
    public Set<PeerId> all(SlotShape shape, PeerId self) {
        Set<PeerId> peers = sharing(shape);
        if (local.fits(shape)) {
            peers.add(self);
        }
        return peers;
    }
}
