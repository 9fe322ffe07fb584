package network.mycelium.spores.core.raft;

import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.message.Message;
import network.mycelium.spores.core.raft.message.Message.Append;
import network.mycelium.spores.core.raft.message.Message.AppendResponse;
import network.mycelium.spores.core.raft.message.Message.Heartbeat;
import network.mycelium.spores.core.raft.message.Message.HeartbeatResponse;
import network.mycelium.spores.core.raft.message.Message.SnapshotChunk;
import network.mycelium.spores.core.raft.message.Message.SnapshotResponse;
import network.mycelium.spores.core.raft.message.Message.TimeoutNow;

/// Takes the leader's log, and stands for election when it hears nothing.
final class Follower implements Role {
    private final Replica replica;
    private final String leader;
    private long deadline;
    /// Whether a pause of this node may still extend the present silence.
    private boolean mayExtend;
    private SnapshotAssembly assembly;

    Follower(Replica replica, String leader) {
        this.replica = replica;
        this.leader = leader;
        restartTimer();
    }

    private void restartTimer() {
        deadline = leader.isEmpty() ? replica.retryDeadline() : replica.electionDeadline();
        mayExtend = true;
    }

    @Override
    public String leader() {
        return leader;
    }

    @Override
    public long deadline() {
        return deadline;
    }

    @Override
    public void tick() {
        if (replica.now() < deadline) {
            return;
        }
        if (mayExtend
                && !leader.isEmpty()
                && replica.now() - deadline > replica.config.heartbeat().toMillis()) {
            // This node was paused, so the leader's messages may be waiting to be read.
            restartTimer();
            mayExtend = false;
        } else if (replica.mayStand()) {
            replica.stand(true, false);
        } else if (leader.isEmpty()) {
            restartTimer();
        } else {
            // A learner cannot stand, but must not report a leader that it no longer hears.
            replica.follow(replica.term(), "");
        }
    }

    @Override
    public void lost(String member) {
        if (member.equals(leader)) {
            replica.leaderLost();
            deadline = replica.soon();
            mayExtend = false;
        }
    }

    private void hear() {
        replica.leaderHeard();
        restartTimer();
    }

    @Override
    public void receive(String from, Message message) {
        switch (message) {
            case Heartbeat heartbeat -> {
                replica.timeout.adopt(heartbeat.timeout());
                hear();
                heartbeat(from, heartbeat);
            }
            case Append append -> {
                hear();
                append(from, append);
            }
            case SnapshotChunk chunk -> {
                hear();
                assemble(from, chunk);
            }
            case TimeoutNow now -> {
                if (replica.mayStand()) {
                    replica.stand(false, true);
                }
            }
            default -> {}
        }
    }

    /// A disk that was rolled back has less than the leader believes, and may have other entries in their place.
    private void heartbeat(String from, Heartbeat heartbeat) {
        // Only a log that ends in this term is certain to be a prefix of the leader's.
        if (replica.log.lastTerm() == replica.term()) {
            replica.commit(heartbeat.commit());
        }
        if (heartbeat.commit() > replica.log.last()) {
            replica.restart.restarted(true);
        } else if (replica.log.lastTerm() == replica.term() && replica.log.last() >= heartbeat.leaderCommit()) {
            replica.restart.restarted(false);
        }
        // It may have forgotten its vote of this term, too, and must not give a second one.
        if (heartbeat.commit() > replica.log.last() && replica.vote().isEmpty()) {
            replica.ballot(replica.term(), from);
        }
        replica.leaderCommitted(Math.max(heartbeat.commit(), heartbeat.leaderCommit()));
        if (heartbeat.round() > 0) {
            long next = replica.log.last() + 1;
            // It only says that this node has voted in no later term, which no crash can undo. So it needs no sync.
            replica.output.send(
                    from, new HeartbeatResponse(replica.term(), heartbeat.round(), next, replica.log.lastTerm()));
        }
    }

    private void append(String from, Append append) {
        long next = append.previousIndex();
        for (Entry entry : append.entries()) {
            if (entry.index() != ++next) {
                return;
            }
        }
        replica.divergence.compare(append.previousIndex(), append.previousTerm());
        append.entries().forEach(entry -> replica.divergence.compare(entry.index(), entry.term()));
        if (append.previousIndex() < replica.commit()) {
            accept(from, replica.commit());
            return;
        }
        if (replica.log.term(append.previousIndex()) != append.previousTerm()) {
            long hint = replica.log.agreement(append.previousIndex(), append.previousTerm());
            replica.output.send(
                    from,
                    new AppendResponse(replica.term(), false, append.previousIndex(), hint, replica.log.term(hint)));
            return;
        }
        append.entries().forEach(replica::put);
        long last = append.previousIndex() + append.entries().size();
        replica.commit(Math.min(append.commit(), last));
        accept(from, last);
    }

    private void accept(String from, long index) {
        var response = new AppendResponse(replica.term(), true, index, 0, 0);
        replica.journal.whenSynced(() -> replica.output.send(from, response));
    }

    private void assemble(String from, SnapshotChunk chunk) {
        replica.divergence.compare(chunk.index(), chunk.lastTerm());
        if (chunk.index() <= replica.commit()) {
            accept(from, replica.commit());
            return;
        }
        if (assembly == null || !assembly.isOf(chunk)) {
            assembly = new SnapshotAssembly(chunk);
        }
        assembly.add(chunk);
        if (assembly.isComplete()) {
            replica.install(assembly.snapshot());
            assembly = null;
            accept(from, chunk.index());
        } else {
            replica.output.send(from, new SnapshotResponse(replica.term(), chunk.index(), assembly.next()));
        }
    }
}
