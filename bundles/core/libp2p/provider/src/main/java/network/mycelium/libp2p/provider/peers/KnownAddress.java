package network.mycelium.libp2p.provider.peers;

import java.time.Instant;
import network.mycelium.libp2p.Multiaddr;

/// Where a peer may be.
///
/// @param address without the peer at its end
/// @param until when it holds no more
public record KnownAddress(Multiaddr address, Source source, Instant until) {
    /// Who said so, who knows best first.
    public enum Source {
        /// The peer itself. Holds until it says something else, for a network that was off for long must find itself.
        PEER,
        /// This node was connected to it there.
        REACHED,
        /// Somebody else.
        OTHERS
    }
}
