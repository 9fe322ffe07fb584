package network.mycelium.testkit.hosts;

/// How a [Router] maps ports, and which inbound packets it forwards (RFC 4787). It drops all others silently.
public enum Nat {
    /// Keeps the source port. Once a host has sent from a port, anybody can reach it there.
    FULL_CONE,
    /// Keeps the source port. Only an address and port that the host has sent to can reach it.
    PORT_RESTRICTED,
    /// Takes a random port for each connection. Only the other end of that connection can reach it.
    SYMMETRIC
}
