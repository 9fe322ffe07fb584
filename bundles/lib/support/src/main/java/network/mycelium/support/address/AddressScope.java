package network.mycelium.support.address;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/// From where an IP address can be reached, by IANA's special-purpose address registries.
public enum AddressScope {
    // The first scope with a matching range decides.

    /// This host.
    LOOPBACK("127.0.0.0/8", "::1"),
    /// RFC 1918, carrier-grade NAT, and unique local IPv6 addresses.
    PRIVATE("10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7"),
    /// The ranges for examples. The internet does not route them, but laboratories use them in its place.
    DOCUMENTATION("192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24", "2001:db8::/32", "3fff::/20"),
    /// An IPv6 address by which NAT64 or 6to4 reaches an IPv4 address that [#isPublic].
    TRANSLATED("64:ff9b::/96", "2002::/16"),
    /// Link-local, multicast, benchmark and reserved addresses, those of protocols, and all that no scope lists.
    UNROUTABLE(
            "0.0.0.0/8",
            "169.254.0.0/16",
            "192.0.0.0/24",
            "192.88.99.0/24",
            "198.18.0.0/15",
            "224.0.0.0/3",
            "2001::/23"),
    /// An ordinary address on the internet.
    GLOBAL("0.0.0.0/0", "2000::/3");

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<AddressRange> ranges;

    AddressScope(String... ranges) {
        this.ranges = Stream.of(ranges).map(AddressRange::parse).toList();
    }

    /// The scope of an address.
    public static AddressScope of(InetAddress address) {
        for (AddressScope scope : values()) {
            for (AddressRange range : scope.ranges) {
                if (range.contains(address)) {
                    return scope == TRANSLATED && !isPublic(embedded(address, range)) ? UNROUTABLE : scope;
                }
            }
        }
        return UNROUTABLE;
    }

    /// The IPv4 address that follows the prefix.
    private static InetAddress embedded(InetAddress address, AddressRange range) {
        byte[] bytes = address.getAddress();
        int at = range.prefix() / Byte.SIZE;
        return InetAddress.ofLiteral((bytes[at] & 0xff) + "." + (bytes[at + 1] & 0xff) + "." + (bytes[at + 2] & 0xff)
                + "." + (bytes[at + 3] & 0xff));
    }

    /// Whether an address lies beyond this host and its site. What must be routed on the internet as it is, such as
    /// the address of a stranger in a DHT, requires [#GLOBAL] instead.
    public static boolean isPublic(InetAddress address) {
        return switch (of(address)) {
            case GLOBAL, TRANSLATED, DOCUMENTATION -> true;
            case LOOPBACK, PRIVATE, UNROUTABLE -> false;
        };
    }

    /// The ranges of this scope, without regard to the earlier scopes that take precedence.
    public List<AddressRange> ranges() {
        return ranges;
    }
}
