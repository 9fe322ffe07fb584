package network.mycelium.libp2p.provider;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.limits.Limits;

/// Reads the node's settings as an operator writes them.
final class NodeSettings {
    private NodeSettings() {}

    static Settings of(Libp2pConfig config) {
        Settings base = Settings.DEFAULT;
        return new Settings(
                new Limits(config.max_connections(), config.max_streams(), (long) config.max_memory() << 20),
                base.transients(),
                new Limits(
                        config.max_peer_connections(),
                        config.max_peer_streams(),
                        (long) config.max_peer_memory() << 20),
                config.max_inbound_connections(),
                config.max_address_connections(),
                config.max_loopback_connections(),
                config.max_protocol_streams(),
                base.yamux(),
                config.low_water(),
                config.high_water(),
                base.grace(),
                base.handshake(),
                base.dial(),
                Duration.ofSeconds(config.heartbeat_seconds()),
                Duration.ofSeconds(config.drain_seconds()),
                base.securities(),
                base.agent());
    }

    /// In bytes a second; 0 for none.
    static long uploadLimit(Libp2pConfig config) {
        return config.max_upload_kbit() * 1000L / Byte.SIZE;
    }

    /// A setting of the shell is one text, so several values in it are divided by commas.
    static List<String> values(String[] setting) {
        return Arrays.stream(setting)
                .flatMap(text -> Arrays.stream(text.split(",")))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }
}
