package network.mycelium.spores.provider.raft;

import java.util.HashMap;
import java.util.Map;

/// Detects two processes with one member name, as when a copy of a node's home runs beside it. A process writes to
/// one stream at a time and never returns to an earlier one, so messages on an earlier stream come from another.
///
/// Time is handed in, in milliseconds. Thread-safe.
final class CloneDetector {
    /// The last messages of a broken stream may overlap with the first of the next one, but not for so long.
    static final long OVERLAP_MILLIS = 5_000;

    /// Without a further sign for so long, the copy has gone.
    static final long MEMORY_MILLIS = 15_000;

    /// @param stream the latest one
    /// @param used when that was last used
    /// @param first when an earlier stream was first used after it began; -1 if never
    /// @param last when one was last used
    private record Sender(long stream, long used, long first, long last) {}

    private final Map<String, Sender> senders = new HashMap<>();

    /// @param stream greater for each stream that is opened later
    synchronized void received(String member, long stream, long now) {
        Sender known = senders.get(member);
        if (known == null || stream > known.stream()) {
            senders.put(member, new Sender(stream, now, -1, -1));
        } else if (stream == known.stream()) {
            senders.put(member, new Sender(stream, now, known.first(), known.last()));
        } else {
            long first = known.first() < 0 ? now : known.first();
            senders.put(member, new Sender(known.stream(), known.used(), first, now));
        }
    }

    synchronized void closed(String member, long stream) {
        senders.computeIfPresent(member, (name, known) -> known.stream() == stream ? null : known);
    }

    synchronized boolean isCloned(String member, long now) {
        Sender known = senders.get(member);
        return known != null
                && known.first() >= 0
                && Math.min(known.used(), known.last()) - known.first() >= OVERLAP_MILLIS
                && now - Math.min(known.used(), known.last()) < MEMORY_MILLIS;
    }
}
