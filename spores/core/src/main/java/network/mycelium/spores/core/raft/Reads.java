package network.mycelium.spores.core.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/// Reads that wait for proof that this node still leads (thesis, section 6.4). A round of heartbeats begins after them;
/// when
/// a majority answered it, nobody else led before the reads came. One round serves all that wait.
final class Reads {
    private record Read(long id, long round, long index) {}

    private record Round(long number, long sent) {}

    private final Deque<Read> reads = new ArrayDeque<>();
    private final Deque<Round> rounds = new ArrayDeque<>();
    private long round;
    private long confirmed;
    private long confirmedSent;

    Reads(long now) {
        confirmedSent = now;
    }

    /// @param index an entry that must be applied first
    void add(long id, long index) {
        reads.add(new Read(id, round + 1, index));
    }

    int size() {
        return reads.size();
    }

    /// Whether a round should begin now: somebody waits for it, and the one before is over.
    boolean wantRound() {
        return !reads.isEmpty() && reads.peekLast().round() > round && confirmed == round;
    }

    long beginRound(long now) {
        rounds.add(new Round(++round, now));
        return round;
    }

    long round() {
        return round;
    }

    /// @return when the oldest round began that this confirms, if there is one
    OptionalLong confirm(long number) {
        confirmed = Math.max(confirmed, number);
        OptionalLong oldest = !rounds.isEmpty() && rounds.peek().number() <= confirmed
                ? OptionalLong.of(rounds.peek().sent())
                : OptionalLong.empty();
        while (!rounds.isEmpty() && rounds.peek().number() <= confirmed) {
            confirmedSent = rounds.poll().sent();
        }
        return oldest;
    }

    /// When the last round began that a majority answered.
    long confirmedSent() {
        return confirmedSent;
    }

    /// Gives out the reads that are proven and whose entry is applied.
    void release(long applied, Raft.Output output) {
        while (!reads.isEmpty()
                && reads.peek().round() <= confirmed
                && reads.peek().index() <= applied) {
            output.readable(reads.poll().id());
        }
    }
}
