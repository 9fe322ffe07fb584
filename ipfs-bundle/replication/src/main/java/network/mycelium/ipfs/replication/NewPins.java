package network.mycelium.ipfs.replication;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import network.mycelium.libp2p.multiformats.Cid;

/// Knows which pins have not had the time to be replicated yet. Thread-safe.
final class NewPins {
    private static final Duration GRACE = Duration.ofMinutes(1);
    /// Two replicas through an uplink of 1 Mbit/s.
    private static final long BYTES_PER_SECOND = 64_000;

    /// When each appeared, in nanoseconds; empty for those that were there at the first look. Null before that.
    private Map<Cid, OptionalLong> appeared;

    /// @param pinned all roots that are pinned now
    synchronized void observe(Collection<Cid> pinned, long nanos) {
        Map<Cid, OptionalLong> next = HashMap.newHashMap(pinned.size());
        for (Cid root : pinned) {
            next.put(root, since(root, nanos));
        }
        appeared = next;
    }

    private OptionalLong since(Cid root, long nanos) {
        return appeared == null ? OptionalLong.empty() : appeared.getOrDefault(root, OptionalLong.of(nanos));
    }

    synchronized boolean contains(Cid root, long bytes, long nanos) {
        OptionalLong since = since(root, nanos);
        return since.isPresent()
                && Duration.ofNanos(nanos - since.getAsLong()).compareTo(GRACE.plusSeconds(bytes / BYTES_PER_SECOND))
                        < 0;
    }
}
