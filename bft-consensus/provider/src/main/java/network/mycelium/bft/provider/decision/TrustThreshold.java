package network.mycelium.bft.provider.decision;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mycelium.libp2p.PeerId;
import network.mycelium.trust.Trust;

/// On which operators' word this validator says yes by itself: those of whom it has seen enough good. A vote is an
/// opinion, so it may follow from what one node saw; what holds for all may not. Thread-safe.
///
/// @param least the lower bound of trust that an operator needs; 0 for none
/// @param trust empty while the component is not loaded
public record TrustThreshold(PeerId self, double least, Supplier<Optional<Trust>> trust) implements Predicate<PeerId> {
    @Override
    public boolean test(PeerId operator) {
        return least <= 0
                || operator.equals(self)
                || trust.get()
                        .filter(known -> known.of(operator).lowerBound() >= least)
                        .isPresent();
    }
}
