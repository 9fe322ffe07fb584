package network.mycelium.federation.provider.bridge;

import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.core.proto.Wire;

/// What a bridge reports to the members of its network.
///
/// @param links of the agreements that are not revoked
public record BridgeStatus(BridgeEntry entry, List<LinkStatus> links) {
    public Optional<LinkStatus> link(String network) {
        return links.stream().filter(link -> link.network().equals(network)).findFirst();
    }

    public Wire.BridgeStatus toWire() {
        var out = Wire.BridgeStatus.newBuilder().setEntry(entry.toWire());
        links.forEach(link -> out.addLinks(link.toWire()));
        return out.build();
    }

    public static BridgeStatus from(Wire.BridgeStatus in) {
        return new BridgeStatus(
                BridgeEntry.from(in.getEntry()),
                in.getLinksList().stream().map(LinkStatus::from).toList());
    }
}
