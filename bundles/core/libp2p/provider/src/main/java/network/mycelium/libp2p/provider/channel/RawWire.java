package network.mycelium.libp2p.provider.channel;

import java.io.IOException;
import java.util.Optional;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// A wire as its transport gives it, not encrypted yet: what security and muxer are put upon.
public interface RawWire extends Wire {
    /// This end, without a peer.
    Multiaddr local();

    /// The other end, without a peer.
    Multiaddr remote();

    /// Who is at the other end according to the transport, such as a relay.
    default Optional<PeerId> claimedPeer() {
        return Optional.empty();
    }

    /// Closes it, and drops what the peer has not acknowledged.
    default void reset() throws IOException {
        close();
    }
}
