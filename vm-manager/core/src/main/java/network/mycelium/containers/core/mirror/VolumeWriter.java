package network.mycelium.containers.core.mirror;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import network.mycelium.containers.core.mirror.Follower.Pending;
import network.mycelium.containers.core.mirror.Follower.Phase;
import network.mycelium.containers.core.mirror.Request.Completeness;
import network.mycelium.support.rate.TokenBucket;

/// The one writer of a replicated volume. It acknowledges a flush when that is durable on every node that the record
/// names as in sync, or may come to name. Not thread-safe.
public final class VolumeWriter {
    /// The effects of a writer. None may block, or call the writer.
    public interface Ports {
        /// The first request with a new number opens that connection. Requests arrive in order, or not at all.
        void send(String peer, long connection, Request request);

        void disconnect(long connection);

        /// Replaces the record if it is unchanged. Retries until the outcome is known, and calls [#committed].
        void commit(VolumeRecord expected, VolumeRecord next);
    }

    /// @param rebuildRate bytes per second for the copies that are out of sync
    /// @param replaceMillis how long a copy may be missing before another node gets one
    /// @param isIdle whether it only rebuilds copies, while nothing mounts the volume
    public record Options(
            String volume, int copies, int minCopies, long rebuildRate, long replaceMillis, boolean isIdle) {}

    /// How another member stands.
    ///
    /// @param current whether it is in sync and connected
    /// @param bytesLeft of its rebuild; 0 if none is running
    /// @param problem why its last connection ended; empty since it is current
    public record Member(String peer, boolean current, boolean connected, long bytesLeft, String problem) {}

    /// A tick that comes later than this shows a pause of this process.
    private static final long TICK = 1_250;

    private final Options options;
    private final Copy copy;
    private final Copy.Session local;
    private final Ports ports;
    private final LongSupplier clock;
    private final RandomGenerator random;
    private final TokenBucket throttle;
    private final WriterHistory history;
    private final Map<String, Follower> followers = new LinkedHashMap<>();
    private VolumeRecord record;
    /// The change whose outcome is unknown; null if there is none.
    private VolumeRecord proposal;
    private boolean isRejected;
    private boolean hasDiskFailed;

    private CopyNodes nodes;
    private String failure = "";
    private long serial;
    private long ticked;
    private boolean isDirty = true;
    private long synced;

    /// @param record as this node has just committed it, with itself as the writer
    /// @param clock monotonic, in milliseconds
    public VolumeWriter(
            Options options,
            VolumeRecord record,
            Copy copy,
            CopyNodes nodes,
            Ports ports,
            LongSupplier clock,
            RandomGenerator random)
            throws IOException {
        this.options = options;
        this.record = record;
        this.copy = copy;
        this.local = copy.session();
        this.nodes = nodes;
        this.ports = ports;
        this.clock = clock;
        this.random = random;
        this.ticked = clock.getAsLong();
        this.throttle = new TokenBucket(options.rebuildRate, options.rebuildRate / 4.0, TimeUnit.MILLISECONDS, ticked);
        this.history = new WriterHistory(copy.history(), record.version(), random.nextLong());
        apply(open(record.writer(), Completeness.UNCHANGED));
        follow(false);
    }

    /// For reads, and for the request of [#flush]. Both need no lock.
    public Copy.Session local() {
        return local;
    }

    private Request.Open open(String peer, Completeness completeness) {
        Optional<FlushHistory> known = Optional.of(history.of(peer, completeness));
        long version = record.version();
        return new Request.Open(
                options.volume,
                version,
                record.writer(),
                ++serial,
                record.bytes(),
                completeness,
                known,
                options.isIdle);
    }

    private void apply(Request request) throws IOException {
        tryApply(request);
        throwIfFailed();
    }

    /// @return false if the writer has stopped
    private boolean tryApply(Request request) {
        try {
            if (failure.isEmpty() && !(local.apply(request).orElse(new Reply.Done()) instanceof Reply.Done)) {
                stop("another node has opened the volume");
            }
        } catch (IOException e) {
            diskFailed(e);
        }
        return failure.isEmpty();
    }

    /// @throws IOException if the writer has stopped, with the reason
    public void throwIfFailed() throws IOException {
        if (!failure.isEmpty()) {
            throw new IOException(failure);
        }
    }

