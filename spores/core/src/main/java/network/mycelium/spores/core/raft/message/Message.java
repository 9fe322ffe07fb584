package network.mycelium.spores.core.raft.message;

import java.util.List;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.membership.Configuration;

/// What nodes say to each other.
///
/// | message | from | to | answer |
/// |---|---|---|---|
/// | [VoteRequest] | candidate | voters | [VoteResponse] |
/// | [Heartbeat] | leader | members | [HeartbeatResponse], which waits for no disk |
/// | [Append] | leader | members | [AppendResponse], when the entries are synced |
/// | [SnapshotChunk] | leader | a member whose next entry is gone | [SnapshotResponse]; at its end [AppendResponse] |
/// | [TimeoutNow] | leader | its successor | it stands for election |
/// | [Removed] | leader | a former member | none |
public sealed interface Message {
    /// The sender's term; of a pre-vote, the one that it would have.
    long term();

    /// Asks for a vote.
    ///
    /// @param pre whether it only asks if it would be given
    /// @param transfer whether the leader asked for this election, so that nobody protects it
    record VoteRequest(long term, long lastIndex, long lastTerm, boolean pre, boolean transfer) implements Message {}

    /// @param restarted whether the voter has not caught up with a leader since its start
    /// @param lastIndex where the vote is granted: of the voter's last entry; 0 from a version that
    /// does not send it
    /// @param lastTerm of that entry
    record VoteResponse(long term, boolean pre, boolean granted, boolean restarted, long lastIndex, long lastTerm)
            implements Message {
        public VoteResponse(long term, boolean pre, boolean granted) {
            this(term, pre, granted, false, 0, 0);
        }
    }

    /// @param commit what the follower is known to have and is committed
    /// @param round grows with each heartbeat to all; 0 for one that wants no answer
    /// @param leaderCommit what the leader has committed; 0 from a version that does not send it
    /// @param timeout the election timeout that the leader has measured, in milliseconds; 0 from such a version
    record Heartbeat(long term, long commit, long round, long leaderCommit, long timeout) implements Message {
        public Heartbeat(long term, long commit, long round) {
            this(term, commit, round, 0, 0);
        }
    }

    /// @param next one more than the follower's last index; 0 from a version that does not send it
    /// @param lastTerm of the follower's last entry
    record HeartbeatResponse(long term, long round, long next, long lastTerm) implements Message {
        public HeartbeatResponse(long term, long round) {
            this(term, round, 0, 0);
        }
    }

    /// @param previousIndex of the entry before the first one here; the follower must have it
    record Append(long term, long previousIndex, long previousTerm, List<Entry> entries, long commit)
            implements Message {}

    /// @param accepted whether the entry before was there
    /// @param index the last one that is the same on both; if not accepted, the one that was missing
    /// @param hintIndex if not accepted: where both may agree
    /// @param hintTerm the term there
    record AppendResponse(long term, boolean accepted, long index, long hintIndex, long hintTerm) implements Message {}

    /// A part of a [Snapshot].
    ///
    /// @param size of all data
    /// @param checksum CRC-32C of all data
    record SnapshotChunk(
            long term,
            long index,
            long lastTerm,
            Configuration configuration,
            long size,
            long checksum,
            int offset,
            byte[] data)
            implements Message {}

    /// @param next offset of the part that is wanted
    record SnapshotResponse(long term, long index, int next) implements Message {}

    record TimeoutNow(long term) implements Message {}

    /// @param index of a committed entry of this term, as of which the receiver is not a member
    record Removed(long term, long index) implements Message {}
}
