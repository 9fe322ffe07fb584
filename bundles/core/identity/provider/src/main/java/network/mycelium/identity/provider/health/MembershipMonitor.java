package network.mycelium.identity.provider.health;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.core.state.Usage;
import network.mycelium.identity.provider.statements.StatementCompaction;

/// What this bundle's own checks, metrics and commands ask of the membership. A service while the node belongs to a
/// network. Thread-safe.
public interface MembershipMonitor {
    MembershipReport report();

    /// When this process found that the node's disk went back in time.
    default Optional<Instant> rolledBack() {
        return Optional.empty();
    }

    List<Usage> usage();

    /// The number of heartbeat links on which eco is in effect, or on which it is not.
    long links(boolean eco);

    /// Compacts all that was removed.
    ///
    /// @param force whether members of unknown or older versions are disregarded
    List<StatementCompaction.Result> compact(boolean force) throws IdentityException;
}
