package network.mycelium.spores.core.raft;

import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import network.mycelium.spores.core.raft.ProposalResponse.Reason;
import network.mycelium.spores.core.raft.ProposalResponse.Refused;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Change;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.Message;
import network.mycelium.spores.core.raft.message.Message.Append;
import network.mycelium.spores.core.raft.message.Message.Heartbeat;
import network.mycelium.spores.core.raft.message.Message.HeartbeatResponse;
import network.mycelium.spores.core.raft.message.Message.Removed;
import network.mycelium.spores.core.raft.message.Message.SnapshotChunk;
import network.mycelium.spores.core.raft.message.Message.VoteRequest;
import network.mycelium.spores.core.raft.message.Message.VoteResponse;

/// One node of a Raft group as a state machine: events come in, effects go out by [Output]. The package's page explains
/// the
/// protocol.
///
/// The caller gives it what happened, any number of events, and then calls [#flush()]: entries that came together are
/// written and sent together. Time is in milliseconds of a clock that need not show the time of day.
///
/// Threading: one call at a time, and none from within [Output].
public final class Raft {
    /// What a node asks for.
    public interface Output {
        /// Writes records at the end of the journal and syncs them, without waiting; [Raft#synced] is told when they
        /// are on
        /// the disk. If that fails, the node must stop: it may not take part with less than it promised.
        ///
        /// @param position of the last of them; the first record ever has position 1 since the node started
        void persist(List<JournalRecord> records, long position);

        /// Records up to a position are not needed any more.
        void discard(long position);

        /// Sends without waiting. Messages may be lost, doubled and late.
        void send(String to, Message message);

        /// Applies entries, in their order.
        void commit(List<Entry> entries);

        /// Replaces the application's state.
        void restore(Snapshot snapshot);

        /// A read may be answered once all that was committed so far is applied.
        void readable(long read);

        /// Who leads, or who belongs to the group, is not as before. What this node accepted as the leader of an
        /// earlier
        /// term and was not told the end of has an unknown outcome.
        void changed(Status status);

        /// A follower has lost entries that it acknowledged. The leader sends them again by itself.
        default void rolledBack(String member, long acknowledged, long last) {}

        /// The leader's log is about to replace entries that may have been acknowledged, because a voter's disk went
        /// back in time. Retain them durably before returning, or throw, which must stop the node.
        ///
        /// @param committed whether that is certain
        default void dropping(DurableState state, boolean committed) {}

        /// A committed configuration lacks this node, although the one in its log has it.
        default void removed() {}
    }

    /// @param leads whether this node does
    /// @param leader empty if it is not known
    public record Status(boolean leads, String leader, long term, Configuration configuration) {}

    /// Elections alone never take a member so many terms ahead of another. A message that says so would use up all
    /// terms
    /// that there are.
    static final long MAX_TERMS_AHEAD = 1 << 26;

    private final Replica replica;

    /// @param self this node's name in the group. Who lost its journal must come back under another name: it may have
    ///     voted, and promised to keep entries
    /// @param state from [DurableState#replay]; the application must have its snapshot already
    public Raft(String self, RaftConfig config, DurableState state, RandomGenerator random, long now, Output output) {
        this.replica = new Replica(self, config, state, random, now, output);
    }

    // Events.

    /// The journal comes from a disk, which may have gone back in time. Until this node has caught up with a leader,
    /// an election that depends on its vote first waits for all voters. Call it before any other event.
    public void restarted() {
        replica.restart.restarted(true);
    }

    /// Extends that wait by some seconds: a node that may have a later log is reachable.
    public void extendRestartWait(long now) {
        replica.now(now);
        replica.restart.extend(replica.now(), replica.electionMillis());
    }

    /// When [#tick] is wanted at the latest, unless something happens before.
    public long deadline() {
        return replica.role().deadline();
    }

    public void tick(long now) {
        replica.now(now);
        replica.role().tick();
    }

    /// The connection to a member broke, which says that its process may have ended. It may live all the same; then
    /// this
    /// costs nothing but some messages.
    public void lost(String member, long now) {
        replica.now(now);
        replica.timeout.lost(member);
        replica.role().lost(member);
    }

    /// Records up to a position are on the disk.
    public void synced(long position, long now) {
        replica.now(now);
        replica.journal.synced(position);
    }

    /// Ends a turn: what came of its events is written and sent.
    public void flush() {
        replica.role().flush();
        replica.flush();
    }

    public void receive(String from, Message message, long now) {
        replica.now(now);
        if (isOutOfReach(message.term())) {
            return;
        }
        if (message instanceof Heartbeat heartbeat && heartbeat.round() > 0) {
            replica.timeout.beat(from, heartbeat.term(), replica.now());
        } else {
            replica.timeout.heard(from, message.term(), replica.now());
        }
        if (message instanceof Removed removed) {
            checkRemoval(removed);
        } else if (message.term() < replica.term()) {
            refuseOld(from, message);
        } else if (message instanceof VoteRequest request) {
            vote(from, request);
        } else {
            boolean mayNotCount = message instanceof VoteResponse response && response.pre() && response.granted();
            if (message.term() > replica.term() && !mayNotCount) {
                replica.follow(message.term(), "");
            }
            if (isOfLeader(message) && !replica.role().leader().equals(from)) {
                replica.follow(replica.term(), from);
            }
            replica.role().receive(from, message);
        }
    }

