package network.mycelium.ipfs;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/// Bitswap with the peers of a separate host. It asks them only for what [#pin] or the gateway reads, and only after
/// the members. It never asks them for a root that the network pins. Thread-safe.
///
/// @since 1.5
@ProviderType
public interface ExternalExchange extends AutoCloseable {
    /// Finds IPNS records outside the network.
    @ConsumerType
    @FunctionalInterface
    interface NameLookup {
        /// @return the newest valid record that was found
        /// @throws IOException if nobody could be asked
        Optional<NameRecord> find(PeerId name, Duration timeout) throws IOException;
    }

    /// Fetches all that a path leads to, and pins it as [ContentStore#pin] does.
    ///
    /// @param path as for [ContentStore#open]
    /// @param name of the pin; may be empty
    /// @return the pinned root
    Cid pin(String path, String name) throws IOException;

    /// Resolves the IPNS names that the network has no record of by this lookup.
    void resolveNamesBy(NameLookup lookup);

    /// Lets the HTTP gateway read through this exchange, until it is closed or another one takes its place.
    void useForGateway();

    /// Bytes of blocks that peers received.
    long sent();

    /// Bytes of requested blocks that peers sent.
    long received();

    @Override
    void close() throws IOException;
}
