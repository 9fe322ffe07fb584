package network.mycelium.mycorrhiza.core.fairness;

import java.time.Duration;
import java.time.Instant;

/// What a member recently used and gave. Both halve every 24 hours.
///
/// @param given what other members used of this member's offer; a grant to itself is no gift
/// @param asOf the time at which the quantities were exact
public record RecentUsage(Consumption used, Consumption given, Instant asOf) {
    /// The time after which use counts half.
    public static final Duration HALF_LIFE = Duration.ofHours(24);

    /// A member without a history.
    public static final RecentUsage NONE = new RecentUsage(Consumption.NONE, Consumption.NONE, Instant.EPOCH);

    /// The usage after decay until `now`. An earlier time changes nothing.
    public RecentUsage at(Instant now) {
        if (!now.isAfter(asOf)) {
            return this;
        }
        // StrictMath gives the same bits on every node.
        double factor = StrictMath.pow(0.5, (now.toEpochMilli() - asOf.toEpochMilli()) / (double) HALF_LIFE.toMillis());
        return new RecentUsage(used.times(factor), given.times(factor), now);
    }

    /// The sum of both usages, at the later of their times.
    public RecentUsage plus(RecentUsage other) {
        RecentUsage one = at(other.asOf);
        RecentUsage two = other.at(asOf);
        return new RecentUsage(one.used.plus(two.used), one.given.plus(two.given), one.asOf);
    }

    /// Adds use that took place at a time.
    public RecentUsage plusUsed(Consumption more, Instant at) {
        return plus(new RecentUsage(more, Consumption.NONE, at));
    }

    /// Adds a gift that took place at a time.
    public RecentUsage plusGiven(Consumption more, Instant at) {
        return plus(new RecentUsage(Consumption.NONE, more, at));
    }
}
