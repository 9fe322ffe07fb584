package network.mycelium.launcher.framework;

import java.time.Duration;

/// When to give heap back to the system. The collector does so only after it collected. A node that idles after much
/// work does not collect. One that works lets its old generation grow to the limit first, mostly by large arrays that
/// nobody needs any more. So the launcher asks once a period, and collects where that helps. Pure: the caller measures
/// and collects.
final class SpareHeap {
    static final Duration PERIOD = Duration.ofSeconds(10);
    /// Less is not worth a collection.
    private static final long WORTH = 32L << 20;
    /// An idle node stays within its young generation.
    private static final long IDLE = 6L << 20;
    /// A node that works may take so much beside twice of what the last collection left.
    private static final long GROWTH = 64L << 20;
    /// A heap with this limit or less, as on a host with 512 MB, may take only an eighth of its limit more.
    private static final long SMALL = 128L << 20;
    /// A collection that gave nothing back is tried again after so many periods, and after twice as many each time.
    private static final int FIRST_WAIT = 30;

    private static final int LAST_WAIT = 360;

    private final long least;
    private final long limit;
    private long left;
    private long lastUsed;
    private int waits;
    private int wait = FIRST_WAIT;

    /// @param least bytes that the heap has at the start, and keeps
    /// @param limit bytes that it can grow to
    SpareHeap(long least, long limit) {
        this.least = least;
        this.limit = limit;
        this.left = least;
    }

    /// Whether to collect now.
    ///
    /// @param taken bytes that the heap has from the system
    /// @param used bytes of it that hold objects, dead ones included
    boolean isDue(long taken, long used) {
        boolean idle = Math.abs(used - lastUsed) < IDLE;
        lastUsed = used;
        if (taken - left > (limit <= SMALL ? limit / 8 : left + GROWTH)) {
            return true;
        }
        if (waits > 0) {
            waits--;
            return false;
        }
        return idle && taken >= least + WORTH;
    }

    /// @param before bytes that the heap had
    /// @param after what it has now
    /// @param used what holds objects now
    void collected(long before, long after, long used) {
        lastUsed = used;
        left = after;
        if (before - after >= WORTH) {
            wait = FIRST_WAIT;
        } else {
            waits = wait;
            wait = Math.min(2 * wait, LAST_WAIT);
        }
    }
}
