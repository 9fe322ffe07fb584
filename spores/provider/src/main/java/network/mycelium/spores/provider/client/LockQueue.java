package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import network.mycelium.spores.Coordination.View;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Lock;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction.Outcome;
import network.mycelium.spores.Watch;
import network.mycelium.spores.core.store.Election;

/// How a session gets a lock: it joins the row, and waits until the one before it has gone. So each change wakes
/// one node alone.
final class LockQueue {
    private final RenewedSession session;
    private final Election contest;

    LockQueue(RenewedSession session, String name) {
        this.session = session;
        this.contest = new Election(name);
    }

    /// @param value what others are told of the holder
    Lock take(byte[] value, Duration patience) throws CoordinationException {
        long end = System.nanoTime() + patience.toNanos();
        Outcome joined = session.commit(contest.join(session.id(), value));
        if (!joined.held()) {
            throw new CoordinationException(
                    Kind.INVALID, "this session has requested the lock " + contest.name() + " already");
        }
        boolean taken = false;
        try {
            Lock lock = await(joined.revision(), end);
            taken = true;
            return lock;
        } finally {
            if (!taken) {
                session.owe(contest.leave(session.id(), joined.revision()));
            }
        }
    }

    /// Nobody gets a place before this session's any more, so the queue need not be read at one revision.
    private Lock await(long own, long end) throws CoordinationException {
        while (true) {
            View queue = new Pages(session.coordination(), false).queue(contest);
            if (queue.keys().stream().noneMatch(key -> key.session() == session.id())) {
                throw new CoordinationException(
                        Kind.UNAVAILABLE, "this session has lost its place in the queue of " + contest.name());
            }
            List<KeyValue> before =
                    queue.keys().stream().filter(key -> key.created() < own).toList();
            if (before.isEmpty()) {
                return new HeldLock(own);
            }
            awaitEnd(before.getLast(), before.getFirst(), queue.revision(), end);
        }
    }

    /// Returns once a place in the row is free, or may be.
    private void awaitEnd(KeyValue place, KeyValue holder, long revision, long end) throws CoordinationException {
        Watch watch = session.coordination().watch(Range.of(place.key()), revision);
        while (!session.left().isZero()) {
            Duration left = Duration.ofNanos(end - System.nanoTime());
            if (!left.isPositive()) {
                throw new CoordinationException(
                        Kind.HELD, "the lock %s is held by %s".formatted(contest.name(), holder.text()));
            }
            try {
                // The end of this session is no event of that key.
                Duration step = Collections.min(List.of(left, session.left()));
                if (watch.next(step).stream().anyMatch(event -> event.value().isEmpty())) {
                    return;
                }
            } catch (CoordinationException e) {
                if (e.kind() == Kind.COMPACTED) {
                    return;
                } else if (e.kind() != Kind.UNAVAILABLE
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
        throw new CoordinationException(Kind.SESSION_ENDED, "the session ended while it waited for " + contest.name());
    }

    private final class HeldLock implements Lock {
        private final long token;
        private volatile boolean closed;

        HeldLock(long token) {
            this.token = token;
        }

        @Override
        public String name() {
            return contest.name();
        }

        @Override
        public long token() {
            return token;
        }

        @Override
        public boolean isHeld() {
            return !closed && !session.left().isZero();
        }

        @Override
        public void close() {
            if (isHeld()) {
                closed = true;
                session.owe(contest.leave(session.id(), token));
            }
        }
    }
}
