package network.mycelium.spores.provider.raft;

import static network.mycelium.support.driver.EventLoop.now;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import network.mycelium.libp2p.Host;
import network.mycelium.spores.core.raft.MemberProgress;
import network.mycelium.spores.core.raft.ProposalResponse;
import network.mycelium.spores.core.raft.ProposalResponse.Accepted;
import network.mycelium.spores.core.raft.ProposalResponse.Refused;
import network.mycelium.spores.core.raft.Raft;
import network.mycelium.spores.core.raft.RaftConfig;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Change;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.JournalCodec;
import network.mycelium.spores.core.raft.message.Message;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Result;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.core.store.StoreCodec;
import network.mycelium.storage.Log;
import network.mycelium.support.driver.EventLoop;
import network.mycelium.support.driver.JournalWriter;

/// A member of a group on this node, with its copy of the store. One thread gives the core its events; who asks
/// gets a future.
///
/// If the disk fails, the member stops permanently and all futures fail, because it could break a promise otherwise.
///
/// Thread-safe. Futures complete on the group's thread, so what follows them must be short.
public final class Group implements Raft.Output, AutoCloseable {
    /// Events that wait; more messages are dropped, more requests refused.
    static final int MAX_EVENTS = 100_000;

    /// The log may grow by so much before a snapshot takes its place.
    static final long SNAPSHOT_BYTES = 32L << 20;

    private static final Logger LOG = System.getLogger(Group.class.getName());

    private final String group;
    private final String name;
    private final MemberContext context;
    private final EventLoop loop;
    private final Requests requests = new Requests();
    private final JournalWriter<JournalRecord> journal;
    private final Peers peers;
    private final Raft raft;
    private volatile Raft.Status status;
    private volatile CompletableFuture<Void> nextChange = new CompletableFuture<>();
    /// Since when no leader is known; 0 while one is.
    private volatile long leaderless = now();
    private volatile Position last;
    private volatile long behindMillis;
    private volatile long electionMillis;
    private volatile boolean removed;
    private final StateMachine machine;
    private final Compaction compaction;
    private final SessionClock clock;

    /// @param name of this member: see [Peers]
    /// @param founders the first members, or [Configuration#NONE] for a node that joins later
    /// @throws network.mycelium.storage.StorageException if the log is damaged: this member can take no part
    /// any more
    Group(Host host, String group, String name, Configuration founders, Log log, RaftConfig config) {
        this(host, group, name, founders, log, config, peer -> true, SNAPSHOT_BYTES);
    }

    /// @param snapshotBytes by how much the log may grow before a snapshot takes its place
    Group(
            Host host,
            String group,
            String name,
            Configuration founders,
            Log log,
            RaftConfig config,
            MemberContext context,
            long snapshotBytes) {
        this.group = group;
        this.name = name;
        this.context = context;
        DurableState state = DurableState.replay(Snapshot.first(founders), Journals.records(log));
        this.loop = new EventLoop(
                "raft " + group,
                MAX_EVENTS,
                why -> new UnavailableException("the Raft member on this node is unavailable: " + why));
        this.journal = new JournalWriter<>(
                new JournalWriter.Disk(log::next, log::append, log::truncateBefore, Log.MAX_APPEND),
                JournalCodec::encode,
                Snapshot.class::isInstance);
        this.raft = new Raft(name, config, state, RandomGenerator.getDefault(), now(), this);
        this.status = raft.status();
        this.last = new Position(raft.lastTerm(), raft.last());
        this.electionMillis = raft.electionMillis();
        this.machine = new StateMachine(state.snapshot());
        this.clock = new SessionClock(raft, machine, now());
        this.compaction = new Compaction(name, raft, machine, snapshotBytes, loop::put);
        this.peers = new Peers(host, group, name, context, this::received, this::lost);
    }

    /// Starts a member from its log. The journal of a group begins with a snapshot of its first member.
    ///
    /// @throws network.mycelium.storage.StorageException if the log is damaged: this member can take no part
    /// any more
    public static Group join(Host host, String group, String name, Log log, RaftConfig config, MemberContext context) {
        var member = new Group(host, group, name, Configuration.NONE, log, config, context, SNAPSHOT_BYTES);
        member.raft.restarted();
        return member.start();
    }

