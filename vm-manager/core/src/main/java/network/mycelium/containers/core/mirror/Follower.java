package network.mycelium.containers.core.mirror;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import network.mycelium.support.deadline.DelayTracker;
import network.mycelium.support.rate.Backoff;
import network.mycelium.support.rate.TokenBucket;

/// The writer's connection to one other copy. Times are in milliseconds.
final class Follower {
    /// The steps of a connection, in their order.
    enum Phase {
        DOWN,
        OPENING,
        /// From here on it gets all writes.
        REBUILDING,
        /// It syncs what the rebuild wrote, while no flush waits for it yet.
        SETTLING,
        /// From here on it gets all flushes, and they wait for it.
        JOINING,
        CURRENT
    }

    /// A request that awaits its reply.
    ///
    /// @param flush the writer's last flush that it covers; 0 if it does not sync
    /// @param written the value of [Follower#written] when it was sent
    /// @param ends whether its reply ends the present phase
    record Pending(Request request, long flush, long written, boolean ends) {}

    /// A copy is asked for its progress after this many bytes, and writes wait when it is a window behind.
    private static final int MARK = 512 << 10;

    private static final int WINDOW = 4 << 20;
    private static final int REBUILD_WINDOW = 3;
    private static final long OPEN_TIMEOUT = 10_000;
    /// What a request costs beside its data.
    private static final int OVERHEAD = 256;
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(4));

    /// How long flushes wait for a copy that does not respond: at least, and at most.
    static final long MIN_SILENCE = 3_000;

    static final long MAX_SILENCE = 20_000;

    final String peer;
    private final VolumeWriter.Ports ports;
    private final Deque<Pending> pending = new ArrayDeque<>();
    /// How long it has been silent while it owed a reply, and how long the writer was paused.
    private final DelayTracker delays = new DelayTracker(Duration.ofMinutes(5));

    private long written;
    private long marked;
    private long confirmed;
    private int failures;
    /// The timeout that ended the last connection; 0 since it has replied again.
    private long expiredTimeout;

    Phase phase = Phase.DOWN;
    long connection;
    /// Null unless it is being rebuilt.
    Rebuild rebuild;
    /// The writer's last flush that is durable on this copy, with all writes before it.
    long flushed;
    /// When it last replied, or began to owe a reply.
    long heard;
    /// Whether it has replied on this connection.
    boolean hasReplied;
    /// When it was last current.
    long behindSince;
    long retryAt;
    /// Whether this writer chose it, and it has not responded yet.
    boolean untried;
    String problem = "";

    Follower(String peer, VolumeWriter.Ports ports, long now) {
        this.peer = peer;
        this.ports = ports;
        this.behindSince = now;
        this.retryAt = now;
        // Otherwise one slow first reply would count as the usual delay.
        delays.record(0, now);
    }

    boolean hasReached(Phase least) {
        return phase.compareTo(least) >= 0;
    }

    /// After how long without a reply it counts as failed.
    long timeout(long now) {
        return Math.clamp(3 * delays.bound(now), MIN_SILENCE, MAX_SILENCE);
    }

    boolean isOverdue(boolean isReachable, long now) {
        return phase != Phase.DOWN
                && (owesReply() || !isReachable)
                && now - heard >= Math.max(timeout(now), phase == Phase.OPENING ? OPEN_TIMEOUT : 0);
    }

    void replied(long now) {
        // An opening includes the dial, and may wait for the component to load.
        if (phase != Phase.OPENING && owesReply()) {
            delayed(now - heard, now);
        }
        // It was only slow, or its link fails often: the timeout doubles.
        if (expiredTimeout > 0 && now - behindSince < expiredTimeout + MAX_SILENCE) {
            delayed(expiredTimeout * 2 / 3, now);
        }
        expiredTimeout = 0;
        heard = now;
        hasReplied = true;
    }

    /// The writer was paused, and could neither send requests nor receive replies.
    void paused(long millis, long now) {
        heard = millis >= MIN_SILENCE / 2 ? now : Math.min(now, heard + millis);
        delayed(millis, now);
    }

    void timedOut(long now) {
        if (phase != Phase.OPENING && owesReply()) {
            expiredTimeout = timeout(now);
        }
        disconnect("it does not respond", now);
    }

    private void delayed(long millis, long now) {
        delays.record(Math.min(millis, MAX_SILENCE / 2), now);
    }

    void ask(Request request, long flush, boolean ends, long now) {
        if (pending.isEmpty()) {
            heard = now;
        }
        marked = written;
        pending.add(new Pending(request, flush, written, ends));
        ports.send(peer, connection, request);
    }

    void write(Request request, int bytes, long now) {
        ports.send(peer, connection, request);
        written += bytes + OVERHEAD;
        if (written - marked >= MARK) {
            ask(new Request.Flush(false), 0, false, now);
        }
    }

    /// Sends the next requests of its rebuild, if it has one.
    ///
    /// @throws IOException if the writer's disk fails
    void rebuild(Optional<TokenBucket> throttle, long now) throws IOException {
        while (phase == Phase.REBUILDING
                && rebuild.unanswered() < REBUILD_WINDOW
                && throttle.filter(bucket -> bucket.delay(0, now) > 0).isEmpty()) {
            Optional<Request> next = rebuild.next();
            if (next.isEmpty()) {
                break;
            }
            throttle.ifPresent(bucket -> bucket.take(rebuild.cost(next.get()), now));
            ask(next.get(), 0, false, now);
        }
        if (phase == Phase.REBUILDING && rebuild.isDone()) {
            phase = Phase.SETTLING;
            rebuild = null;
            ask(new Request.Flush(true), 0, true, now);
        }
    }

    /// @return null if no request awaits a reply
    Pending answered() {
        Pending oldest = pending.poll();
        if (oldest != null) {
            confirmed = oldest.written();
        }
        return oldest;
    }

    /// Whether a reply fits its request. A rebuild takes note of it.
    boolean accepts(Request request, Reply reply) {
        return request instanceof Request.Open || request instanceof Request.Flush
                ? reply instanceof Reply.Done
                : rebuild.answered(request, reply);
    }

    VolumeWriter.Member status(VolumeRecord record) {
        boolean isCurrent = phase == Phase.CURRENT && record.inSync().contains(peer);
        return new VolumeWriter.Member(
                peer, isCurrent, hasReached(Phase.REBUILDING), rebuild == null ? 0 : rebuild.bytesLeft(), problem);
    }

    boolean owesReply() {
        return !pending.isEmpty();
    }

    boolean isCongested() {
        return written - confirmed >= WINDOW;
    }

    void becomeCurrent() {
        phase = Phase.CURRENT;
        failures = 0;
        problem = "";
    }

    void disconnect(String why, long now) {
        if (phase != Phase.DOWN) {
            ports.disconnect(connection);
        }
        if (phase == Phase.CURRENT) {
            behindSince = owesReply() ? heard : now;
        }
        phase = Phase.DOWN;
        problem = why;
        hasReplied = false;
        rebuild = null;
        pending.clear();
        marked = written;
        confirmed = written;
        retryAt = now + BACKOFF.delay(failures).toMillis();
        failures = Math.min(failures + 1, 8);
    }
}
