package network.mycelium.libp2p.provider.limits;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.provider.channel.RawWire;

/// Where a wire comes from, as far as one party can be told from another: an IPv4 address; of IPv6 the
/// first 56 bits, for a site gets all that follow them. On the own machine and link nobody gives out
/// prefixes, so there it is the whole address.
///
/// @param loopback whether it is this machine
public record Origin(long prefix, long rest, boolean loopback) {
    private static final long SITE = -1L << 8;

    /// Those who come by no address of their own cannot be told apart.
    private static final Origin UNKNOWN = new Origin(-1, -1, false);

    /// A relayed wire counts for its peer, so that the peers behind one relay do not share a limit.
    public static Origin of(RawWire wire, Optional<PeerId> peer) {
        if (!wire.remote().isRelayed()) {
            return of(wire.remote());
        }
        return peer.map(PeerId::bytes)
                .filter(id -> id.length >= 2 * Long.BYTES)
                .map(id -> ByteBuffer.wrap(id, id.length - 2 * Long.BYTES, 2 * Long.BYTES))
                .map(end -> new Origin(end.getLong(), end.getLong(), false))
                .orElse(UNKNOWN);
    }

    public static Origin of(Multiaddr address) {
        return address.value(Protocol.IP4)
                .or(() -> address.value(Protocol.IP6))
                .map(ip -> of(InetAddress.ofLiteral(ip)))
                .orElse(UNKNOWN);
    }

    private static Origin of(InetAddress address) {
        byte[] bytes = address.getAddress();
        boolean loopback = address.isLoopbackAddress();
        if (address instanceof Inet4Address) {
            return new Origin(0, ByteBuffer.wrap(bytes).getInt(), loopback);
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long high = in.getLong();
        boolean near = loopback || address.isLinkLocalAddress();
        return new Origin(near ? high : high & SITE, near ? in.getLong() : -1, loopback);
    }
}
