package network.mycelium.spores.core.raft;

import java.util.List;
import network.mycelium.spores.core.raft.ProposalResponse.Accepted;
import network.mycelium.spores.core.raft.ProposalResponse.Reason;
import network.mycelium.spores.core.raft.ProposalResponse.Refused;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.membership.Change;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.Message;
import network.mycelium.spores.core.raft.message.Message.AppendResponse;
import network.mycelium.spores.core.raft.message.Message.HeartbeatResponse;
import network.mycelium.spores.core.raft.message.Message.Removed;
import network.mycelium.spores.core.raft.message.Message.SnapshotResponse;
import network.mycelium.spores.core.raft.message.Message.TimeoutNow;

/// Takes commands, brings them to a majority, and steps down when it hears none.
final class Leader implements Role {
    private static final int MAX_READS = 100_000;

    private final Replica replica;
    private final Replication replication;
    private final Reads reads;
    private long firstIndex;
    private long nextHeartbeat;
    private long majorityHeard;
    private long uncommitted;
    private String successor = "";
    private long transferEnds;

    Leader(Replica replica) {
        this.replica = replica;
        this.replication = new Replication(replica);
        this.reads = new Reads(replica.now());
        this.majorityHeard = replica.now();
    }

    /// The first entry is taken however full the log is: without it nothing that waits there is ever committed.
    void begin() {
        firstIndex = append(Kind.LEADER, new byte[0]).index();
        beat();
    }

    // Time.

    @Override
    public String leader() {
        return replica.self;
    }

    @Override
    public long deadline() {
        return nextHeartbeat;
    }

    @Override
    public void tick() {
        // Responses could not be read while this node was paused.
        long pause = replica.now() - nextHeartbeat;
        if (pause > replica.config.heartbeat().toMillis()) {
            replica.timeout.delayed(pause, replica.now());
            majorityHeard = Math.min(majorityHeard + pause, replica.now());
        }
        // Stepping down protects no data, so it waits as long as the last follower does.
        if (replica.now() >= majorityHeard + 2 * replica.electionMillis() && !confirm()) {
            replica.follow(replica.term(), "");
            return;
        }
        if (!successor.isEmpty() && replica.now() >= transferEnds) {
            successor = "";
        }
        if (replica.now() >= nextHeartbeat) {
            beat();
        }
    }

    private void beat() {
        nextHeartbeat = replica.now() + replica.config.heartbeat().toMillis();
        long round = reads.beginRound(replica.now());
        replication.followers().forEach((follower, progress) -> replication.beat(follower, progress, round));
        confirm();
    }

    /// @return whether a majority answered a later round than before, or is this node alone
    private boolean confirm() {
        long before = reads.confirmedSent();
        long round = replication.round(reads.round());
        reads.confirm(round).ifPresent(sent -> replica.timeout.delayed(replica.now() - sent, replica.now()));
        if (reads.confirmedSent() > before || round == reads.round()) {
            majorityHeard = replica.now();
            return true;
        }
        return false;
    }

    List<MemberProgress> progress() {
        return replication.progress();
    }

    // Messages.

    @Override
    public void receive(String from, Message message) {
        switch (message) {
            case HeartbeatResponse response -> {
                replication.answered(from, response);
                confirm();
            }
            case AppendResponse response -> replication.receive(from, response);
            case SnapshotResponse response -> replication.receive(from, response);
            default -> {}
        }
    }

    @Override
    public void lost(String member) {
        replication.lost(member);
    }

    @Override
    public void flush() {
        advance();
        if (replica.role() != this) {
            return;
        }
        if (reads.wantRound()) {
            beat();
        }
        reads.release(replica.commit(), replica.output);
        replication.replicate();
        replication.tellCommitted();
        handOver();
    }

    /// Commits what a majority has, if the last of it is of this term (thesis, section 3.6.2).
    private void advance() {
        long index = Math.min(replication.committed(), replica.log.last());
        if (index <= replica.commit() || replica.log.term(index) != replica.term()) {
            return;
        }
        for (long i = Math.max(replica.commit() + 1, firstIndex); i <= index; i++) {
            uncommitted -= replica.log.get(i).size();
        }
        replica.commit(index);
        boolean settled = replica.memberships.latestIndex() <= index;
        if (settled && replica.configuration().isJoint()) {
            adopt(replica.configuration().leaveJoint());
        } else if (settled && !replica.configuration().votes(replica.self)) {
            resign();
        }
    }

