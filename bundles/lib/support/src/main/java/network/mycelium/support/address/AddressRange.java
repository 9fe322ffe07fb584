package network.mycelium.support.address;

import java.net.InetAddress;
import java.util.Arrays;

/// The IPv4 or IPv6 addresses that share a prefix.
///
/// @param prefix how many leading bits they share with `first`
public record AddressRange(InetAddress first, int prefix) {
    public AddressRange {
        if (prefix < 0 || prefix > Byte.SIZE * first.getAddress().length) {
            throw new IllegalArgumentException(
                    "Invalid prefix length %d for %s".formatted(prefix, first.getHostAddress()));
        }
    }

    /// @param text in CIDR notation, or one address
    /// @throws IllegalArgumentException if it is neither
    public static AddressRange parse(String text) {
        String[] parts = text.split("/", 2);
        InetAddress first = InetAddress.ofLiteral(parts[0]);
        return new AddressRange(
                first, parts.length == 1 ? Byte.SIZE * first.getAddress().length : Integer.parseInt(parts[1]));
    }

    /// False for an address of the other family.
    public boolean contains(InetAddress address) {
        byte[] own = first.getAddress();
        byte[] other = address.getAddress();
        if (own.length != other.length) {
            return false;
        }
        int at = Arrays.mismatch(own, other);
        return at < 0 || Byte.SIZE * at + Integer.numberOfLeadingZeros((own[at] ^ other[at]) << 24) >= prefix;
    }

    @Override
    public String toString() {
        return first.getHostAddress() + "/" + prefix;
    }
}
