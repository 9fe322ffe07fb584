package network.mycelium.federation.core;

import static network.mycelium.support.protobuf.ProtoValues.constant;

import java.util.List;
import network.mycelium.federation.core.proto.Wire;
import network.mycelium.libp2p.PeerId;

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

    Wire.Side toWire() {
        var out = Wire.Side.newBuilder().setNetwork(network).setLevelValue(level.ordinal());
        exports.forEach(export -> out.addExports(export.toString()));
        bridges.forEach(bridge -> out.addBridges(bridge.toWire()));
        return out.build();
    }

    static Side from(Wire.Side in) {
        return new Side(
                in.getNetwork(),
                constant("level", Level.values(), in.getLevelValue()),
                in.getExportsList().stream().map(Export::parse).toList(),
                in.getBridgesList().stream().map(BridgeEntry::from).toList());
    }
}
