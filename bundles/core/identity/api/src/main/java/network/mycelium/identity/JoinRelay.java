package network.mycelium.identity;

import java.io.IOException;
import java.util.List;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ConsumerType;

/// Connects a joining node to a ticket's issuer that is behind NAT. [NetworkIdentity#join] uses the service with the
/// highest ranking. Thread-safe.
///
/// @since 3.11
@ConsumerType
public interface JoinRelay {
    /// The protocol by which a relay forwards a ticket holder. A peer may open it without being a member.
    String PROTOCOL = "/mycelium/join-relay/1.0.0";

    /// The envelope domain of a ticket's relay pass, `RelayPass` in `join.proto`.
    String PASS_DOMAIN = "mycelium-relay-pass";

    /// Connects directly or through a relay. The caller closes the connection, and those to the relays.
    ///
    /// @param addresses of the issuer, with its relay addresses
    /// @param pass the ticket's relay pass
    Connection connect(PeerId issuer, List<Multiaddr> addresses, byte[] pass) throws IOException;
}