    /// A late notice is void if this node has joined again since.
    private void checkRemoval(Removed removed) {
        if (replica.log.lastTerm() < removed.term() || replica.memberships.latestIndex() <= removed.index()) {
            replica.output.removed();
        }
    }

    /// Who joins has seen no term yet, and takes any.
    private boolean isOutOfReach(long term) {
        return term - replica.term() > MAX_TERMS_AHEAD
                && !replica.configuration().members().isEmpty();
    }

    private static boolean isOfLeader(Message message) {
        return message instanceof Heartbeat || message instanceof Append || message instanceof SnapshotChunk;
    }

    /// Tells an old leader, or a node that would stand, that there is a later term. Else a node that is ahead could
    /// neither
    /// win nor follow.
    private void refuseOld(String from, Message message) {
        if (message instanceof VoteRequest request) {
            replica.output.send(from, new VoteResponse(replica.term(), request.pre(), false));
        } else if (isOfLeader(message)) {
            replica.journal.whenSynced(() -> replica.output.send(from, new HeartbeatResponse(replica.term(), 0)));
        }
    }

    private void vote(String from, VoteRequest request) {
        // A leader that asks for votes has stepped down.
        if (!request.transfer()
                && replica.hasLiveLeader()
                && !from.equals(replica.role().leader())) {
            return;
        }
        if (!request.pre() && request.term() > replica.term()) {
            replica.follow(request.term(), "");
        }
        boolean free = request.pre()
                ? request.term() > replica.term()
                : replica.vote().equals(from)
                        || replica.vote().isEmpty() && replica.role().leader().isEmpty();
        if (!free || replica.log.isAfter(request.lastIndex(), request.lastTerm())) {
            replica.output.send(from, new VoteResponse(replica.term(), request.pre(), false));
        } else if (request.pre()) {
            replica.output.send(from, grant(request));
            replica.role().preVoteGranted();
        } else {
            replica.ballot(request.term(), from);
            replica.follow(request.term(), "");
            VoteResponse granted = grant(request);
            replica.journal.whenSynced(() -> replica.output.send(from, granted));
        }
    }

    private VoteResponse grant(VoteRequest request) {
        return new VoteResponse(
                request.term(),
                request.pre(),
                true,
                replica.restart.isRestarted(),
                replica.log.last(),
                replica.log.lastTerm());
    }

    // Wishes.

    /// Proposes a command. It is accepted by a leader alone, and comes about when [Output#commit] brings it.
    ///
    /// @param command must not be changed
    public ProposalResponse propose(byte[] command) {
        return asLeader(leader -> leader.propose(command));
    }

    /// Asks to read what is newest; [Output#readable] says when.
    public ProposalResponse read(long id, long now) {
        replica.now(now);
        return asLeader(leader -> leader.read(id));
    }

    /// Changes the group. One voter comes or goes by itself; several change by way of a joint configuration, which ends
    /// by
    /// itself. A new voter must be a learner that has caught up.
    public ProposalResponse change(List<Change> changes) {
        return asLeader(leader -> leader.change(changes));
    }

    /// Informs a node that still takes itself for a member, if this node leads and a committed change has removed it.
    public void notifyRemoved(String node) {
        if (replica.role() instanceof Leader leader) {
            leader.notifyRemoved(node);
        }
    }

    /// Gives the leadership to another voter, within an election time-out or not at all.
    public ProposalResponse transfer(String to, long now) {
        replica.now(now);
        return asLeader(leader -> leader.transfer(to));
    }

    /// Asks for the leadership though a leader may live, for a voter that must change the group before it goes. Nobody
    /// else should: it costs the others an election.
    public void takeOver(long now) {
        replica.now(now);
        boolean stands = replica.role() instanceof Candidate candidate && !candidate.isPreVote();
        if (stands || replica.role() instanceof Leader || !replica.mayStand()) {
            return;
        }
        if (replica.restart.isRestarted() && replica.isSoleVoter() && replica.log.lastTerm() > 0) {
            replica.standAfterGap();
        } else {
            replica.stand(false, true);
        }
    }

    private ProposalResponse asLeader(Function<Leader, ProposalResponse> wish) {
        if (replica.role() instanceof Leader leader) {
            return wish.apply(leader);
        }
        String known = replica.role().leader();
        return new Refused(Reason.NOT_LEADER, known.isEmpty() ? "there is no leader now" : known + " is the leader");
    }

    // State.

    /// Puts the application's state in place of the log up to an entry.
    ///
    /// @param index the last entry that is in it
    public void compact(long index, byte[] data) {
        replica.compact(index, data);
    }

    /// Bytes of the log since the last snapshot, with what is kept for late followers.
    public long logBytes() {
        return replica.log.bytes();
    }

    public long committed() {
        return replica.commit();
    }

    /// Index of the last entry that this node has, committed or not.
    public long last() {
        return replica.log.last();
    }

    /// Term of that entry.
    public long lastTerm() {
        return replica.log.lastTerm();
    }

    /// A leader knows the progress of all members, any other node only its own.
    public List<MemberProgress> progress(long now) {
        replica.now(now);
        return replica.role() instanceof Leader leader
                ? leader.progress()
                : List.of(new MemberProgress(replica.self, replica.log.last(), 0, 0, false));
    }

    /// For how long this node has lacked entries that it knows to be committed; 0 if it lacks none.
    public long behindMillis() {
        return replica.behindMillis();
    }

    /// The present election timeout, which follows the measured delays.
    public long electionMillis() {
        return replica.electionMillis();
    }

    public Status status() {
        return replica.status();
    }
}
