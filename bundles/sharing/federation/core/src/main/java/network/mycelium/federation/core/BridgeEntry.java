package network.mycelium.federation.core;

import com.google.protobuf.ByteString;
import java.util.List;
import network.mycelium.federation.core.proto.Wire;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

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

    public Wire.BridgeEntry toWire() {
        var out = Wire.BridgeEntry.newBuilder()
                .setMember(ByteString.copyFrom(member.bytes()))
                .setKey(ByteString.copyFrom(key.bytes()));
        addresses.forEach(address -> out.addAddresses(ByteString.copyFrom(address.bytes())));
        return out.build();
    }

    public static BridgeEntry from(Wire.BridgeEntry in) {
        if (in.getSerializedSize() > MAX_BYTES) {
            throw new IllegalArgumentException("A bridge's entry exceeds %d bytes".formatted(MAX_BYTES));
        }
        return new BridgeEntry(
                PeerId.parse(in.getMember().toByteArray()),
                PeerId.parse(in.getKey().toByteArray()),
                in.getAddressesList().stream()
                        .map(address -> Multiaddr.parse(address.toByteArray()))
                        .toList());
    }
}
