package network.mycelium.node.resources;

import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ProviderType;

/// Something reserved, until it is closed or its bundle stops. Thread-safe.
@ProviderType
public interface Reservation extends AutoCloseable {
    /// Which GPUs, by the paths of their devices: as many as were reserved.
    List<String> gpus();

    /// Reserves other amounts in place of these, all of them or none: then it stays as it was. GPUs that it has
    /// stay.
    ///
    /// @param amounts as for [Resources#reserve]
    /// @throws IllegalStateException if it was released, or is a grant
    void change(Map<Resource, Long> amounts) throws ResourcesException;

    /// Grants it to a member, whose workloads then reserve parts of it through [Grants]. Closing it ends the grant and
    /// notifies those workloads. A second call with the same arguments does nothing.
    ///
    /// @param id the same on every node that serves the request
    /// @param holder the member's peer ID
    /// @throws IllegalStateException if it was released, or is another grant or a part of one
    void grant(String id, String holder);

    /// Releases it; a second time does nothing.
    @Override
    void close();
}
