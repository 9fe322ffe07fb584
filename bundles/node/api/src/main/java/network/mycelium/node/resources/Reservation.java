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
    /// @throws IllegalStateException if it was released
    void change(Map<Resource, Long> amounts) throws ResourcesException;

    /// Releases it; a second time does nothing.
    @Override
    void close();
}
