package network.mycelium.containers.core.mirror;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.core.mirror.FlushHistory.Position;

/// A writer's place in the history of its volume, and what it has told each copy of it.
final class WriterHistory {
    private final FlushHistory base;
    private final long version;
    private final long nonce;
    /// The last flush that was sent to each node. A copy that has a later one exposes a writer whose memory was
    /// restored from a snapshot.
    private final Map<String, Long> sent = new HashMap<>();

    /// The numbers of the last flush that was started, that is durable, and whose durability the copies were told.
    long flushes;

    long acknowledged;
    private long announced;

    /// @param base of the writer's copy at the takeover
    WriterHistory(FlushHistory base, long version, long nonce) {
        this.base = base;
        this.version = version;
        this.nonce = nonce;
    }

    private Position position(long flush) {
        return flush == 0 ? Position.NONE : new Position(version, nonce, flush);
    }

    /// The last flush, for one node.
    Request.Flush flush(String peer) {
        sent.put(peer, flushes);
        return new Request.Flush(true, position(flushes), position(acknowledged));
    }

    /// Tells that the last flush was acknowledged, which no later flush has told yet.
    Optional<Request.Flush> announcement() {
        if (announced == acknowledged || acknowledged < flushes) {
            return Optional.empty();
        }
        announced = acknowledged;
        return Optional.of(new Request.Flush(false, Position.NONE, position(acknowledged)));
    }

    /// For an open: all that a node's copy may contain.
    FlushHistory of(String peer, Request.Completeness completeness) {
        if (completeness == Request.Completeness.COMPLETE) {
            sent.put(peer, flushes);
        }
        return base.advance(position(sent.getOrDefault(peer, 0L)), position(acknowledged));
    }
}
