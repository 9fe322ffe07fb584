package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition;
import network.mycelium.spores.Transaction.Condition.HasValue;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Command.Commit;

/// Admits large transactions to the leader's log one at a time, in the order of their arrival. The log is replicated in
/// order, so a small entry, such as the renewal of a lease, then waits behind at most one. Thread-safe.
final class LargeEntries {
    /// Half of the server's buffers, so that responses and batches still get some.
    static final int MAX_BYTES = 16 << 20;

    /// A request counts as at least this, so that those that wait take at most a quarter of one caller's slots.
    private static final int MIN_SHARE = MAX_BYTES / 128;

    private final Semaphore room = new Semaphore(MAX_BYTES);
    private final Semaphore turn = new Semaphore(1, true);
    private final Duration timeout;

    /// Nothing was proposed, and the caller may try again.
    static final class BusyException extends RuntimeException {
        private static final long serialVersionUID = 1;

        BusyException() {
            super("the leader is busy with other large transactions: write fewer of them at once");
        }
    }

    /// @param timeout the longest wait for a turn; it ends requests whose callers are gone
    LargeEntries(Duration timeout) {
        this.timeout = timeout;
    }

    /// Runs the proposal: at once if the commands are small, and otherwise when the earlier large ones have completed.
    ///
    /// @throws BusyException if too many wait already, or after the timeout
    <T> CompletableFuture<T> admit(List<? extends Command> commands, Supplier<CompletableFuture<T>> proposal)
            throws InterruptedException {
        long bytes = 0;
        for (Command command : commands) {
            if (command instanceof Commit commit && isLarge(commit.transaction())) {
                bytes += size(commit.transaction());
            }
        }
        if (bytes == 0) {
            return proposal.get();
        }
        int share = Math.clamp(bytes, MIN_SHARE, MAX_BYTES);
        if (!room.tryAcquire(share)) {
            throw new BusyException();
        }
        try {
            if (!turn.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new BusyException();
            }
        } finally {
            room.release(share);
        }
        try {
            // The entry stays in the log if its caller gives up, so only its outcome ends the turn.
            return proposal.get().whenComplete((_, _) -> turn.release());
        } catch (RuntimeException | Error e) {
            turn.release();
            throw e;
        }
    }

    /// A large transaction is never part of a batch.
    static boolean isLarge(Transaction transaction) {
        return size(transaction) > CommitBatcher.MAX_BYTES;
    }

    /// A lower bound of the encoded size, which copies nothing.
    private static long size(Transaction transaction) {
        long bytes = size(transaction.then()) + size(transaction.otherwise());
        for (Condition condition : transaction.conditions()) {
            bytes += condition.key().length() + (condition instanceof HasValue has ? has.value().length : 0);
        }
        return bytes;
    }

    private static long size(List<Operation> operations) {
        long bytes = 0;
        for (Operation operation : operations) {
            bytes += switch (operation) {
                case Put put -> put.key().length() + put.value().length;
                case Delete delete -> delete.range().from().length();
                case Get get -> get.range().from().length();
            };
        }
        return bytes;
    }
}
