package network.mycelium.spores.provider.raft;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import network.mycelium.spores.core.raft.ProposalResponse.Accepted;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.store.Result;
import network.mycelium.spores.core.store.Store;

/// Who waits for the group. One thread at a time; the core bounds how many there are.
final class Requests {
    private record Change(long term, CompletableFuture<Result> result) {}

    private record Read<T>(Function<Store, T> question, CompletableFuture<T> answer) {
        void answer(Store store) {
            answer.complete(question.apply(store));
        }
    }

    private final Map<Long, Change> changes = new HashMap<>();
    private final Map<Long, Read<?>> reads = new HashMap<>();
    private long lastRead;

    void add(Accepted accepted, CompletableFuture<Result> result) {
        changes.put(accepted.index(), new Change(accepted.term(), result));
    }

    void applied(Entry entry, Result result) {
        Change waiting = changes.remove(entry.index());
        if (waiting != null && waiting.term() == entry.term()) {
            waiting.result().complete(result);
        } else if (waiting != null) {
            waiting.result()
                    .completeExceptionally(new UnavailableException("an entry of another leader replaced the request"));
        }
    }

    /// @return the number of the read
    <T> long add(Function<Store, T> question, CompletableFuture<T> answer) {
        reads.put(++lastRead, new Read<>(question, answer));
        return lastRead;
    }

    void readable(long read, Store store) {
        reads.remove(read).answer(store);
    }

    void refused(long read, String why) {
        reads.remove(read).answer().completeExceptionally(new UnavailableException(why));
    }

    void fail(RuntimeException why) {
        changes.values().forEach(change -> change.result().completeExceptionally(why));
        changes.clear();
        reads.values().forEach(read -> read.answer().completeExceptionally(why));
        reads.clear();
    }
}
