package network.mycelium.ipfs.dht;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.Optional;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.support.address.AddressScope;

/// Classifies the addresses of strangers. The scope of a name is known only after it is resolved.
public final class DhtAddresses {
    private DhtAddresses() {}

    /// False for a name.
    public static boolean isIn(Multiaddr address, AddressScope scope) {
        return ip(address).map(AddressScope::of).equals(Optional.of(scope));
    }

    /// Whether the internet routes it as it is. An IPv6 address that embeds an IPv4 one would evade [#network].
    public static boolean isGlobal(Multiaddr address) {
        return isIn(address, AddressScope.GLOBAL);
    }

    public static boolean isName(Multiaddr address) {
        return switch (address.parts().getFirst().protocol()) {
            case DNS, DNS4, DNS6, DNSADDR -> true;
            default -> false;
        };
    }

    /// The IP address at the start of an address.
    public static Optional<InetAddress> ip(Multiaddr address) {
        Multiaddr.Part first = address.parts().getFirst();
        return switch (first.protocol()) {
            case IP4, IP6 -> Optional.of(InetAddress.ofLiteral(first.value()));
            default -> Optional.empty();
        };
    }

    /// The network that one party is likely to control: an IPv4 /16 or an IPv6 /32. Each address that is not global
    /// is a network of its own.
    public static String network(Multiaddr address) {
        return ip(address)
                .filter(_ -> isGlobal(address))
                .map(ip -> HexFormat.of().formatHex(ip.getAddress(), 0, ip instanceof Inet4Address ? 2 : 4))
                .orElse(address.parts().getFirst().value());
    }
}
