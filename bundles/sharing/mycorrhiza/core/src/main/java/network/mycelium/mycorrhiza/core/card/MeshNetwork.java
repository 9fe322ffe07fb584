package network.mycelium.mycorrhiza.core.card;

import java.util.List;
import network.mycelium.libp2p.PeerId;

/// The network as a [MeshMember] uses it. No method blocks or calls the member.
public interface MeshNetwork {
    /// Sends a request. The outcome goes to [MeshMember#answered] or [MeshMember#failed] later.
    void call(PeerId peer, CardExchange request);

    /// Sends cards without retry.
    void push(PeerId peer, List<SignedCard> cards);

    /// Protects the connection to a peer from trimming; 0 ends that.
    void tag(PeerId peer, int weight);

    /// The byte counters of the connections to a peer.
    Traffic traffic(PeerId peer);

    /// What is known of a peer without asking it.
    Reach reach(PeerId peer);

    /// Bytes received and sent.
    record Traffic(long in, long out) {}

    /// Whether a peer is connected, and whether it then offers the card protocol.
    enum Reach {
        MESH,
        NO_MESH,
        NOT_CONNECTED
    }
}
