package network.mycelium.spores.provider.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Lock;
import network.mycelium.spores.Range;
import network.mycelium.spores.Session;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Outcome;
import network.mycelium.support.thread.Uninterruptible;

/// A session that is renewed by a thread of its own, three times in its life, until it is closed or has ended.
///
/// A renewal is an entry of the log, where it may wait behind large ones. The session then stays alive by
/// [Transactions#confirm].
public final class RenewedSession implements Session {
    private static final Logger LOG = System.getLogger(RenewedSession.class.getName());

    /// How long a renewal may take before the leader is asked to confirm the session, and between two such requests.
    private static final Duration CONFIRM_INTERVAL = Duration.ofSeconds(1);

    private final GroupCoordination coordination;
    private final Transactions transactions;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Thread thread;
    /// What must still be done for locks that were given back while the group was not reached.
    private final Queue<Transaction> owed = new ConcurrentLinkedQueue<>();

    /// The last transaction of [#keepAlive].
    private volatile Future<Outcome> heartbeat = CompletableFuture.completedFuture(null);

    private RenewedSession(GroupCoordination coordination, Transactions transactions) {
        this.coordination = coordination;
        this.transactions = transactions;
        this.thread =
                Thread.ofVirtual().name("spores session " + transactions.id()).unstarted(this::run);
    }

    static RenewedSession start(GroupCoordination coordination, Transactions transactions) {
        var session = new RenewedSession(coordination, transactions);
        session.thread.start();
        return session;
    }

    private void run() {
        Duration third = transactions.life().dividedBy(3);
        try {
            while (!left().isZero()) {
                // A transaction also counts as a heartbeat.
                Duration pause = left().minus(third.multipliedBy(2));
                if (pause.isPositive()) {
                    Thread.sleep(pause);
                } else {
                    renewAndConfirm();
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "the session {0} is closed", id());
        }
        ended.complete(null);
    }

    private void renewAndConfirm() throws InterruptedException {
        Thread renewal = Thread.ofVirtual().name("spores renewal " + id()).start(() -> {
            try {
                renew(left());
            } catch (InterruptedException e) {
                LOG.log(Level.DEBUG, "the renewal of the session {0} is cancelled", id());
            }
        });
        try {
            while (!renewal.join(confirmInterval()) && !left().isZero()) {
                try {
                    transactions.confirm(Range.of(""), left());
                } catch (CoordinationException e) {
                    LOG.log(Level.DEBUG, "the session {0} is not confirmed: {1}", id(), e.getMessage());
                }
            }
        } finally {
            renewal.interrupt();
        }
    }

    private Duration confirmInterval() {
        return Collections.min(List.of(CONFIRM_INTERVAL, transactions.life().dividedBy(6)));
    }

    /// @param keys the first key of the range, as it was at some moment of the call
    /// @param left how long the session lives at least, counted from the start of the call
    public record Renewal(List<KeyValue> keys, Duration left) {}

    /// Renews the session and reads a key. It returns as soon as the session is known to live longer than before, which
    /// is by less than a whole life while the log is behind. For one caller at a time.
    ///
    /// @throws CoordinationException SESSION_ENDED if it did
    public Renewal keepAlive(Range range) throws CoordinationException {
        long begun = System.nanoTime();
        Duration known = transactions.leftAt(begun);
        boolean sent = false;
        while (true) {
            if (!sent && heartbeat.isDone()) {
                var task = new FutureTask<>(() -> commit(Transaction.of(new Get(range, 1))));
                Thread.ofVirtual().name("spores heartbeat " + id()).start(task);
                heartbeat = task;
                sent = true;
            }
            if (sent && awaitHeartbeat()) {
                return new Renewal(outcome(heartbeat).found().getFirst(), transactions.life());
            }
            List<KeyValue> keys = transactions.confirm(range, coordination.timeout());
            Duration left = transactions.leftAt(begun);
            if (left.compareTo(known) > 0) {
                return new Renewal(keys, left);
            }
            if (!sent) {
                awaitHeartbeat();
            }
        }
    }

    /// @return whether it has ended, well or not
    private boolean awaitHeartbeat() throws CoordinationException {
        try {
            heartbeat.get(confirmInterval().toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return heartbeat.isDone();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CoordinationException(Kind.UNAVAILABLE, "the call was interrupted", e);
        }
    }

    private static Outcome outcome(Future<Outcome> done) throws CoordinationException {
        if (done.state() == Future.State.SUCCESS) {
            return done.resultNow();
        }
        if (done.exceptionNow() instanceof CoordinationException e) {
            throw e;
        }
        throw new IllegalStateException("the heartbeat of a session failed", done.exceptionNow());
    }

    /// Renews the session, and does what it owes.
    void renew(Duration patience) throws InterruptedException {
        try {
            transactions.renew(patience);
            for (Transaction next = owed.peek(); next != null; next = owed.peek()) {
                transactions.commit(next, patience);
                owed.remove();
            }
        } catch (CoordinationException e) {
            LOG.log(Level.DEBUG, "the session {0} is not renewed: {1}", id(), e.getMessage());
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    GroupCoordination coordination() {
        return coordination;
    }

    @Override
    public long id() {
        return transactions.id();
    }

    @Override
    public Duration left() {
        return transactions.left();
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended.minimalCompletionStage();
    }

    @Override
    public Outcome commit(Transaction transaction) throws CoordinationException {
        if (left().isZero()) {
            throw new CoordinationException(Kind.SESSION_ENDED, "the session " + id() + " has ended: open another one");
        }
        return transactions.commit(transaction, coordination.timeout());
    }

    @Override
    public Lock lock(String name, byte[] value, Duration patience) throws CoordinationException {
        return new LockQueue(this, name).take(value, patience);
    }

    /// Does a transaction now, or as soon as the group is reached.
    void owe(Transaction transaction) {
        if (!left().isZero()) {
            uninterrupted(() -> transactions.commit(transaction, releaseTimeout()), () -> owed.add(transaction));
        }
    }

    @Override
    public void close() {
        if (!left().isZero()) {
            thread.interrupt();
            // Else it ends by its time.
            uninterrupted(() -> transactions.close(releaseTimeout()), () -> {});
        }
    }

    /// A release cannot be interrupted and happens by itself in the end, so it does not wait for a slow group.
    private Duration releaseTimeout() {
        return Collections.min(List.of(coordination.timeout(), Coordination.TIMEOUT));
    }

    /// A request to the group.
    private interface Call {
        void run() throws CoordinationException;
    }

    /// Who was interrupted should not keep others waiting for what it gives back.
    private void uninterrupted(Call call, Runnable otherwise) {
        Uninterruptible.cleanUp(() -> {
            try {
                call.run();
            } catch (CoordinationException e) {
                LOG.log(Level.DEBUG, "the session {0} will retry a release: {1}", id(), e.getMessage());
                otherwise.run();
            }
        });
    }
}
