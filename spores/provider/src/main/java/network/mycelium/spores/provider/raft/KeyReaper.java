package network.mycelium.spores.provider.raft;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.core.store.Command.Close;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Expiry;
import network.mycelium.spores.core.store.Result;
import network.mycelium.spores.core.store.Result.Done;

/// Deletes expired keys. The leader runs it about once a second.
public final class KeyReaper {
    /// Transactions in one run, so that the caller's other work does not wait long.
    private static final int MOST = 100;

    private static final long TIMEOUT_SECONDS = 15;
    private static final Logger LOG = System.getLogger(KeyReaper.class.getName());

    private KeyReaper() {}

    /// @return whether more keys are due
    public static boolean run(Group group, Instant now) {
        try {
            List<Transaction> due = await(group.readLocal(store -> Expiry.due(store, now, MOST)));
            if (due.isEmpty()) {
                return false;
            }
            Result opened = await(group.submit(new Open(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS))));
            if (!(opened instanceof Done session)) {
                LOG.log(Level.WARNING, "expired keys are not deleted yet: {0}", opened);
                return false;
            }
            List<CompletableFuture<Result>> results = new ArrayList<>();
            for (Transaction transaction : due) {
                results.add(group.submit(new Commit(session.revision(), results.size() + 1, 0, transaction)));
            }
            results.add(group.submit(new Close(session.revision())));
            await(CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new)));
            return due.size() == MOST;
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.DEBUG, "expired keys are deleted in a later run: {0}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private static <T> T await(CompletableFuture<T> future)
            throws InterruptedException, ExecutionException, TimeoutException {
        return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
