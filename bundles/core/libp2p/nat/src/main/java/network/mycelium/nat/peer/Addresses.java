package network.mycelium.nat.peer;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Part;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.address.AddressScope;

/// Classifies, builds and splits addresses. No method looks up a name.
public final class Addresses {
    private static final Part CIRCUIT = new Part(Protocol.P2P_CIRCUIT, "");

    private Addresses() {}

    /// Empty if the address begins with a name.
    public static Optional<InetAddress> ip(Multiaddr address) {
        Part first = address.parts().getFirst();
        return first.protocol() == Protocol.IP4 || first.protocol() == Protocol.IP6
                ? Optional.of(InetAddress.ofLiteral(first.value()))
                : Optional.empty();
    }

    public static boolean sameHost(Multiaddr one, Multiaddr other) {
        return one.parts().getFirst().equals(other.parts().getFirst());
    }

    /// Whether the address can be routed beyond one site. A name counts as public.
    public static boolean isPublic(Multiaddr address) {
        return ip(address).map(AddressScope::isPublic).orElse(true);
    }

    /// Whether an interface of this host has the IP address.
    public static boolean isLocal(Multiaddr address) throws SocketException {
        Optional<InetAddress> ip = ip(address);
        return ip.isPresent() && NetworkInterface.getByInetAddress(ip.get()) != null;
    }

    /// The addresses without a relay that reach farthest: the public ones, else the private ones, else loopback.
    /// A public IPv6 address does not displace a private IPv4 one, because a peer may have no IPv6.
    public static List<Multiaddr> widest(List<Multiaddr> addresses) {
        List<Multiaddr> direct = addresses.stream().filter(a -> !a.isRelayed()).toList();
        int best = direct.stream().mapToInt(Addresses::scope).max().orElse(0);
        int bestOther = direct.stream()
                .filter(a -> !isIpv6(a))
                .mapToInt(Addresses::scope)
                .max()
                .orElse(0);
        return direct.stream()
                .filter(a -> scope(a) == (isIpv6(a) || bestOther == 0 ? best : bestOther))
                .distinct()
                .toList();
    }

    public static boolean isIpv6(Multiaddr address) {
        return address.parts().getFirst().protocol() == Protocol.IP6;
    }

    private static int scope(Multiaddr address) {
        if (isPublic(address)) {
            return 2;
        }
        return ip(address).orElseThrow().isLoopbackAddress() ? 0 : 1;
    }

    /// `ADDRESS/p2p/RELAY/p2p-circuit`
    ///
    /// @throws IllegalArgumentException if the result has too many parts
    public static Multiaddr circuit(Multiaddr address, PeerId relay) {
        List<Part> parts = new ArrayList<>(address.of(relay).parts());
        parts.add(CIRCUIT);
        return new Multiaddr(parts);
    }

    /// The part of `ADDRESS/p2p/RELAY/p2p-circuit` that ends in the relay. Empty for any other form, such as a chain
    /// of relays.
    public static Optional<Multiaddr> relayAddress(Multiaddr circuit) {
        List<Part> parts = circuit.withoutPeer().parts();
        int last = parts.size() - 1;
        return last >= 1
                        && parts.indexOf(CIRCUIT) == last
                        && parts.get(last - 1).protocol() == Protocol.P2P
                ? Optional.of(new Multiaddr(parts.subList(0, last)))
                : Optional.empty();
    }

    public static Optional<PeerId> relay(Multiaddr circuit) {
        return relayAddress(circuit).flatMap(Multiaddr::peer);
    }

    /// Empty if the address is malformed, or has a protocol that this node does not know.
    public static Optional<Multiaddr> parse(byte[] bytes) {
        try {
            return Optional.of(Multiaddr.parse(bytes));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
