package network.mycelium.mycorrhiza.mesh;

import org.osgi.annotation.versioning.ConsumerType;

/// Receives the packets that are addressed to this node. Register it as a service with the property [#TYPE].
///
/// Each handler has its own thread and queue, and gets each packet at most once. A call that throws is logged, and
/// one that takes more than 30 seconds is interrupted. Neither affects other handlers or forwarding.
@ConsumerType
@FunctionalInterface
public interface InformationHandler {
    /// The service property with the packet types, a `String` or `String[]`. Without it the handler gets all types.
    String TYPE = "information.type";

    /// Processes one packet.
    void handle(Packet packet) throws Exception;
}
