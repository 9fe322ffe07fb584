package network.mycelium.kubernetes.core.workload.control;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.ObjectView;
/// Stores Events once, and deletes them after an hour or above a byte limit. For one thread.

final class EventLog {
    static final long MAX_BYTES = 1 << 20;
    static final Duration LIFE = Duration.ofHours(1);

    private static final int REMEMBERED = 10_000;

    private final ObjectView view;
    private final ControllerWrites writes;
    /// When each Event was stored, the oldest first. So one that the limit has evicted does not return at once.
    private final Map<ObjectKey, Instant> recorded = new LinkedHashMap<>();

    EventLog(ObjectView view, ControllerWrites writes) {
        this.view = view;
        this.writes = writes;
    }

    /// @return whether it is new
    boolean record(JsonObject event, Instant now) {
        ObjectKey key = ObjectKey.of(event);
        if (recorded.containsKey(key)) {
            return false;
        }
        writes.ensure(event);
        recorded.put(key, now);
        if (recorded.size() > REMEMBERED) {
            recorded.remove(recorded.keySet().iterator().next());
        }
        return true;
    }

    /// It includes the Events of other controllers.
    void expire(Instant now) {
        Instant limit = now.minus(LIFE);
        recorded.values().removeIf(time -> time.isBefore(limit));
        long bytes = 0;
        for (JsonObject event : view.list(Kind.EVENT, "").stream()
                .sorted(Comparator.comparingLong(Metadata::version).reversed())
                .toList()) {
            bytes += event.toBytes().length;
            if (bytes > MAX_BYTES
                    || Instant.parse(event.text("metadata", "creationTimestamp"))
                            .isBefore(limit)) {
                writes.delete(ObjectKey.of(event), Metadata.uid(event));
            }
        }
    }
}
