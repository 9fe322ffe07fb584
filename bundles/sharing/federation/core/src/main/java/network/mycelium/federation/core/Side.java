package network.mycelium.federation.core;

import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoWriter;

/// What one network brings to an agreement.
///
/// @param network its ID
/// @param level the highest that it allows
public record Side(String network, Level level, List<Export> exports, List<BridgeEntry> bridges) {
    public Side {
        Names.network(network);
        exports = exports.stream().distinct().toList();
        bridges = List.copyOf(bridges);
        if (exports.size() > Export.MAX) {
            throw new IllegalArgumentException(
                    "An agreement has at most %d exports, not %d.".formatted(Export.MAX, exports.size()));
        }
        if (bridges.size() > BridgeEntry.MAX) {
            throw new IllegalArgumentException(
                    "A network has at most %d bridges, not %d.".formatted(BridgeEntry.MAX, bridges.size()));
        }
    }

    public boolean hasBridge(PeerId key) {
        return bridges.stream().anyMatch(bridge -> bridge.key().equals(key));
    }

    byte[] toBytes() {
        var out = new ProtoWriter().text(1, network).varint(2, level.ordinal());
        exports.forEach(export -> out.text(3, export.toString()));
        bridges.forEach(bridge -> out.bytes(4, bridge.toBytes()));
        return out.toBytes();
    }

    static Side parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        return new Side(
                in.text(1), Level.read(in, 2), Export.read(in, 3), in.list(4, BridgeEntry.MAX, BridgeEntry::parse));
    }
}