    // Wishes.

    ProposalResponse propose(byte[] command) {
        if (!successor.isEmpty()) {
            return leaving();
        }
        if (uncommitted > 0 && uncommitted + command.length > replica.config.uncommittedBytes()) {
            return new Refused(Reason.BUSY, uncommitted + " bytes are already waiting for a majority");
        }
        // The others may commit without this node's disk, which then falls behind.
        if (replica.journal.unsyncedBytes() > replica.config.uncommittedBytes()) {
            return new Refused(
                    Reason.BUSY, replica.journal.unsyncedBytes() + " bytes are already waiting for the leader's disk");
        }
        Entry entry = append(Kind.COMMAND, command);
        return new Accepted(entry.index(), entry.term());
    }

    private ProposalResponse leaving() {
        return new Refused(Reason.BUSY, "leadership is being transferred to " + successor);
    }

    private Entry append(Kind kind, byte[] data) {
        Entry entry = replica.append(kind, data);
        uncommitted += entry.size();
        return entry;
    }

    ProposalResponse read(long id) {
        long index = Math.max(replica.commit(), firstIndex);
        if (reads.size() >= MAX_READS) {
            return new Refused(Reason.BUSY, MAX_READS + " reads are already pending");
        }
        reads.add(id, index);
        return new Accepted(index, replica.term());
    }

    ProposalResponse change(List<Change> changes) {
        if (!successor.isEmpty()) {
            return leaving();
        }
        if (replica.commit() < firstIndex || replica.memberships.latestIndex() > replica.commit()) {
            return new Refused(
                    Reason.BUSY, "the previous membership change, or this leader's first entry, is not committed yet");
        }
        Configuration now = replica.configuration();
        for (Change change : changes) {
            if (change.kind() == Change.Kind.VOTER && !now.votes(change.node()) && !isCloseBehind(change.node())) {
                return new Refused(
                        Reason.INVALID, change.node() + " must be a learner that has caught up before it votes");
            }
        }
        try {
            Entry entry = adopt(now.after(changes));
            return new Accepted(entry.index(), entry.term());
        } catch (Configuration.ChangeException e) {
            return new Refused(Reason.INVALID, e.getMessage());
        }
    }

    /// Says nothing while a change is uncommitted, because a later leader may undo it.
    void notifyRemoved(String node) {
        if (replica.commit() >= firstIndex
                && replica.memberships.latestIndex() <= replica.commit()
                && !replica.configuration().members().contains(node)) {
            replica.output.send(node, new Removed(replica.term(), replica.commit()));
        }
    }

    private boolean isCloseBehind(String node) {
        Progress progress = replication.followers().get(node);
        return progress != null
                && progress.state() == Progress.State.REPLICATE
                && progress.match() + replica.config.trailingEntries() / 2 >= replica.commit();
    }

    private Entry adopt(Configuration next) {
        Entry entry = append(Kind.CONFIGURATION, next.encode());
        replication.adopt();
        return entry;
    }

    // Succession (thesis, section 3.10).

    ProposalResponse transfer(String to) {
        if (to.equals(replica.self) || !replica.configuration().voters().contains(to)) {
            return new Refused(Reason.INVALID, to + " is not another voter of this group");
        }
        successor = to;
        transferEnds = replica.now() + replica.electionMillis();
        return new Accepted(replica.log.last(), replica.term());
    }

    /// Once the successor has all, it need not wait for silence.
    private void handOver() {
        if (!successor.isEmpty() && replication.match(successor) == replica.log.last()) {
            replica.output.send(successor, new TimeoutNow(replica.term()));
            successor = "";
        }
    }

    /// This node has left the group, so the voter with the longest log takes over.
    private void resign() {
        replica.configuration().voters().stream()
                .max(java.util.Comparator.comparingLong(replication::match))
                .ifPresent(next -> replica.output.send(next, new TimeoutNow(replica.term())));
        replica.follow(replica.term(), "");
    }
}
