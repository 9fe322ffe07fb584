package network.mycelium.mycorrhiza.market;

import java.time.Instant;
import java.util.Locale;
import network.mycelium.libp2p.PeerId;

/// Capacity that a provider has reserved in its inventory for one request. Times are by this node's clock.
///
/// @param id differs for each grant of a request
/// @param request the ID of the request, which stays the same if another provider takes over
/// @param since when the grant was confirmed
/// @param until when the grant expires, or when it ended
/// @param reason why the grant ended; empty while it is active
public record Grant(
        String id,
        String request,
        PeerId requester,
        PeerId provider,
        Amounts amounts,
        Price price,
        State state,
        Instant since,
        Instant until,
        String reason) {
    /// The state of a confirmed grant.
    public enum State {
        /// Both sides renew it.
        ACTIVE,
        /// Its duration passed, its job ended, or the requester released it.
        COMPLETED,
        /// The provider took its capacity back, or one side became unreachable.
        BROKEN;

        /// The name in commands and metrics.
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