    Group start() {
        var _ = loop.ended().thenAccept(requests::fail);
        journal.start(group, position -> loop.put(() -> raft.synced(position, now())), loop::diskFailed);
        loop.start(raft::deadline, raft::tick, this::endTurn);
        return this;
    }

    // Events.

    private void endTurn() {
        clock.advance(now());
        raft.flush();
        compaction.look();
        behindMillis = raft.behindMillis();
        electionMillis = raft.electionMillis();
        if (last.index() != raft.last() || last.term() != raft.lastTerm()) {
            last = new Position(raft.lastTerm(), raft.last());
        }
    }

    private void received(String from, Message message) {
        loop.offer(() -> {
            if (!isStranger(from)) {
                raft.receive(from, message, now());
            }
        });
    }

    /// Whether somebody else than a member of the group speaks while this member hears its leader. Where it hears
    /// none, a stranger may be a newcomer of whom this node has not learned yet, as its leader may be.
    private boolean isStranger(String from) {
        SortedSet<String> members = status.configuration().members();
        return members.contains(name)
                && !members.contains(from)
                && !status.leader().isEmpty()
                && !status.leader().equals(from);
    }

    private void lost(String member) {
        loop.offer(() -> raft.lost(member, now()));
    }

    // Requests.

    /// Changes the store. The future fails with [UnavailableException] if another node leads, or if nobody knows
    /// whether it happened: a transaction can then be sent again.
    public CompletableFuture<Result> submit(Command command) {
        byte[] bytes = StoreCodec.encode(command);
        return ask(() -> raft.propose(bytes), (result, accepted) -> requests.add(accepted, result));
    }

    /// As [#submit], for those of several commands that pass a check against this node's store.
    ///
    /// @return the results in the order of the commands; empty for one that did not pass. It fails
    /// if any command does
    public <C extends Command> CompletableFuture<List<Optional<Result>>> submitAll(
            List<C> commands, BiPredicate<Store, C> check) {
        List<byte[]> encoded = commands.stream().map(StoreCodec::encode).toList();
        return loop.<List<CompletableFuture<Result>>>request(proposed -> {
                    List<CompletableFuture<Result>> results = new ArrayList<>();
                    for (int i = 0; i < commands.size(); i++) {
                        results.add(
                                check.test(machine.store(), commands.get(i))
                                        ? propose(encoded.get(i))
                                        : CompletableFuture.completedFuture(null));
                    }
                    proposed.complete(results);
                })
                .thenCompose(results -> CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                        .thenApply(_ -> results.stream()
                                .map(result -> Optional.ofNullable(result.join()))
                                .toList()));
    }

    private CompletableFuture<Result> propose(byte[] command) {
        var result = new CompletableFuture<Result>();
        switch (raft.propose(command)) {
            case Accepted accepted -> requests.add(accepted, result);
            case Refused refused -> result.completeExceptionally(new UnavailableException(refused.message()));
        }
        return result;
    }

    /// Reads what is newest.
    public <T> CompletableFuture<T> read(Function<Store, T> question) {
        return loop.request(answer -> {
            long read = requests.add(question, answer);
            if (raft.read(read, now()) instanceof Refused refused) {
                requests.refused(read, refused.message());
            }
        });
    }

    /// See [SessionClock#left]. Only the question of a [#read] may call it.
    public long sessionMillis(long session) {
        return clock.left(session);
    }

    /// Reads what this node has, which may be old.
    public <T> CompletableFuture<T> readLocal(Function<Store, T> question) {
        return loop.request(answer -> answer.complete(question.apply(machine.store())));
    }

    /// Completes when the store has changed, on the group's thread. Ask for it before reading what was.
    public CompletableFuture<Void> nextChange() {
        return nextChange;
    }

    /// For how long this node has heard no leader, so that what it has may be old.
    public Duration silence() {
        long since = leaderless;
        return Duration.ofMillis(since == 0 ? 0 : now() - since);
    }

    /// How old this node's store may be: for so long it has heard no leader, or has lacked committed entries.
    public Duration age() {
        return Duration.ofMillis(Math.max(silence().toMillis(), behindMillis));
    }

