package network.mycelium.spores.core.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import network.mycelium.spores.core.raft.log.Snapshot;

/// What a leader knows of one follower. Always `match < next`.
///
/// | state | sends | until |
/// |---|---|---|
/// | PROBE | one message, then waits | the follower accepts one |
/// | REPLICATE | up to a window of messages, without waiting | one is refused |
/// | SNAPSHOT | one part, then waits | the follower has it all |
final class Progress {
    enum State {
        PROBE,
        REPLICATE,
        SNAPSHOT
    }

    private final Deque<Long> underWay = new ArrayDeque<>();
    private State state = State.PROBE;
    private long match;
    private long next;
    private long round;
    private long told;
    private boolean waits;
    private boolean moved;
    private Snapshot snapshot;
    private long checksum;
    private int offset;

    /// The heartbeat whose response is compared with the match of the moment when it was sent; 0 if none is.
    private long auditRound;

    private long auditMatch;

    /// When the follower last responded, and when it last had the whole log or got more of it.
    long heard;

    long advanced;

    /// Whether it responds without its log position, as earlier versions do.
    boolean outdated;
    /// Until then the last probe or snapshot chunk may still be in transit, although heartbeats have overtaken it.
    long inTransitUntil;

    /// @param next of the entry to be tried first
    Progress(long next) {
        this.next = next;
    }

    State state() {
        return state;
    }

    /// The last entry that the follower has on its disk.
    long match() {
        return match;
    }

    long next() {
        return next;
    }

    /// The last round of heartbeats that it answered.
    long round() {
        return round;
    }

    /// What it was last told to be committed.
    long told() {
        return told;
    }

    void tell(long commit) {
        told = commit;
    }

    boolean mayAppend(int window) {
        return state == State.PROBE ? !waits : state == State.REPLICATE && underWay.size() < window;
    }

    /// A message with entries up to this one was sent.
    void sent(long last) {
        if (state == State.PROBE) {
            waits = true;
        } else {
            underWay.add(last);
            next = last + 1;
        }
    }

    /// @return whether it has more than was known
    boolean accepted(long index) {
        boolean more = index > match;
        if (more || state == State.PROBE) {
            match = Math.max(match, index);
            next = Math.max(next, match + 1);
            moved = true;
            if (state == State.PROBE || state == State.SNAPSHOT && match >= snapshot.index()) {
                become(State.REPLICATE, match + 1);
            }
        }
        while (!underWay.isEmpty() && underWay.peek() <= index) {
            underWay.remove();
        }
        return more;
    }

    /// The entry before a message was not there.
    ///
    /// @param agreement the last entry on which both may agree
    void refused(long missing, long agreement) {
        boolean stale = state == State.PROBE ? missing != next - 1 : state == State.SNAPSHOT || missing <= match;
        if (!stale) {
            become(State.PROBE, Math.max(match, Math.min(missing - 1, agreement)) + 1);
        }
    }

    private void become(State then, long from) {
        state = then;
        next = from;
        waits = false;
        underWay.clear();
        snapshot = null;
    }

    /// A heartbeat was answered.
    ///
    /// @return whether nothing came of what was sent since the last one, so that it may be lost
    boolean answered(long heartbeat) {
        round = Math.max(round, heartbeat);
        boolean stuck = !moved;
        moved = false;
        return stuck;
    }

    /// A heartbeat is sent. Any response to it, or to a later one, must show all that is acknowledged now.
    void audit(long heartbeat) {
        if (auditRound == 0) {
            auditRound = heartbeat;
            auditMatch = match;
        }
    }

    /// @return the last entry that the follower must have had when it responded to this heartbeat; 0 if not known
    long audited(long heartbeat) {
        if (auditRound == 0 || heartbeat < auditRound) {
            return 0;
        }
        auditRound = 0;
        return auditMatch;
    }

    /// The follower lost entries that it had acknowledged. Nothing is known of its log any more.
    void reset(long from) {
        match = 0;
        become(State.PROBE, from);
    }

    /// Lets a probe be sent again.
    void retry() {
        waits = false;
    }

    // Snapshots.

    void begin(Snapshot sent) {
        become(State.SNAPSHOT, sent.index() + 1);
        snapshot = sent;
        checksum = sent.checksum();
        offset = 0;
    }

    Snapshot snapshot() {
        return snapshot;
    }

    long checksum() {
        return checksum;
    }

    int offset() {
        return offset;
    }

    /// The follower wants the part from here on.
    void wants(int part) {
        moved = true;
        offset = part;
    }
}
