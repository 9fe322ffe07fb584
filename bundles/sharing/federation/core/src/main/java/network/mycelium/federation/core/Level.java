package network.mycelium.federation.core;

import java.util.Locale;

/// How much two networks share. Each level includes those before it.
public enum Level {
    BLOCKED,
    /// Names and health of exported services.
    DISCOVERY,
    /// TCP and UDP to exported services.
    SERVICE_ACCESS,
    /// Blocks under exported CIDs.
    DATA_SHARING,
    /// All services of exported namespaces.
    FULL_BRIDGE,
    /// Members may move.
    MIGRATION;

    public boolean includes(Level other) {
        return compareTo(other) >= 0;
    }

    public Level min(Level other) {
        return includes(other) ? other : this;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
