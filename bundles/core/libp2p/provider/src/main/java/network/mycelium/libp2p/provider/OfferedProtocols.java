package network.mycelium.libp2p.provider;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.ProtocolHandler;

/// Takes a protocol's handler into use, for all the protocols that its registration names.
final class OfferedProtocols {
    private static final Logger LOG = System.getLogger(OfferedProtocols.class.getName());

    private OfferedProtocols() {}

    /// @return closing it takes all of them back
    static AutoCloseable take(Host host, ProtocolHandler handler, Map<String, Object> properties) {
        List<String> protocols = names(properties.get(ProtocolHandler.PROTOCOL));
        if (protocols.isEmpty()) {
            LOG.log(
                    Level.ERROR,
                    "a protocol handler names no protocol; register it with the property {0}",
                    ProtocolHandler.PROTOCOL);
        }
        List<AutoCloseable> all = new ArrayList<>();
        for (String protocol : protocols) {
            try {
                all.add(host.handle(protocol, handler));
            } catch (IllegalStateException e) {
                LOG.log(Level.ERROR, e.getMessage() + "; the later one is not used");
            }
        }
        return () -> {
            for (AutoCloseable offer : all) {
                offer.close();
            }
        };
    }

    private static List<String> names(Object property) {
        return switch (property) {
            case String one -> List.of(one);
            case String[] several -> List.of(several);
            case null, default -> List.of();
        };
    }
}
