package network.mycelium.identity.provider.seed;

import java.time.Duration;
import network.mycelium.support.rate.Backoff;

/// When a node that misses members looks into the seed spores: soon after it lost all of them, later where it
/// lost some, and each time after twice as long, up to ten minutes. One thread at a time; times are of a clock
/// that never goes back.
final class SeedReadSchedule {
    /// So many connections are enough: members of large networks keep no more.
    static final int ENOUGH = 8;

    static final Duration ALONE = Duration.ofSeconds(3);
    static final Duration SOME = Duration.ofMinutes(1);
    static final Duration LONGEST = Duration.ofMinutes(10);

    private int connected;
    private boolean satisfied;
    private long since;
    private Duration wait = ALONE;

    SeedReadSchedule(long now) {
        this.since = now;
    }

    /// @param others how many members there are without this node
    /// @param now in nanoseconds
    /// @return whether to look now; the next time is later then
    boolean isDue(int connections, int others, long now) {
        boolean changed = satisfied || connections > connected || connections == 0 && connected > 0;
        connected = connections;
        satisfied = connections >= Math.min(others, ENOUGH);
        if (changed || satisfied) {
            since = now;
            wait = connections == 0 ? ALONE : SOME;
            return false;
        }
        if (now - since < wait.toNanos()) {
            return false;
        }
        since = now;
        wait = new Backoff(ALONE, LONGEST).next(wait);
        return true;
    }

    /// How long [#isDue] stays false unless the connections or the members change.
    Duration left(long now) {
        return satisfied ? SOME : wait.minusNanos(now - since);
    }
}
