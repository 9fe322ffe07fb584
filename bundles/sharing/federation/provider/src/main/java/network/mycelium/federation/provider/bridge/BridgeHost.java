package network.mycelium.federation.provider.bridge;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;

/// The separate host of a bridge.
public interface BridgeHost extends AutoCloseable {
    Host host();

    /// The addresses that agreements list for it.
    List<Multiaddr> addresses();

    /// Adds a gate for as long as the host is open.
    void gate(ConnectionGate gate);

    /// Why it does not listen on all configured addresses.
    default Optional<String> problem() {
        return Optional.empty();
    }

    @Override
    void close();

    /// Opens the host when the node becomes a bridge.
    interface Factory {
        BridgeHost open() throws IOException;
    }
}
