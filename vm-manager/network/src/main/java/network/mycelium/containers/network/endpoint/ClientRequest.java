package network.mycelium.containers.network.endpoint;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.ServicePort;

/// A client that wants a replica.
///
/// @param port that it came to
/// @param replica the address of the only one that it wants; empty for any
record ClientRequest(ServicePort port, Optional<InetAddress> replica, Access.Source source, InetSocketAddress client) {}
