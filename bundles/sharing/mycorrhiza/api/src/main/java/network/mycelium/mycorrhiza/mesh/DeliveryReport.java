package network.mycelium.mycorrhiza.mesh;

import java.util.List;
import network.mycelium.libp2p.PeerId;

/// The acknowledgements of a packet that this node sent. An acknowledgement means that the member has verified and
/// queued the packet. It does not report the result of a handler.
///
/// @param id the packet's ID
/// @param delivered the members that acknowledged, sorted
/// @param unreached the expected members that have not acknowledged, sorted. A gradient expects no particular member
/// @param retries how often the packet was sent again, from 0 to 3
/// @param finished whether the sender has stopped waiting; at once for a packet without acknowledgements
public record DeliveryReport(String id, List<PeerId> delivered, List<PeerId> unreached, int retries, boolean finished) {
    public DeliveryReport {
        delivered = List.copyOf(delivered);
        unreached = List.copyOf(unreached);
    }

    /// Whether at least one member acknowledged, and no expected member is missing.
    public boolean complete() {
        return !delivered.isEmpty() && unreached.isEmpty();
    }
}
