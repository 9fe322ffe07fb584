package network.mycelium.spores.provider.group;

import java.time.Duration;
import java.time.Instant;

/// Where the revisions of a forced group begin. Clients may have seen revisions that no survivor has, or no data may be
/// left at all. The first revision is beyond those, so no fencing token is issued twice.
final class Revisions {
    /// More than a majority wrote that is gone.
    private static final long LOST = 1_000_000_000;

    private static final long PER_EPOCH = 10 * LOST;
    private static final long MAX_EPOCHS = 100_000;
    private static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

    private Revisions() {}

    /// The epoch separates groups whatever the clock says. The clock separates two groups of one epoch, which come
    /// about if a node is restored from a backup that does not know of the first one.
    ///
    /// @param known the revision that the first member has
    static long first(long epoch, long known, Instant now) {
        long millis = Math.max(0, Duration.between(ORIGIN, now).toMillis());
        return Math.max(known + LOST, Math.min(epoch - 1, MAX_EPOCHS) * PER_EPOCH + millis);
    }
}
