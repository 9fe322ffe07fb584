package network.mycelium.capsules.core.job;

import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.PeerId;

/// Capacity for one task at a time, or the request for it.
final class Slot {
    final long id;
    final SlotShape shape;
    final Placement placement;

    /// Null until it is granted.
    PeerId provider;

    Optional<String> grant = Optional.empty();
    long grantedAt;
    long neededAt;

    /// Null while it is idle.
    Attempt user;

    boolean wasUsed;

    Slot(long id, SlotShape shape, Placement placement, long now) {
        this.id = id;
        this.shape = shape;
        this.placement = placement;
        neededAt = now;
    }

    /// Whether this granted slot is in an acceptable place.
    boolean isIn(Placement wanted) {
        return wanted instanceof Placement.Shared(Set<PeerId> members)
                ? placement instanceof Placement.Shared && members.contains(provider)
                : wanted.equals(placement);
    }
}
