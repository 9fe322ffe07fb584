package network.mycelium.spores.core.raft;

import java.util.random.RandomGenerator;

/// Delays an election that depends on restarted voters. A disk that went back to a snapshot looks intact, so a voter
/// that has not caught up since its start may have forgotten entries and votes. Such voters elect a leader at once only
/// if all voters agree, which proves that none has a later log. Otherwise they wait for the others first.
final class RestartWait {
    /// No ordinary election advances the term so far.
    static final long MIN_GAP = 100;

    /// In election timeouts.
    private static final int WAIT = 12;

    /// In waits: after so long without a majority, the wait begins again.
    private static final int FORGET = 6;

    private final long wait;

    private boolean restarted;
    private boolean waiting;
    private long began;
    private long lastAsked;
    private long extendedUntil = Long.MIN_VALUE;

    RestartWait(RaftConfig config) {
        this.wait = WAIT * config.electionTimeout().toMillis();
    }

    /// Whether this node's journal may lack what it has promised.
    boolean isRestarted() {
        return restarted;
    }

    void restarted(boolean now) {
        restarted = now;
    }

    /// There is a leader.
    void end() {
        waiting = false;
    }

    /// A node that may have a later log is reachable. It is not outvoted for as long as that is reported.
    ///
    /// @param round how long an election may take
    void extend(long now, long round) {
        extendedUntil = now + Math.max(wait / 2, 2 * round);
    }

    /// Whether a majority with restarted voters may elect a leader now. The first call begins the wait.
    boolean isOver(long now) {
        if (!waiting || now - lastAsked > FORGET * wait) {
            waiting = true;
            began = now;
        }
        lastAsked = now;
        // After a power cut, hosts boot at different speeds. A node that kept running has seen no such cut.
        long least = restarted ? wait : wait / 4;
        return now >= extendedUntil && now - began >= least;
    }

    /// By how much such an election advances the term. The absent voters may have used the next terms, and two entries
    /// of one index and term pass for equal. A sole voter advances less, so that a group that it
    /// forgot outranks it.
    static long gap(boolean alone, RandomGenerator random) {
        return alone ? random.nextLong(MIN_GAP, 10 * MIN_GAP) : random.nextLong(10 * MIN_GAP, 100 * MIN_GAP);
    }
}
