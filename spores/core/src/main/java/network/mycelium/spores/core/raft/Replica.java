package network.mycelium.spores.core.raft;

import java.util.Map;
import java.util.random.RandomGenerator;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.log.EntryLog;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.raft.log.JournalRecord.Ballot;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.membership.Quorum;
import network.mycelium.support.journal.Journal;

/// What a node has whatever its role is: term and vote, log, configuration, and how far it applied. The role changes
/// here.
final class Replica {
    /// By how much elections follow each other faster where the leader is known to be dead.
    private static final int HURRY = 4;

    final String self;
    final RaftConfig config;
    final Raft.Output output;
    final Journal<JournalRecord> journal;
    final EntryLog log;
    final Memberships memberships;
    final ElectionTimeout timeout;
    final RestartWait restart;
    final Divergence divergence;
    private final RandomGenerator random;
    private Ballot ballot;
    private Snapshot snapshot;
    private long commit;
    private long now;
    /// Until then nobody else gets a vote.
    private long leaderLiveUntil;
    /// Until then elections are held in quick succession, for the leader is dead and not only silent.
    private long hurryUntil;

    private Role role;
    /// The journal position of the last sync that was timed, and whether that sync is still running.
    private long timed;

    private boolean timing;

    /// A commit index that a leader reported, and when.
    private long target;

    private long targetHeard;

    /// When this node last had all that was committed.
    private long current;

    Replica(String self, RaftConfig config, DurableState state, RandomGenerator random, long now, Raft.Output output) {
        this.self = self;
        this.config = config;
        this.output = output;
        this.random = random;
        this.now = now;
        this.current = now;
        this.targetHeard = now;
        this.leaderLiveUntil = now;
        this.timeout = new ElectionTimeout(config);
        this.journal = new Journal<>(
                output::persist, Ballot.class::isInstance, record -> record instanceof Entry entry ? entry.size() : 0);
        this.ballot = state.ballot();
        this.snapshot = state.snapshot();
        this.commit = snapshot.index();
        this.log = new EntryLog(snapshot);
        this.memberships = new Memberships(snapshot);
        for (Entry entry : state.entries()) {
            log.put(entry);
            memberships.put(entry);
        }
        this.restart = new RestartWait(config);
        this.divergence = new Divergence(this, ballot.commit());
        this.role = new Follower(this, "");
    }

    // Time.

    long now() {
        return now;
    }

    /// Time never goes back, whatever the clock does.
    void now(long millis) {
        now = Math.max(now, millis);
    }

    long electionMillis() {
        return timeout.millis(now);
    }

    private long configuredMillis() {
        return config.electionTimeout().toMillis();
    }

    /// When to stand for election if nothing is heard.
    long electionDeadline() {
        long wait = electionMillis();
        return now + wait + random.nextLong(Math.max(configuredMillis(), wait / HURRY));
    }

    /// When to give up on an election, this node's or another's, and to stand again.
    long retryDeadline() {
        long wait = timeout.election(now < hurryUntil ? configuredMillis() / HURRY : configuredMillis(), now);
        return now + wait + random.nextLong(wait);
    }

    /// Whether a leader was heard so lately that nobody else gets a vote (thesis, section 4.2.3).
    boolean hasLiveLeader() {
        return role instanceof Leader || now < leaderLiveUntil;
    }

    void leaderHeard() {
        leaderLiveUntil = now + electionMillis();
        timeout.succeeded();
        restart.end();
        hurryUntil = 0;
    }

    /// The leader may be dead, so others may have this node's vote.
    void leaderLost() {
        leaderLiveUntil = now;
        hurryUntil = now + configuredMillis();
    }

    /// When to stand for election if others do, too: not all in the same moment.
    long soon() {
        return now + random.nextLong(configuredMillis() / HURRY + 1);
    }

    // Term, vote and role.

    long term() {
        return ballot.term();
    }

    String vote() {
        return ballot.vote();
    }

    /// Decided once in a term; on the disk before anybody hears of it.
    void ballot(long term, String vote) {
        ballot = new Ballot(term, vote, divergence.committed());
        journal.write(ballot);
    }

    Role role() {
        return role;
    }

    Configuration configuration() {
        return memberships.latest();
    }

    /// @param leader empty if it is not known
    void follow(long term, String leader) {
        if (term > term()) {
            ballot(term, "");
        }
        become(new Follower(this, leader));
    }

    /// Whether this node may stand for election: a voter, or one that will be none once the latest configuration is
    /// committed. Without the latter nobody may have the log that it takes to win (thesis, section 4.2.2).
    boolean mayStand() {
        return configuration().votes(self) || memberships.at(commit).votes(self);
    }

