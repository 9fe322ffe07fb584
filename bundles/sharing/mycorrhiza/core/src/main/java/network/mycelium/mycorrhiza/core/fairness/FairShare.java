package network.mycelium.mycorrhiza.core.fairness;

import java.time.Duration;
import network.mycelium.mycorrhiza.market.Urgency;

/// The formulas of fair sharing. `capacity` is the sum of all offers over any fixed time.
public final class FairShare {
    /// The wait after which a request has half of the largest bonus for waiting.
    private static final double HALF_BONUS_MILLIS = 600_000;

    private FairShare() {}

    /// The factor by which giving raises a member's fair share: 1 without gifts, and 2 from giving as much as it uses.
    public static double weight(Consumption used, Consumption given, Consumption capacity) {
        double gift = given.dominantShareOf(capacity);
        return gift == 0 ? 1 : 1 + gift / Math.max(gift, used.dominantShareOf(capacity));
    }

    /// Jain's index: 1 if all shares are equal, and 1/n if one of n members has everything.
    public static double jain(double... shares) {
        double sum = 0;
        double squares = 0;
        for (double share : shares) {
            sum += share;
            squares += share * share;
        }
        return squares == 0 ? 1 : sum * sum / (shares.length * squares);
    }

    /// The factor by which a request's urgency and wait raise its member's priority. It stays below 1.875, so that a
    /// flood of old and critical requests leaves Jain's index above 0.9.
    static double boost(Urgency urgency, long waitedMillis) {
        double factor = switch (urgency) {
            case LOW -> 0.8;
            case NORMAL -> 1;
            case HIGH -> 1.25;
            case CRITICAL -> 1.5;
        };
        return factor * (1 + 0.25 * waitedMillis / (waitedMillis + HALF_BONUS_MILLIS));
    }

    /// Among one member's requests, urgency counts as extra waiting time. Urgent requests therefore overtake an
    /// ordinary one for a limited time only.
    static Duration headStart(Urgency urgency) {
        return Duration.ofHours(
                switch (urgency) {
                    case LOW -> -1;
                    case NORMAL -> 0;
                    case HIGH -> 1;
                    case CRITICAL -> 4;
                });
    }
}
