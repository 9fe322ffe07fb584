package network.mycelium.federation.core;

import static network.mycelium.support.protobuf.ProtoValues.constant;

import java.util.List;
import java.util.Locale;
import network.mycelium.federation.core.proto.Wire;

/// How open a network is: the body of the statement of the kind [Agreement#KIND] with the key [#KEY].
///
/// @param exports what any network may discover in the mode `permissive`
public record Isolation(Mode mode, List<Export> exports) {
    public static final String KEY = "isolation";
    public static final Isolation DEFAULT = new Isolation(Mode.CONTROLLED, List.of());

    /// The isolation modes.
    public enum Mode {
        /// No agreement is made or served.
        STRICT,
        /// Only agreements count.
        CONTROLLED,
        /// Also discovery without an agreement.
        PERMISSIVE;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Isolation {
        exports = exports.stream().distinct().toList();
        if (!exports.isEmpty() && mode != Mode.PERMISSIVE) {
            throw new IllegalArgumentException("Only the mode permissive has exports.");
        }
        if (exports.size() > Export.MAX || exports.stream().anyMatch(each -> each.kind() == Export.Kind.CID)) {
            throw new IllegalArgumentException(
                    "The mode permissive exports at most %d services and namespaces, and no CID."
                            .formatted(Export.MAX));
        }
    }

    /// Whether any network may see the name and health of the service `NAME.NAMESPACE`.
    public boolean reveals(String service) {
        return exports.stream().anyMatch(export -> export.covers(service));
    }

    public byte[] toBytes() {
        var out = Wire.Isolation.newBuilder().setModeValue(mode.ordinal());
        exports.forEach(export -> out.addExports(export.toString()));
        return out.build().toByteArray();
    }

    public static Isolation parse(byte[] bytes) {
        Wire.Isolation in = Parsers.ISOLATION.parse(bytes);
        return new Isolation(
                constant("mode", Mode.values(), in.getModeValue()),
                in.getExportsList().stream().map(Export::parse).toList());
    }
}