    /// @param data must not change afterwards
    public void write(long offset, byte[] data) throws IOException {
        change(new Request.Write(offset, data, random.nextLong()), data.length);
    }

    public void zero(long offset, long length) throws IOException {
        change(new Request.Zero(offset, length, random.nextLong()), 0);
    }

    private void change(Request request, int bytes) throws IOException {
        apply(request);
        isDirty = true;
        long now = clock.getAsLong();
        from(Phase.REBUILDING).forEach(one -> one.write(request, bytes, now));
    }

    private Stream<Follower> from(Phase least) {
        return followers.values().stream().filter(one -> one.hasReached(least));
    }

    /// Whether writes should wait, because a copy is far behind.
    public boolean isCongested() {
        return followers.values().stream().anyMatch(Follower::isCongested);
    }

    /// Starts a flush. The caller applies it to the local copy, calls [#synced], and waits for [#acknowledged].
    ///
    /// @return its position has the flush's number
    public Request.Flush flush() throws IOException {
        throwIfFailed();
        if (isDirty) {
            isDirty = false;
            history.flushes++;
            long now = clock.getAsLong();
            from(Phase.JOINING).forEach(one -> one.ask(history.flush(one.peer), history.flushes, false, now));
        }
        return history.flush(record.writer());
    }

    public void synced(long flush) {
        synced = Math.max(synced, flush);
        acknowledge();
    }

    /// The number of the last flush that is durable.
    public long acknowledged() {
        return history.acknowledged;
    }

    private boolean mayBeInSync(String peer) {
        return record.inSync().contains(peer)
                || (proposal != null && proposal.inSync().contains(peer));
    }

    private void acknowledge() {
        long durable = synced;
        for (Follower one : followers.values()) {
            if (one.hasReached(Phase.JOINING) || mayBeInSync(one.peer)) {
                durable = Math.min(durable, one.flushed);
            }
        }
        if (failure.isEmpty() && record.inSync().size() >= options.minCopies) {
            history.acknowledged = Math.max(history.acknowledged, durable);
        }
    }

    /// @param reply a [Reply.Failed] also if the connection has ended
    public void received(long connection, Reply reply) {
        from(Phase.OPENING)
                .filter(one -> one.connection == connection)
                .findFirst()
                .ifPresent(one -> received(one, reply, clock.getAsLong()));
        acknowledge();
    }

    private void received(Follower one, Reply reply, long now) {
        switch (reply) {
            case Reply.Busy _ -> one.replied(now);
            case Reply.Failed(String reason) -> one.disconnect(reason, now);
            case Reply.Newer _ -> stop("another copy has acknowledged writes that this node's copy lacks");
            case Reply.Rejected _ -> {
                isRejected = true;
                stop("another node has opened the volume");
                distrustRecord();
            }
            default -> {
                one.replied(now);
                Pending pending = one.answered();
                if (pending == null || !one.accepts(pending.request(), reply)) {
                    one.disconnect("it sent an unexpected reply", now);
                    return;
                }
                one.flushed = Math.max(one.flushed, pending.flush());
                if (pending.ends()) {
                    nextPhase(one, now);
                }
                rebuild(one, now);
            }
        }
    }

    private void nextPhase(Follower one, long now) {
        if (one.phase == Phase.OPENING) {
            one.phase = Phase.REBUILDING;
            one.untried = false;
            one.rebuild = new Rebuild(copy);
        } else if (one.phase == Phase.SETTLING) {
            one.phase = Phase.JOINING;
            one.ask(open(one.peer, Completeness.COMPLETE), history.flushes, true, now);
        } else {
            one.becomeCurrent();
            propose(now);
        }
    }

    private void rebuild(Follower one, long now) {
        try {
            // Flushes wait for a copy that is in sync, so its comparison is not throttled.
            one.rebuild(mayBeInSync(one.peer) ? Optional.empty() : Optional.of(throttle), now);
        } catch (IOException e) {
            diskFailed(e);
        }
    }

