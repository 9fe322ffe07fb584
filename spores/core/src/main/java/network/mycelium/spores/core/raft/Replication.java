package network.mycelium.spores.core.raft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.message.Message.Append;
import network.mycelium.spores.core.raft.message.Message.AppendResponse;
import network.mycelium.spores.core.raft.message.Message.Heartbeat;
import network.mycelium.spores.core.raft.message.Message.HeartbeatResponse;
import network.mycelium.spores.core.raft.message.Message.SnapshotChunk;
import network.mycelium.spores.core.raft.message.Message.SnapshotResponse;

/// Brings a leader's log to its followers, and knows what a majority has.
final class Replication {
    /// The slowest link that a large message is given time for before it is sent again: 128 kbit/s.
    private static final int BYTES_PER_MILLI = 16;

    private final Replica replica;
    private final Map<String, Progress> followers = new TreeMap<>();
    private long synced;
    private long syncing;
    private long advanced;

    Replication(Replica replica) {
        this.replica = replica;
        this.advanced = replica.now();
        adopt();
    }

    /// Goes by the latest configuration.
    void adopt() {
        Collection<String> members = replica.configuration().members();
        followers.keySet().retainAll(members);
        for (String member : members) {
            if (!member.equals(replica.self)) {
                followers.computeIfAbsent(member, m -> newcomer());
            }
        }
    }

    private Progress newcomer() {
        var progress = new Progress(replica.log.last() + 1);
        progress.heard = replica.now();
        progress.advanced = replica.now();
        return progress;
    }

    /// Of this node and all followers.
    List<MemberProgress> progress() {
        long now = replica.now();
        List<MemberProgress> all = new ArrayList<>();
        all.add(new MemberProgress(replica.self, synced, 0, synced < syncing ? now - advanced : 0, false));
        followers.forEach((name, one) ->
                all.add(new MemberProgress(name, one.match(), now - one.heard, now - one.advanced, one.outdated)));
        return all;
    }

    Map<String, Progress> followers() {
        return followers;
    }

    /// Sends each follower what it has not been sent, and counts this node's own entries once they are on its disk.
    void replicate() {
        followers.forEach(this::replicate);
        long last = replica.log.last();
        if (last > syncing) {
            advanced = synced < syncing ? advanced : replica.now();
            syncing = last;
            replica.journal.whenSynced(() -> {
                synced = Math.max(synced, last);
                advanced = replica.now();
            });
        }
    }

    private void replicate(String follower, Progress progress) {
        while (progress.mayAppend(replica.config.window())
                && (progress.next() <= replica.log.last() || progress.state() == Progress.State.PROBE)) {
            if (progress.next() < replica.log.first()) {
                progress.begin(replica.snapshot());
                sendChunk(follower, progress);
                return;
            }
            List<Entry> entries = replica.log.from(progress.next(), replica.config.batchBytes());
            append(follower, progress, entries);
            long last = progress.next() + entries.size() - 1;
            // An entry that is larger than a batch takes as much of the window as its bytes do.
            int bytes = entries.stream().mapToInt(Entry::size).sum();
            progress.inTransitUntil = replica.now() + bytes / BYTES_PER_MILLI;
            for (int batches = Math.max(1, bytes / replica.config.batchBytes()); batches > 0; batches--) {
                progress.sent(last);
            }
        }
    }

    /// Tells followers that have the whole log what of it is committed: nothing else would until the next heartbeat.
    void tellCommitted() {
        followers.forEach((follower, progress) -> {
            if (progress.match() == replica.log.last() && progress.told() < replica.commit()) {
                beat(follower, progress, 0);
            }
        });
    }

    /// @param round 0 if it wants no answer
    void beat(String follower, Progress progress, long round) {
        long committed = Math.min(progress.match(), replica.commit());
        progress.tell(committed);
        progress.audit(round);
        if (progress.match() >= replica.log.last()) {
            progress.advanced = replica.now();
        }
        long timeout = replica.timeout.measured(replica.now());
        replica.output.send(follower, new Heartbeat(replica.term(), committed, round, replica.commit(), timeout));
    }

