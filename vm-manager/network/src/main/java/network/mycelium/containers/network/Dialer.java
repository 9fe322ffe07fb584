package network.mycelium.containers.network;

import java.io.IOException;
import java.time.Duration;

/// Opens streams of `/mycelium/tcp/1` to other nodes.
@FunctionalInterface
public interface Dialer {
    /// @param node as [Replica#node()] names it
    /// @param limit how long it may take
    /// @throws IOException if the node cannot be reached in time
    ByteStream open(String node, Duration limit) throws IOException;

    /// Connects to a service of another network, whose only replica is [Replica#IMPORTED].
    ///
    /// @param service its key
    default ByteStream openImported(String service, ServicePort port) throws IOException {
        throw new IOException("This node imports no services");
    }
}
