package network.mycelium.bft.provider.replica;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import network.mycelium.bft.core.message.JournalCodec;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.Log;

/// What a validator wrote in an epoch, and whether it may vote with that: one that lost its journal may have promised
/// something that it has forgotten. So [VoteMarks] has a mark for each epoch in which this node's key may have voted,
/// written before the first vote leaves.
///
/// A damaged journal is emptied, and its validator only observes from then on.
public final class EpochJournal {
    private static final Logger LOG = System.getLogger(EpochJournal.class.getName());

    private final Log log;
    private final VoteMarks marks;
    private final Hash epoch;
    private final Key self;
    private final boolean mayVote;
    private boolean marked;

    /// @param log of this epoch alone
    /// @param self whose votes they are
    /// @param restored of the backup from which the node came back. The key that it had then may have voted in
    ///     epochs of which that knows nothing, so it votes in none any more
    /// @throws network.mycelium.storage.StorageException if the disk fails
    public EpochJournal(Log log, VoteMarks marks, Hash epoch, Key self, Optional<Hash> restored) {
        this.log = log;
        this.marks = marks;
        this.epoch = epoch;
        this.self = self;
        // Once for each backup, with the key that the node has then: a later one has promised nothing.
        restored.filter(backup -> !marks.has(backup)).ifPresent(backup -> marks.add(backup, self));
        Optional<Boolean> votes = recorded();
        this.mayVote = votes.orElseGet(() -> !marks.has(epoch, self)
                && restored.filter(backup -> marks.has(backup, self)).isEmpty());
        if (votes.isPresent()) {
            begun();
        }
    }

    /// Whether the journal was begun by a validator that votes; empty if there is no journal.
    private Optional<Boolean> recorded() {
        try {
            Optional<Boolean> votes = Optional.empty();
            for (JournalRecord record : records()) {
                if (record instanceof JournalRecord.Begun begun) {
                    votes = Optional.of(begun.votes());
                }
            }
            return votes;
        } catch (DamagedException | IllegalArgumentException e) {
            LOG.log(
                    Level.ERROR,
                    "the journal of epoch " + epoch
                            + " is damaged: this node does not vote until a charter names it with another key",
                    e);
            // It promised something, whatever the marks say.
            begun();
            log.truncateFrom(log.first());
            return Optional.empty();
        }
    }

    Log log() {
        return log;
    }

    /// Read from the disk whenever they are gone through.
    final Iterable<JournalRecord> records() {
        return JournalCodec.decode(() -> log.records().iterator());
    }

    /// Whether this node may vote: it has all votes that it ever gave.
    public boolean mayVote() {
        return mayVote;
    }

    /// The first records are on the disk: from now on there is something to lose.
    final void begun() {
        if (!marked) {
            marks.add(epoch, self);
            marked = true;
        }
    }
}
