package network.mycelium.ipfs.replication;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.libp2p.PeerId;

/// Where the replicas of one root are, and why there.
///
/// @param pin empty if no member pins it
/// @param rule what the network decided
public record Explanation(Optional<PinStatus> pin, List<Place> places, PlacementRule rule) {
    /// A member that has the root, or should have it.
    ///
    /// @param why in words for people
    public record Place(PeerId peer, State state, String why) {
        /// Whether the root can be read there.
        public boolean there() {
            return state == State.KEPT;
        }
    }

    public enum State {
        KEPT,
        FETCHING,
        UNREACHABLE;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
