package network.mycelium.libp2p;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/// A host that a [HostFactory] created, with the controls that the node's own host takes from the service registry.
/// Its creator closes it. Thread-safe.
///
/// @since 1.5
@ProviderType
public interface SeparateHost extends AutoCloseable {
    /// The host. Never register it as a service: other bundles take the peers of that service for members.
    Host host();

    /// The addresses that this host announces.
    AddressManager addresses();

    /// Signs with this host's key.
    Envelopes envelopes();

    /// Listens on exactly these TCP addresses from now on. Port 0 takes the same port as last time if it is free.
    ///
    /// @throws IOException naming the addresses that cannot be used; the host listens on the others
    void listenOn(List<Multiaddr> addresses) throws IOException;

    /// Adds addresses of a peer to the peer store, without dialling it.
    ///
    /// @param ttl how long the addresses are valid
    void remember(PeerId peer, List<Multiaddr> addresses, Duration ttl);

    /// @return closing it removes the gate
    AutoCloseable addGate(ConnectionGate gate);

    /// @return closing it removes the admission
    AutoCloseable addAdmission(Admission admission);

    /// @return closing it removes the router
    AutoCloseable addRouting(PeerRouting routing);

    /// Closes all ports and connections, and ends all threads.
    @Override
    void close();
}
