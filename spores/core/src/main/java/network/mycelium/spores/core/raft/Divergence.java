package network.mycelium.spores.core.raft;

/// Keeps a leader from silently replacing committed entries. Raft excludes that only while no voter forgets anything: a
/// voter whose disk went back in time can help to elect a leader that lacks them.
final class Divergence {
    /// How long the commit index waits for other records, before it gets a sync of its own.
    private static final long IDLE_MILLIS = 5_000;

    private final Replica replica;

    /// The commit index in the journal, and when it was written.
    private long recorded;

    private long recordedAt;

    /// The journal's position after the last turn.
    private long flushed;

    Divergence(Replica replica, long recorded) {
        this.replica = replica;
        this.recorded = Math.min(recorded, replica.log.last());
        this.recordedAt = replica.now();
    }

    /// The last entry that this node has known to be committed, also before its start.
    long committed() {
        return Math.max(recorded, replica.commit());
    }

    /// Ends a turn. The commit index goes into the journal with other records, so that it rarely costs a sync.
    void flush() {
        long interval =
                replica.journal.written() > flushed ? replica.config.heartbeat().toMillis() : IDLE_MILLIS;
        if (replica.commit() > recorded && replica.now() - recordedAt >= interval) {
            recorded = replica.commit();
            recordedAt = replica.now();
            replica.ballot(replica.term(), replica.vote());
        }
        flushed = replica.journal.written();
    }

    /// Compares an entry of the leader's log with this one. If a committed entry cannot be in the leader's log, the
    /// application gets the whole log to retain, and this node begins again with an empty one.
    void compare(long index, long term) {
        long committed = committed();
        long own = replica.log.term(index);
        long committedTerm = replica.log.term(committed);
        boolean diverged = index > committed ? term < committedTerm : own < 0 ? term > committedTerm : term != own;
        if (diverged) {
            replica.output.dropping(replica.state(), true);
            recorded = 0;
            replica.clear();
        }
    }

    /// The leader replaces the end of the log. It may have been committed unknown to this node, if the leader was
    /// elected after a [RestartWait].
    void truncating() {
        if (replica.log.last() > 0 && replica.term() - replica.log.lastTerm() >= RestartWait.MIN_GAP) {
            replica.output.dropping(replica.state(), false);
        }
    }
}
