package network.mycelium.nat.peer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// This node's network. Everything is empty while the node belongs to none. Thread-safe.
public interface Members {
    /// In hexadecimal digits.
    Optional<String> networkId();

    /// The names of all members that are not revoked.
    Map<PeerId, String> names();

    /// The members that are alive, with the addresses that they announce.
    Map<PeerId, List<Multiaddr>> alive();
}
