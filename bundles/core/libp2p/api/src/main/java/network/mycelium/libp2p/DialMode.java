package network.mycelium.libp2p;

/// The local port and the handshake role of a TCP connection that [Host#dial] opens.
///
/// @since 1.5
public enum DialMode {
    /// From a new port, as the client. A dial-back uses this, because it cannot pass through a hole that an earlier
    /// connection left in the peer's router.
    NEW_PORT,
    /// From the listening port, as the client of the handshake.
    PUNCH_AS_CLIENT,
    /// From the listening port, as the server of the handshake. The connection counts as inbound.
    PUNCH_AS_SERVER
}
