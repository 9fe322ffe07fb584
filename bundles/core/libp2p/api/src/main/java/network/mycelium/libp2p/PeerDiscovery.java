package network.mycelium.libp2p;

import java.time.Duration;
import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/// Takes what others find by themselves, as mDNS finds peers on the local network. Who finds peers tells them here and
/// dials none: whether this node wants to be connected to them is decided in one place. A service; safe from any
/// thread.
@ProviderType
public interface PeerDiscovery {
    /// Tells of a peer. Never waits for it. Tell of it again as long as it is there: this node may want it later.
    ///
    /// @param ttl how long the addresses hold
    void found(PeerId peer, List<Multiaddr> addresses, Duration ttl);
}
