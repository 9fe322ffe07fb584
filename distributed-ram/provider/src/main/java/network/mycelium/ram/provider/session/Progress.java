package network.mycelium.ram.provider.session;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import network.mycelium.ram.Replica;

/// How far the epochs of a guest are, and how long they take. One thread at a time; time in microseconds.
final class Progress {
    private record Ended(long mark, long begun, long ended) {}

    private final Map<Long, Ended> waiting = new HashMap<>();
    private final Recent held = new Recent();
    private long begun;
    private long bytes;
    private long lag;

    /// Counts data towards the current epoch.
    void add(int size) {
        bytes += size;
    }

    /// Of the current epoch.
    long bytes() {
        return bytes;
    }

    /// @param mark of what the guest has sent until the end of the epoch
    void end(long epoch, long mark, long now) {
        if (epoch > 0) {
            waiting.put(epoch, new Ended(mark, begun, now));
        }
        begun = now;
        bytes = 0;
    }

    /// The backup has an epoch.
    ///
    /// @return up to which mark all may go; empty after the first copy
    OptionalLong committed(long epoch, long now) {
        Ended ended = waiting.remove(epoch);
        if (ended == null) {
            return OptionalLong.empty();
        }
        lag = now - ended.ended();
        held.add(now - ended.begun());
        return OptionalLong.of(ended.mark());
    }

    Duration lag() {
        return Duration.ofNanos(lag * 1_000);
    }

    Replica.Times held() {
        return held.percentiles();
    }
}