    private void append(String follower, Progress progress, List<Entry> entries) {
        progress.tell(replica.commit());
        long previous = progress.next() - 1;
        replica.output.send(
                follower, new Append(replica.term(), previous, replica.log.term(previous), entries, replica.commit()));
    }

    private void sendChunk(String follower, Progress progress) {
        Snapshot snapshot = progress.snapshot();
        int end = (int) Math.min(snapshot.data().length, (long) progress.offset() + replica.config.chunkBytes());
        progress.inTransitUntil = replica.now() + (end - progress.offset()) / BYTES_PER_MILLI;
        replica.output.send(
                follower,
                new SnapshotChunk(
                        replica.term(),
                        snapshot.index(),
                        snapshot.term(),
                        snapshot.configuration(),
                        snapshot.data().length,
                        progress.checksum(),
                        progress.offset(),
                        Arrays.copyOfRange(snapshot.data(), progress.offset(), end)));
    }

    void receive(String follower, AppendResponse response) {
        Progress progress = followers.get(follower);
        if (progress == null) {
            return;
        }
        if (response.accepted()) {
            if (progress.accepted(response.index())) {
                progress.advanced = replica.now();
            }
        } else {
            progress.refused(response.index(), replica.log.agreement(response.hintIndex(), response.hintTerm()));
        }
    }

    void receive(String follower, SnapshotResponse response) {
        Progress progress = followers.get(follower);
        if (progress != null
                && progress.snapshot() != null
                && progress.snapshot().index() == response.index()
                // The response to a duplicate would start a second flow of chunks.
                && response.next() != progress.offset()
                && response.next() <= progress.snapshot().data().length) {
            if (response.next() > progress.offset()) {
                progress.advanced = replica.now();
            }
            progress.wants(response.next());
            sendChunk(follower, progress);
        }
    }

    /// A follower lives. What was sent to it before may be lost: then it is asked where it stands.
    void answered(String follower, HeartbeatResponse response) {
        Progress progress = followers.get(follower);
        if (progress == null) {
            return;
        }
        progress.heard = replica.now();
        audit(follower, progress, response);
        if (!progress.answered(response.round()) || progress.match() >= replica.log.last()) {
            return;
        }
        if (progress.state() != Progress.State.REPLICATE && replica.now() < progress.inTransitUntil) {
            return;
        }
        switch (progress.state()) {
            case PROBE -> progress.retry();
            case SNAPSHOT -> sendChunk(follower, progress);
            case REPLICATE -> {
                if (progress.next() >= replica.log.first()) {
                    append(follower, progress, List.of());
                } else {
                    progress.refused(progress.next() - 1, progress.match());
                }
            }
        }
    }

    /// The connection to a follower broke, so nothing is in transit any more.
    void lost(String follower) {
        Progress progress = followers.get(follower);
        if (progress != null) {
            progress.inTransitUntil = replica.now();
        }
    }

    /// Detects a follower whose disk went back in time, and replicates to it again. It counts for no entry until it
    /// has acknowledged that entry once more.
    private void audit(String follower, Progress progress, HeartbeatResponse response) {
        if (response.round() == 0) {
            return;
        }
        progress.outdated = response.next() == 0;
        long promised = progress.audited(response.round());
        if (promised > 0
                && !progress.outdated
                && (response.next() <= promised || response.lastTerm() < replica.log.term(promised))) {
            progress.reset(Math.min(response.next(), replica.log.last() + 1));
            replica.output.rolledBack(follower, promised, response.next() - 1);
        }
    }

    /// The last entry that a member has on its disk.
    long match(String member) {
        return member.equals(replica.self) ? synced : followers.get(member).match();
    }

    /// The last entry that a majority has.
    long committed() {
        return replica.configuration().committed(this::match);
    }

    /// The last round of heartbeats that a majority answered.
    ///
    /// @param current what this node itself counts for
    long round(long current) {
        ToLongFunction<String> rounds = member ->
                member.equals(replica.self) ? current : followers.get(member).round();
        return replica.configuration().committed(rounds);
    }
}
