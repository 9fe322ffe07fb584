package network.mycelium.federation.provider.stream;

import java.io.IOException;
import java.util.List;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Operation;

/// This network's bridges, as any member uses them. A service inside this bundle while the node belongs to a network.
/// Thread-safe.
public interface Bridges {
    /// The longest request of an operation, in bytes.
    int MAX_REQUEST = 4 << 10;

    /// The agreements that both networks approved and that are in effect now, by name.
    List<Grant> grants();

    /// Opens a stream to a bridge of another network, through the nearest own bridge that is connected to it. It
    /// returns once the other side's [OperationHandler#refusal] has admitted the request.
    ///
    /// @param network this network's name for the partner, or its ID
    /// @throws RefusedException if an agreement does not allow it
    /// @throws IOException if no bridge can carry it now
    BridgeStream open(String network, Operation operation, byte[] request) throws IOException;

    /// Serves an operation for other networks, while this node is a bridge. An operation has one handler.
    ///
    /// @return closing it removes the handler, and resets its streams
    AutoCloseable handle(Operation operation, OperationHandler handler);

    /// Calls a listener after the grants or the partners' services changed. It must not block.
    AutoCloseable listen(Runnable listener);
}
