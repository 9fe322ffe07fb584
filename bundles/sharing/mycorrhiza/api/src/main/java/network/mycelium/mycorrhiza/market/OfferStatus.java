package network.mycelium.mycorrhiza.market;

import java.util.Set;
import network.mycelium.libp2p.PeerId;

/// A member's offer at one moment.
///
/// @param free the part of the terms' amounts that can be granted now
/// @param unavailable why the offer takes no request now, such as `paused`; empty if it does
/// @param speed the measured speed of one CPU, relative to a reference CPU with 1
/// @param jobKinds the kinds of the provider's [executors][GrantExecutor]
public record OfferStatus(
        PeerId provider, OfferTerms terms, Amounts free, String unavailable, double speed, Set<String> jobKinds) {
    /// Copies the kinds.
    public OfferStatus {
        jobKinds = Set.copyOf(jobKinds);
    }
}
