package network.mycelium.mycorrhiza.mesh;

import java.time.Instant;
import java.util.List;
import network.mycelium.libp2p.PeerId;

/// Information whose signature was verified.
///
/// @param id 32 hexadecimal digits, derived from the sender and the signed bytes
/// @param created by the sender's clock
/// @param path the members that passed the packet on, starting with the sender. It is not signed. It is empty for
///     this node's own packets, and has only the sender for a packet that came by publish and subscribe
public record Packet(String id, PeerId sender, Instant created, Information information, List<PeerId> path) {
    public Packet {
        path = List.copyOf(path);
    }
}
