package network.mycelium.mycorrhiza.core.market.context;

import java.util.Optional;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;

/// The start or end of a grant. A node that serves its own request reports it for both sides.
///
/// @param job what the provider runs in the grant
/// @param firstChoice whether the grant came from the request's first match
public record GrantEvent(Grant grant, Side side, Optional<Job> job, boolean firstChoice) {
    /// This node's role in a grant.
    public enum Side {
        /// It gives the capacity.
        PROVIDER,
        /// It uses the capacity.
        REQUESTER
    }
}
