package network.mycelium.libp2p.websocket;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Part;
import network.mycelium.libp2p.Multiaddr.Protocol;

/// A multiaddr of the form `HOST/tcp/PORT` followed by `/ws`, `/tls/ws`, `/wss` or `/tls/sni/NAME/ws`.
///
/// @param host an IP address or a DNS name
/// @param name for TLS and the `Host` header
record WebSocketAddress(Part host, int port, boolean tls, String name) {
    private static final Set<List<Protocol>> SUFFIXES = Set.of(
            List.of(Protocol.WS),
            List.of(Protocol.WSS),
            List.of(Protocol.TLS, Protocol.WS),
            List.of(Protocol.TLS, Protocol.SNI, Protocol.WS));

    static Optional<WebSocketAddress> of(Multiaddr address) {
        List<Part> parts = address.withoutPeer().parts();
        if (parts.size() < 3 || !new Multiaddr(parts.subList(0, 2)).isTcp()) {
            return Optional.empty();
        }
        List<Protocol> suffix = parts.stream().skip(2).map(Part::protocol).toList();
        if (!SUFFIXES.contains(suffix)) {
            return Optional.empty();
        }
        return Optional.of(new WebSocketAddress(
                parts.getFirst(),
                Integer.parseInt(parts.get(1).value()),
                suffix.getFirst() != Protocol.WS,
                address.value(Protocol.SNI).orElse(parts.getFirst().value())));
    }

    /// The multiaddr of one end of a socket.
    static Multiaddr ofSocket(SocketAddress socket, boolean tls) {
        return Multiaddr.parse(Multiaddr.tcp((InetSocketAddress) socket) + (tls ? "/tls/ws" : "/ws"));
    }

    /// The value of the `Host` header.
    String authority() {
        String bracketed = name.contains(":") ? "[" + name + "]" : name;
        return port == (tls ? 443 : 80) ? bracketed : bracketed + ":" + port;
    }

    /// @return at least one address
    List<InetSocketAddress> resolve() throws UnknownHostException {
        List<InetSocketAddress> all = Arrays.stream(InetAddress.getAllByName(host.value()))
                .filter(ip -> host.protocol() != (ip instanceof Inet4Address ? Protocol.DNS6 : Protocol.DNS4))
                .map(ip -> new InetSocketAddress(ip, port))
                .toList();
        if (all.isEmpty()) {
            throw new UnknownHostException(
                    host.value() + " has no address for " + host.protocol().label());
        }
        return all;
    }
}
