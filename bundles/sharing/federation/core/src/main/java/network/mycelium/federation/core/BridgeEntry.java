package network.mycelium.federation.core;

import java.util.List;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoWriter;

/// A bridge of a network.
///
/// @param member its peer ID in its own network
/// @param key the peer ID of the separate host that other networks connect to
/// @param addresses of that host; empty if it only dials
public record BridgeEntry(PeerId member, PeerId key, List<Multiaddr> addresses) {
    /// Bridges of one side of an agreement.
    public static final int MAX = 8;

    public static final int MAX_ADDRESSES = 8;
    private static final int MAX_BYTES = 2 << 10;

    public BridgeEntry {
        addresses = addresses.stream().limit(MAX_ADDRESSES).toList();
    }

    public byte[] toBytes() {
        var out = new ProtoWriter().bytes(1, member.bytes()).bytes(2, key.bytes());
        addresses.forEach(address -> out.bytes(3, address.bytes()));
        return out.toBytes();
    }

    public static BridgeEntry parse(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("A bridge's entry exceeds %d bytes".formatted(MAX_BYTES));
        }
        var in = new WireMessage(bytes);
        return new BridgeEntry(
                PeerId.parse(in.bytes(1)), PeerId.parse(in.bytes(2)), in.list(3, MAX_ADDRESSES, Multiaddr::parse));
    }
}
