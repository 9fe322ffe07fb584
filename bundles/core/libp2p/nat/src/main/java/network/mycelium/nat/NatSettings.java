package network.mycelium.nat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.nat.relay.RelayServer;
import network.mycelium.node.command.Sizes;

/// The settings in effect.
///
/// @param relays each ends in its peer id
/// @param unusable the reason for each setting that is not applied, by `PID/KEY`
record NatSettings(Mode relay, RelayServer.Limits limits, List<Multiaddr> relays, Map<String, String> unusable) {
    /// When this node is a relay.
    enum Mode {
        AUTO,
        ALWAYS,
        NEVER
    }

    /// Replaces an invalid value with its default.
    static NatSettings of(NatConfig config) {
        Map<String, String> unusable = new TreeMap<>();
        Mode mode = Mode.AUTO;
        try {
            mode = Mode.valueOf(config.relay().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            unusable.put(NatConfig.PID + "/relay", "expected auto, always or never");
        }
        long bandwidth = Sizes.parse(NatConfig.BANDWIDTH);
        try {
            bandwidth = Sizes.parse(config.relay_bandwidth());
        } catch (IllegalArgumentException e) {
            unusable.put(NatConfig.PID + "/relay.bandwidth", e.getMessage());
        }
        List<Multiaddr> relays = new ArrayList<>();
        // A setting without a value has no array.
        for (String text : String.join(",", config.relays() == null ? new String[0] : config.relays())
                .split(",", -1)) {
            try {
                if (!text.isBlank()) {
                    relays.add(relay(text.strip()));
                }
            } catch (IllegalArgumentException e) {
                unusable.put(NatConfig.PID + "/relays", e.getMessage());
            }
        }
        var limits = new RelayServer.Limits(config.relay_reservations(), config.relay_circuits(), bandwidth);
        return new NatSettings(mode, limits, List.copyOf(relays), unusable);
    }

    private static Multiaddr relay(String text) {
        Multiaddr address = Multiaddr.parse(text);
        if (address.peer().isEmpty() || address.isRelayed()) {
            throw new IllegalArgumentException(
                    "Invalid relay %s: expected a direct address that ends in /p2p/ID.".formatted(text));
        }
        return address;
    }
}
