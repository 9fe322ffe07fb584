package network.mycelium.node.command;

import java.io.IOException;
import org.osgi.annotation.versioning.ProviderType;

/// Ends the node from within one of its commands, a moment later, so that the command is answered. Safe from any
/// thread.
@ProviderType
public interface NodeControl {
    void stop();

    /// Stops it and starts it again, in the same process.
    ///
    /// @throws IOException if the launcher cannot be notified; the node then keeps running
    void restart() throws IOException;
}
