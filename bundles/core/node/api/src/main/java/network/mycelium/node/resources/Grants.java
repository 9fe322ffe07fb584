package network.mycelium.node.resources;

import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ProviderType;

/// The reservations of this node that are granted to members, by [Reservation#grant]. A workload that runs in a grant
/// reserves a part of it, so the inventory counts that capacity once. Each bundle has a service object of its own, and
/// its parts are released when the bundle stops. Thread-safe.
@ProviderType
public interface Grants {
    /// A directive whose selector has this label, with a grant's ID as its value, selects the member that provides the
    /// grant to one of the directive's signers. To an earlier release it is a label that no member has.
    String LABEL = "mycelium.grant";

    /// @param id unique among the grants of its holder
    /// @param holder the peer ID of the member that may use it
    /// @param amounts all of the grant, including the parts in use
    record Provided(String id, String holder, Map<Resource, Long> amounts) {}

    /// The grants that this node provides now, the oldest first.
    List<Provided> provided();

    /// Reserves a part of a grant, all of it or nothing. If the grant ends first, the part counts as an ordinary
    /// reservation until it is closed.
    ///
    /// @param purpose as for [Resources#reserve]
    /// @param amounts as for [Resources#reserve]
    /// @param onEnd called once if the grant ends before the part is closed; it must not block
    /// @throws ResourcesException if the grant has less left
    /// @throws java.util.NoSuchElementException if the grant has ended
    Reservation reserveIn(Provided grant, String purpose, Map<Resource, Long> amounts, Runnable onEnd)
            throws ResourcesException;
}
