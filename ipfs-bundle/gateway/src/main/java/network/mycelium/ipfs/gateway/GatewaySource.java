package network.mycelium.ipfs.gateway;

import java.time.Duration;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.exchange.BlockSession;

/// Where the gateway gets blocks and IPNS records. Thread-safe.
public interface GatewaySource {
    /// Opens the source of one request.
    ///
    /// @param timeout for a block; zero reads only local blocks
    BlockSession open(Duration timeout);

    /// Resolves `/ipns/KEY`.
    NameResolver keys();
}
