package network.mycelium.libp2p;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/// Serves the inbound streams of a protocol. Register it as a service with the property [#PROTOCOL]: the protocol is
/// then offered, and connected peers are notified. When the service is unregistered, new streams are refused. Open
/// streams get a grace period (the host's `drain_seconds`) unless they are [idle][Stream#idle], and no connection is
/// closed. A stopping node waits at most 5 seconds for all its protocols together.
@ConsumerType
@FunctionalInterface
public interface ProtocolHandler {
    /// The service property that names the protocols, a `String` or `String[]`, such as `/chat/1.0.0`.
    String PROTOCOL = "libp2p.protocol";

    /// Called on a virtual thread for each stream; the stream is closed when this returns and reset when it throws.
    void handle(Stream stream) throws IOException;
}