    /// See [Raft#electionMillis].
    public Duration electionTimeout() {
        return Duration.ofMillis(electionMillis);
    }

    /// Whether a leader has notified this member that its removal is committed.
    public boolean isRemoved() {
        return removed;
    }

    /// See [Raft#notifyRemoved].
    public void notifyRemoved(String member) {
        loop.offer(() -> raft.notifyRemoved(member));
    }

    /// See [Raft#progress].
    public CompletableFuture<List<MemberProgress>> progress() {
        return readLocal(store -> raft.progress(now()));
    }

    /// The last entry that this node has, committed or not. Of those that are left without a majority, who has
    /// the latest one lost least; of two members, nothing that was acknowledged.
    public Position last() {
        return last;
    }

    /// Changes who belongs to the group; the future tells that the change is on its way.
    public CompletableFuture<Accepted> change(List<Change> changes) {
        return ask(() -> raft.change(changes), CompletableFuture::complete);
    }

    /// Gives the leadership to another voter, soon or not at all.
    public CompletableFuture<Accepted> transfer(String to) {
        return ask(() -> raft.transfer(to, now()), CompletableFuture::complete);
    }

    /// Takes the leadership from the current leader: see [Raft#takeOver].
    public void takeOver() {
        loop.offer(() -> raft.takeOver(now()));
    }

    /// See [Raft#extendRestartWait].
    public void extendRestartWait() {
        loop.offer(() -> raft.extendRestartWait(now()));
    }

    private <T> CompletableFuture<T> ask(
            Supplier<ProposalResponse> operation, BiConsumer<CompletableFuture<T>, Accepted> then) {
        return loop.request(result -> {
            switch (operation.get()) {
                case Accepted a -> then.accept(result, a);
                case Refused r -> result.completeExceptionally(new UnavailableException(r.message()));
            }
        });
    }

    /// Who leads, and who belongs to the group, as this node knows it.
    public Raft.Status status() {
        return status;
    }

    /// Why this member does not take part any more, if so.
    public Optional<String> stopped() {
        return loop.stopped();
    }

    // What the core asks for.

    @Override
    public void persist(List<JournalRecord> records, long position) {
        journal.persist(records, position);
    }

    @Override
    public void discard(long position) {
        journal.discard(position);
    }

    @Override
    public void send(String to, Message message) {
        peers.send(to, message);
    }

    @Override
    public void commit(List<Entry> entries) {
        long before = machine.store().revision();
        for (Entry entry : entries) {
            requests.applied(entry, machine.apply(entry));
        }
        if (machine.store().revision() != before) {
            tellChange();
        }
    }

    private void tellChange() {
        CompletableFuture<Void> change = nextChange;
        nextChange = new CompletableFuture<>();
        change.complete(null);
    }

    @Override
    public void restore(Snapshot snapshot) {
        machine.restore(snapshot);
        tellChange();
    }

    @Override
    public void readable(long read) {
        requests.readable(read, machine.store());
    }

    @Override
    public void changed(Raft.Status now) {
        if (status != null && status.leads() && !now.leads()) {
            requests.fail(
                    new UnavailableException("this node lost the leadership; the outcome of the request is unknown"));
        }
        if (status != null && !now.leader().equals(status.leader())) {
            String leader = now.leader().isEmpty() ? "unknown" : Peers.node(now.leader());
            LOG.log(Level.INFO, "the Raft leader is %s in term %d".formatted(leader, now.term()));
        }
        status = now;
        if (!now.leader().isEmpty()) {
            leaderless = 0;
            removed = false;
        } else if (leaderless == 0) {
            leaderless = now();
        }
    }

    @Override
    public void removed() {
        removed = status.leader().isEmpty();
    }

    @Override
    public void rolledBack(String member, long acknowledged, long has) {
        String message =
                "the disk of %s was rolled back from entry %d to %d; the leader replicates the log to it again";
        LOG.log(Level.WARNING, message.formatted(member, acknowledged, has));
    }

    @Override
    public void dropping(DurableState state, boolean committed) {
        context.retain(state, committed);
    }

    /// Leaves the group's log as it is; the member can start again.
    @Override
    public void close() throws Exception {
        peers.close();
        loop.close();
        journal.close();
    }
}
