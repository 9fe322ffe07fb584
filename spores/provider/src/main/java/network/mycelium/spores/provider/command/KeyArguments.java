package network.mycelium.spores.provider.command;

import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.parsedBy;

import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.core.store.Election;
import network.mycelium.spores.core.store.SystemKeys;

/// Parses what the commands on keys have in common.
final class KeyArguments {
    static final ValueType KEY = parsedBy(KeyArguments::key);
    static final ValueType REVISION = integer(0, Long.MAX_VALUE);

    private KeyArguments() {}

    /// @throws UsageException if it names one of the store's own keys
    static String key(String key) {
        if (key.compareTo(SystemKeys.ALL.from()) >= 0) {
            throw new UsageException("Keys that begin with U+FFFF are the store's own.");
        }
        return key;
    }

    static Range range(Arguments a) {
        String key = a.text("KEY");
        return a.has("--prefix") ? Range.prefix(key) : Range.of(key);
    }

    /// Whether a key only mirrors a place in a lock's queue. Commands show those as locks.
    static boolean isLock(KeyValue key) {
        return Election.belongsTo(key.key(), key.session());
    }
}
