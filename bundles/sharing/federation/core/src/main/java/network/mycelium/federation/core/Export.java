package network.mycelium.federation.core;

import java.util.Arrays;
import java.util.Locale;
import network.mycelium.libp2p.multiformats.Cid;

/// Something that a network shares, written `KIND/NAME`.
///
/// @param name `NAME.NAMESPACE` of a service, a namespace, or a CID
public record Export(Kind kind, String name) {
    /// Exports of one side of an agreement.
    public static final int MAX = 256;

    /// What can be exported.
    public enum Kind {
        SERVICE(Level.DISCOVERY),
        CID(Level.DATA_SHARING),
        NAMESPACE(Level.FULL_BRIDGE);

        private final Level level;

        Kind(Level level) {
            this.level = level;
        }

        /// The lowest level at which such an export has an effect.
        public Level level() {
            return level;
        }

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Export {
        name = switch (kind) {
            case SERVICE -> Names.service(name.contains(".") ? name : name + ".default");
            case NAMESPACE -> Names.label("namespace", name);
            case CID -> Cid.parse(name).toString();
        };
    }

    /// @throws IllegalArgumentException if the text is not an export
    public static Export parse(String text) {
        String[] parts = text.split("/", 2);
        return Arrays.stream(Kind.values())
                .filter(kind -> parts.length == 2 && kind.text().equals(parts[0]))
                .findFirst()
                .map(kind -> new Export(kind, parts[1]))
                .orElseThrow(() -> new IllegalArgumentException(
                        "Invalid export \"%s\": expected service/NAME[.NAMESPACE], namespace/NAME or cid/CID."
                                .formatted(Names.printable(text))));
    }

    /// @param service `NAME.NAMESPACE`
    public boolean covers(String service) {
        return switch (kind) {
            case SERVICE -> name.equals(service);
            case NAMESPACE -> name.equals(service.substring(service.indexOf('.') + 1));
            case CID -> false;
        };
    }

    @Override
    public String toString() {
        return kind.text() + "/" + name;
    }
}
