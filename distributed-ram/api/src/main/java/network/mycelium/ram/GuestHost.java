package network.mycelium.ram;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/// Prepares standbys for the guests of other nodes. A thread-safe service of the component that runs guests.
@ConsumerType
public interface GuestHost {
    /// Makes the same machine, which waits for its state.
    ///
    /// @param description as [Guest#description] gave it on the other node
    /// @throws IOException in one line for people, if it cannot be had here
    Standby standby(String name, byte[] description) throws IOException;
}
