package network.mycelium.libp2p;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/// Connects to peers by other means than plain TCP, such as a relay or WebSocket. Register it as a service.
///
/// The host encrypts and multiplexes each [ByteStream], and applies its gates, limits and admissions. A transport that
/// listens passes inbound streams to [Host#accept], and announces its addresses with [AddressManager#add]. When the
/// service is unregistered, the host closes all its connections.
///
/// @since 1.5
@ConsumerType
public interface Transport {
    /// Whether this transport dials or resolves an address. It must not block.
    ///
    /// @param address without a peer id at its end
    boolean supports(Multiaddr address);

    /// Looks up the addresses that a name such as `/dnsaddr/example.org` stands for. The host calls this on a virtual
    /// thread before each dial, and dials each result with the transport that supports it.
    ///
    /// @return the peer's addresses, or only the given address if [#dial] takes it as it is
    default List<Multiaddr> resolve(PeerId peer, Multiaddr address) throws IOException {
        return List.of(address);
    }

    /// Opens a stream to a peer. Called on virtual threads, several at once.
    ///
    /// @param address a supported address, without a peer id at its end
    /// @param timeout how long this call may take
    ByteStream dial(PeerId peer, Multiaddr address, Duration timeout) throws IOException;
}
