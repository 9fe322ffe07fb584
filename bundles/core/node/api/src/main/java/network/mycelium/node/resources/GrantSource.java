package network.mycelium.node.resources;

import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/// Looks up the grants that this node holds on any member. The market registers this whiteboard service, so a bundle
/// that runs workloads in grants does not depend on the market. Thread-safe.
@ConsumerType
public interface GrantSource {
    /// @param id by which each provider lists it in [Grants#provided]; it stays the same when the provider changes
    /// @param amounts what was requested
    /// @param provider the peer ID of the member that provides it now; empty while the request waits
    record Held(String id, Map<Resource, Long> amounts, Optional<String> provider) {}

    /// @param id of a grant or of its request
    /// @throws IllegalArgumentException if it is unknown, belongs to another member or has ended; the message says
    ///     which
    Held find(String id);
}
