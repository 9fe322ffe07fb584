package network.mycelium.ipfs.dht;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.Multiaddr;

/// From where an address can be reached.
public enum AddressScope {
    LOOPBACK,
    /// RFC 1918, carrier-grade NAT, and unique local IPv6 addresses.
    PRIVATE,
    PUBLIC,
    /// A DNS name, whose scope is known only after it is resolved.
    NAME,
    /// Link-local, multicast, reserved and documentation addresses, and IPv6 addresses that embed an IPv4 address.
    UNROUTABLE;

    private record Range(byte[] first, int bits, AddressScope scope) {
        static Range of(String first, int bits, AddressScope scope) {
            return new Range(InetAddress.ofLiteral(first).getAddress(), bits, scope);
        }

        boolean contains(byte[] address) {
            if (address.length != first.length) {
                return false;
            }
            int differing = Arrays.mismatch(address, first);
            return differing < 0
                    || 8 * differing + Integer.numberOfLeadingZeros((address[differing] ^ first[differing]) << 24)
                            >= bits;
        }
    }

    /// The first match decides.
    private static final List<Range> RANGES = List.of(
            Range.of("127.0.0.0", 8, LOOPBACK),
            Range.of("10.0.0.0", 8, PRIVATE),
            Range.of("172.16.0.0", 12, PRIVATE),
            Range.of("192.168.0.0", 16, PRIVATE),
            Range.of("100.64.0.0", 10, PRIVATE),
            Range.of("0.0.0.0", 8, UNROUTABLE),
            Range.of("169.254.0.0", 16, UNROUTABLE),
            Range.of("192.0.0.0", 24, UNROUTABLE),
            Range.of("192.0.2.0", 24, UNROUTABLE),
            Range.of("192.88.99.0", 24, UNROUTABLE),
            Range.of("198.18.0.0", 15, UNROUTABLE),
            Range.of("198.51.100.0", 24, UNROUTABLE),
            Range.of("203.0.113.0", 24, UNROUTABLE),
            Range.of("224.0.0.0", 3, UNROUTABLE),
            Range.of("0.0.0.0", 0, PUBLIC),
            Range.of("::1", 128, LOOPBACK),
            Range.of("fc00::", 7, PRIVATE),
            Range.of("2001::", 23, UNROUTABLE),
            Range.of("2001:db8::", 32, UNROUTABLE),
            Range.of("2002::", 16, UNROUTABLE),
            Range.of("2000::", 3, PUBLIC));

    public static AddressScope of(Multiaddr address) {
        return switch (address.parts().getFirst().protocol()) {
            case IP4, IP6 -> {
                byte[] ip = ip(address).orElseThrow().getAddress();
                for (Range range : RANGES) {
                    if (range.contains(ip)) {
                        yield range.scope;
                    }
                }
                yield UNROUTABLE;
            }
            case DNS, DNS4, DNS6, DNSADDR -> NAME;
            default -> UNROUTABLE;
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

    /// The network that one party is likely to control: an IPv4 /16 or an IPv6 /32. Each address that is not public
    /// is a network of its own.
    public static String network(Multiaddr address) {
        return ip(address)
                .filter(_ -> of(address) == PUBLIC)
                .map(ip -> HexFormat.of().formatHex(ip.getAddress(), 0, ip instanceof Inet4Address ? 2 : 4))
                .orElse(address.parts().getFirst().value());
    }
}
