package network.mycelium.federation.core;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// What a stream between two networks is for. Nothing else crosses a bridge.
public enum Operation {
    /// A TCP connection or a flow of datagrams to a service.
    SERVICE(Level.SERVICE_ACCESS),
    /// Blocks of exported content.
    BLOCKS(Level.DATA_SHARING),
    /// The move of a member.
    MIGRATE(Level.MIGRATION);

    private final Level level;

    Operation(Level level) {
        this.level = level;
    }

    /// The lowest level that allows it.
    public Level level() {
        return level;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Operation> named(String text) {
        return Arrays.stream(values()).filter(each -> each.text().equals(text)).findFirst();
    }
}
