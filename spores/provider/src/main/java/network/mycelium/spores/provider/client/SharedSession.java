package network.mycelium.spores.provider.client;

import java.time.Duration;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Outcome;

/// A session for transactions that nobody opened one for: it is only there so that they are done once. It opens
/// with the first of them, and nobody renews it, so a node that writes nothing says nothing.
final class SharedSession {
    /// For so long after its last use, a session serves another call. While it lives, every voter writes to its
    /// disk each second.
    private static final Duration SPARE = Duration.ofSeconds(10);

    private final Caller caller;
    /// Guarded by this; null until one is needed.
    private Transactions session;

    SharedSession(Caller caller) {
        this.caller = caller;
    }

    Outcome commit(Transaction transaction, Duration patience) throws CoordinationException {
        long end = System.nanoTime() + patience.toNanos();
        try {
            return open(patience).commit(transaction, left(end));
        } catch (CoordinationException e) {
            if (e.kind() != Kind.SESSION_ENDED) {
                throw e;
            }
            // The group lost it before the transaction came, so nothing was done: as after a restored backup.
            return open(left(end)).commit(transaction, left(end));
        }
    }

    private static Duration left(long end) {
        return Duration.ofNanos(end - System.nanoTime());
    }

    /// One that lives for the whole call.
    private synchronized Transactions open(Duration patience) throws CoordinationException {
        if (session == null || session.left().compareTo(patience) <= 0) {
            session = Transactions.open(caller, patience.plus(SPARE), patience);
        }
        return session;
    }
}
