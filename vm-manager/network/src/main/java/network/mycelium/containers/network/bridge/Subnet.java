package network.mycelium.containers.network.bridge;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.support.address.AddressScope;

/// A range of IPv4 addresses, such as `10.96.0.0/16`.
///
/// @param first its lowest address, as a number
/// @param prefix how many bits all its addresses share, from 0 to 32
public record Subnet(int first, int prefix) {
    /// What is not the public internet: private, shared, link-local, benchmark and reserved addresses.
    public static final List<Subnet> PRIVATE = Stream.of(AddressScope.PRIVATE, AddressScope.UNROUTABLE)
            .flatMap(scope -> scope.ranges().stream())
            .filter(range -> range.first() instanceof Inet4Address)
            .map(range -> new Subnet(number(range.first()), range.prefix()))
            .toList();

    public Subnet {
        if (prefix < 0 || prefix > Integer.SIZE || (first & ~mask(prefix)) != 0) {
            throw new IllegalArgumentException("Invalid address range %s/%d".formatted(text(first), prefix));
        }
    }

    /// @param text an address and how many of its bits all share; the others do not count
    /// @throws IllegalArgumentException if it is no range of IPv4 addresses
    public static Subnet parse(String text) {
        int slash = text.indexOf('/');
        try {
            int prefix = slash < 0 ? Integer.SIZE : Integer.parseInt(text.substring(slash + 1));
            String address = slash < 0 ? text : text.substring(0, slash);
            return new Subnet(number(InetAddress.ofLiteral(address)) & mask(prefix), prefix);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Invalid address range '%s': expected CIDR notation such as 10.96.0.0/16".formatted(text), e);
        }
    }

    private static int mask(int prefix) {
        return prefix == 0 ? 0 : -1 << (Integer.SIZE - prefix);
    }

    private static int number(InetAddress address) {
        if (!(address instanceof Inet4Address)) {
            throw new IllegalArgumentException("%s is not an IPv4 address".formatted(address.getHostAddress()));
        }
        return ByteBuffer.wrap(address.getAddress()).getInt();
    }

    /// How many addresses it has, the first and the last included.
    public long size() {
        return 1L << (Integer.SIZE - prefix);
    }

    /// @param index from 0
    public InetAddress address(int index) {
        if (index < 0 || index >= size()) {
            throw new IllegalArgumentException("%s has no address %d".formatted(this, index));
        }
        try {
            return InetAddress.getByAddress(
                    ByteBuffer.allocate(4).putInt(first + index).array());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("An IPv4 address has four bytes", e);
        }
    }

    /// The part of it with a longer prefix, by its number from 0.
    Subnet part(int longer, int index) {
        return new Subnet(first + (index << (Integer.SIZE - longer)), longer);
    }

    public boolean contains(InetAddress address) {
        return address instanceof Inet4Address && (number(address) & mask(prefix)) == first;
    }

    public boolean overlaps(Subnet other) {
        int mask = mask(Math.min(prefix, other.prefix));
        return (first & mask) == (other.first & mask);
    }

    private static String text(int address) {
        return "%d.%d.%d.%d".formatted(address >>> 24, address >>> 16 & 0xff, address >>> 8 & 0xff, address & 0xff);
    }

    @Override
    public String toString() {
        return text(first) + "/" + prefix;
    }
}
