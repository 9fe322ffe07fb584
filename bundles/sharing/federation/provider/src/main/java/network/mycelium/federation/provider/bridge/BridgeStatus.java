package network.mycelium.federation.provider.bridge;

import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.core.WireMessage;
import network.mycelium.wire.ProtoWriter;

/// What a bridge reports to the members of its network.
///
/// @param links of the agreements that are not revoked
public record BridgeStatus(BridgeEntry entry, List<LinkStatus> links) {
    public Optional<LinkStatus> link(String network) {
        return links.stream().filter(link -> link.network().equals(network)).findFirst();
    }

    public byte[] toBytes() {
        var out = new ProtoWriter().bytes(1, entry.toBytes());
        links.forEach(link -> out.bytes(2, link.toBytes()));
        return out.toBytes();
    }

    public static BridgeStatus parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        return new BridgeStatus(BridgeEntry.parse(in.bytes(1)), in.list(2, 2 * Agreement.MAX, LinkStatus::parse));
    }
}
