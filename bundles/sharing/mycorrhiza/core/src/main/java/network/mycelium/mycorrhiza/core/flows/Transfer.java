package network.mycelium.mycorrhiza.core.flows;

import java.util.List;

/// One grant, as the flow analysis reads it.
///
/// @param atMillis when the grant began
/// @param resourceTypes the names of the types that the grant includes
/// @param firstChoice whether the first offer that the request was matched with served it
public record Transfer(
        long atMillis,
        String provider,
        String requester,
        List<String> resourceTypes,
        Outcome outcome,
        boolean firstChoice) {
    /// How a grant ended.
    public enum Outcome {
        /// It has not ended.
        RUNNING,
        /// It ran for its duration, or the requester released it.
        COMPLETED,
        /// The provider revoked it, or one side became unreachable.
        BROKEN
    }

    public Transfer {
        resourceTypes = List.copyOf(resourceTypes);
    }
}