    /// Reports the record as it is after a [Ports#commit].
    public void committed(VolumeRecord current) {
        boolean isOwn = current.equals(proposal);
        proposal = null;
        if (!isOwn) {
            stop("another node has taken over the volume, or an operator has changed it");
            return;
        }
        record = current;
        if (!failure.isEmpty()) {
            distrustRecord();
            return;
        }
        // Each copy learns each version, so that it can expose a record that was restored from a backup.
        if (!tryApply(open(record.writer(), Completeness.UNCHANGED))) {
            return;
        }
        follow(true);
        long now = clock.getAsLong();
        from(Phase.OPENING).forEach(one -> one.ask(open(one.peer, completeness(one)), 0, false, now));
        tick(nodes);
    }

    private Completeness completeness(Follower one) {
        return one.hasReached(Phase.JOINING) || mayBeInSync(one.peer)
                ? Completeness.UNCHANGED
                : Completeness.INCOMPLETE;
    }

    private void follow(boolean areNew) {
        long now = clock.getAsLong();
        followers.values().stream()
                .filter(one -> !record.members().contains(one.peer))
                .forEach(one -> one.disconnect("", now));
        followers.keySet().retainAll(record.members());
        for (String peer : record.members()) {
            if (!peer.equals(record.writer()) && !followers.containsKey(peer)) {
                followers.put(peer, new Follower(peer, ports, now));
                followers.get(peer).untried = areNew;
            }
        }
    }

    /// Handles timeouts, connects and throttles. Call it every second, and more often while [#isBusy].
    public void tick(CopyNodes known) {
        nodes = known;
        long now = clock.getAsLong();
        long pause = now - ticked - TICK;
        ticked = now;
        for (Follower one : followers.values()) {
            if (!failure.isEmpty()) {
                return;
            }
            if (pause > 0) {
                one.paused(pause, now);
            }
            if (one.phase == Phase.DOWN && now >= one.retryAt) {
                one.phase = Phase.OPENING;
                one.connection = ++serial;
                one.ask(open(one.peer, completeness(one)), 0, true, now);
            } else if (one.isOverdue(nodes.reachable().contains(one.peer), now)) {
                one.timedOut(now);
            }
            rebuild(one, now);
        }
        propose(now);
        acknowledge();
        history.announcement()
                .filter(this::tryApply)
                .ifPresent(flush -> from(Phase.JOINING).forEach(one -> one.ask(flush, 0, false, now)));
    }

    /// Whether a flush or a rebuild is in progress.
    public boolean isBusy() {
        return history.acknowledged < history.flushes
                || followers.values().stream().anyMatch(one -> one.phase == Phase.REBUILDING);
    }

    private void propose(long now) {
        if (proposal == null && failure.isEmpty()) {
            new RecordChange(options, nodes, history.flushes, now)
                    .of(record, followers.values())
                    .ifPresent(this::commit);
        }
    }

    private void commit(VolumeRecord next) {
        proposal = next;
        ports.commit(record, next);
    }

    /// Stops the writer. Its copy stays in sync, until the next writer finds that it does not follow.
    public void diskFailed(IOException cause) {
        hasDiskFailed |= failure.isEmpty();
        stop("the copy on this node failed: " + (cause.getMessage() == null ? cause : cause.getMessage()));
    }

    /// Whether the writer stopped because of this node's disk, so that another node should take over.
    public boolean hasDiskFailed() {
        return hasDiskFailed;
    }

    /// A record that still names this writer then was restored from a backup, and nobody knows which copies are in
    /// sync. Any other record makes this change fail.
    private void distrustRecord() {
        if (isRejected && proposal == null && !record.inSync().isEmpty()) {
            commit(record.distrust());
        }
    }

    /// Ends all connections. From now on writes fail, and no flush is acknowledged.
    public void stop(String reason) {
        failure = failure.isEmpty() ? reason : failure;
        long now = clock.getAsLong();
        from(Phase.OPENING).forEach(one -> one.disconnect(reason, now));
    }

    /// Why the writer has stopped; empty while it runs.
    public String failure() {
        return failure;
    }

    /// Whether a change of the record awaits its outcome.
    public boolean isCommitting() {
        return proposal != null;
    }

    public VolumeRecord record() {
        return record;
    }

    /// The members other than the writer.
    public List<Member> members() {
        return followers.values().stream().map(one -> one.status(record)).toList();
    }
}