    boolean isSoleVoter() {
        return configuration().vote(Map.of(self, true)) == Quorum.Result.WON;
    }

    /// Stands for election.
    void stand(boolean pre, boolean transfer) {
        stand(pre, transfer, 1);
    }

    /// Stands after a [RestartWait], in a term that no absent voter is likely to have used.
    void standAfterGap() {
        stand(false, false, RestartWait.gap(isSoleVoter(), random));
    }

    private void stand(boolean pre, boolean transfer, long terms) {
        if (!pre) {
            ballot(term() + terms, self);
        }
        var candidate = new Candidate(this, pre, transfer);
        become(candidate);
        candidate.begin();
    }

    void lead() {
        timeout.adopt(0);
        timeout.succeeded();
        restart.end();
        restart.restarted(false);
        var leader = new Leader(this);
        become(leader);
        leader.begin();
    }

    /// Ends a turn, and times the sync of its records.
    void flush() {
        divergence.flush();
        if (!timing && journal.written() > timed) {
            timing = true;
            timed = journal.written();
            long begun = now;
            journal.whenSynced(() -> {
                timing = false;
                timeout.synced(now - begun, now);
            });
        }
        journal.flush();
    }

    private void become(Role next) {
        role = next;
        output.changed(status());
    }

    Raft.Status status() {
        return new Raft.Status(role instanceof Leader, role.leader(), term(), configuration());
    }

    // Log.

    /// Adds an entry of this node's own leadership.
    Entry append(Kind kind, byte[] data) {
        var entry = new Entry(log.last() + 1, term(), kind, data);
        put(entry);
        return entry;
    }

    void put(Entry entry) {
        if (entry.index() <= commit && log.term(entry.index()) != entry.term() && entry.index() >= log.first()) {
            throw new IllegalStateException("entry " + entry.index() + " is committed and cannot be replaced");
        }
        if (entry.index() >= log.first() && entry.index() <= log.last() && log.term(entry.index()) != entry.term()) {
            divergence.truncating();
        }
        if (log.put(entry)) {
            Configuration before = configuration();
            memberships.put(entry);
            journal.write(entry);
            if (!configuration().equals(before)) {
                output.changed(status());
            }
        }
    }

    long commit() {
        return commit;
    }

    /// Hands entries to the application, up to an index that a majority has.
    void commit(long index) {
        long to = Math.min(index, log.last());
        if (to > commit) {
            long from = commit + 1;
            commit = to;
            output.commit(log.range(from, to));
        }
    }

    /// Keeps the earlier target until it is reached, so that a follower under load is not always behind.
    void leaderCommitted(long index) {
        if (commit >= target) {
            current = targetHeard;
            target = index;
            targetHeard = now;
        }
    }

    long behindMillis() {
        return commit >= target ? 0 : now - current;
    }

    // Snapshots.

    Snapshot snapshot() {
        return snapshot;
    }

    /// Takes a snapshot of this node's own application.
    void compact(long index, byte[] data) {
        if (index > commit) {
            throw new IllegalArgumentException(
                    "a snapshot of entry " + index + " cannot be: " + commit + " is committed");
        }
        if (index > snapshot.index()) {
            keep(new Snapshot(index, log.term(index), memberships.at(index), data));
            log.dropUpTo(Math.max(log.first() - 1, index - config.trailingEntries()));
            log.shrink(config.trailingBytes(), index);
        }
    }

    /// Takes a snapshot of a leader in place of the log up to it.
    void install(Snapshot received) {
        if (log.term(received.index()) != received.term()) {
            divergence.truncating();
        }
        replace(received);
    }

    /// Drops the log and the application's state, and keeps term and vote. A sole voter also forgets its group, which
    /// it could otherwise lead with an empty log.
    void clear() {
        replace(Snapshot.first(isSoleVoter() ? Configuration.NONE : configuration()));
        restart.restarted(true);
        output.changed(status());
    }

    DurableState state() {
        return new DurableState(ballot, snapshot, log.range(snapshot.index() + 1, log.last()));
    }

    private void replace(Snapshot received) {
        log.restore(received);
        commit = received.index();
        keep(received);
        output.restore(received);
    }

    /// Writes all that counts once more, after which the journal before it may go.
    private void keep(Snapshot next) {
        snapshot = next;
        memberships.restore(next, log.last());
        long before = journal.written();
        journal.write(next);
        ballot(term(), vote());
        log.range(next.index() + 1, log.last()).forEach(journal::write);
        journal.whenSynced(() -> output.discard(before));
    }
}
