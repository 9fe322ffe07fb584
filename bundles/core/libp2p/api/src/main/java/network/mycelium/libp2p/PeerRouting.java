package network.mycelium.libp2p;

import java.io.IOException;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/// Finds out where a peer is, as a distributed hash table does. Register it as a service: [Host#connect] asks all of
/// them
/// where no address that it knows leads to the peer.
@ConsumerType
@FunctionalInterface
public interface PeerRouting {
    /// Called on a virtual thread, several at once, and interrupted when the answer is no longer waited for.
    ///
    /// @return where the peer is said to be; empty if nobody knows
    /// @throws IOException if nobody could be asked
    List<Multiaddr> findPeer(PeerId peer) throws IOException;
}
