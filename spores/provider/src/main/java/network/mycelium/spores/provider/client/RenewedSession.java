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
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Lock;
import network.mycelium.spores.Session;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Outcome;
import network.mycelium.support.thread.Uninterruptible;

/// A session that is renewed by a thread of its own, three times in its life, until it is closed or has ended.
final class RenewedSession implements Session {
    private static final Logger LOG = System.getLogger(RenewedSession.class.getName());

    private final GroupCoordination coordination;
    private final Transactions transactions;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Thread thread;
    /// What must still be done for locks that were given back while the group was not reached.
    private final Queue<Transaction> owed = new ConcurrentLinkedQueue<>();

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
                    renew(left());
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "the session {0} is closed", id());
        }
        ended.complete(null);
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
