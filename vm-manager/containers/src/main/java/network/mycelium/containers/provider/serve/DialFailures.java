package network.mycelium.containers.provider.serve;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// The nodes to which this node could not forward a client just now. They may well be alive, if only the link between
/// the two is cut. Thread-safe.
final class DialFailures {
    private static final Duration MEMORY = Duration.ofMinutes(1);

    private final Predicate<String> isConnected;
    private final LongSupplier nanos;
    private final Map<String, Long> failed = new ConcurrentHashMap<>();

    /// @param isConnected by peer ID
    DialFailures(Predicate<String> isConnected, LongSupplier nanos) {
        this.isConnected = isConnected;
        this.nanos = nanos;
    }

    void add(String node) {
        failed.put(node, nanos.getAsLong());
    }

    /// The peer IDs.
    Set<String> nodes() {
        long now = nanos.getAsLong();
        failed.entrySet().removeIf(one -> now - one.getValue() >= MEMORY.toNanos() || isConnected.test(one.getKey()));
        return Set.copyOf(failed.keySet());
    }
}
