package network.mycelium.mycorrhiza.core.packet;

import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.mesh.DeliveryReport;
import network.mycelium.mycorrhiza.mesh.Destination;

/// The clocks, the map and the links of a [PacketRouter]. No method blocks or calls the router.
public interface RouterHost {
    /// A monotonic clock.
    long nanos();

    /// The wall clock.
    long epochMillis();

    MeshGraph graph();

    /// The members that this node has a link to now.
    List<PeerId> neighbours();

    /// The byte budget of each link, per second.
    long bandwidth();

    boolean isMember(PeerId peer);

    /// Whether this node has what a gradient seeks at this moment. Its card may be out of date.
    boolean satisfies(Destination.Gradient gradient);

    /// Starts to send a frame, and dials if necessary. The host calls [PacketRouter#written] when it is done. A peer
    /// has one frame under way at a time.
    void write(PeerId peer, byte[] frame);

    /// Publishes an envelope to all members, whose hosts call [PacketRouter#receiveBroadcast].
    void broadcast(byte[] envelope);

    /// Queues a packet for this node's handlers.
    ///
    /// @return false if the queue is full; the router then sends no acknowledgement, and offers a retry again
    boolean deliver(SignedPacket packet, List<PeerId> path);

    /// Reports the end of a delivery.
    void finished(DeliveryReport report);

    /// Requests a call of [PacketRouter#tick] after this time at the latest.
    void wakeAfter(long nanos);
}
