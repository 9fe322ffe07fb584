package network.mycelium.kubernetes.provider.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Session;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.Watch;

/// The primary spore in memory, with the faults that the store has to survive.
final class FakeSpore implements Coordination {
    private final NavigableMap<String, KeyValue> keys = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private long revision;
    private long compacted;
    /// Runs after each commit, in place of the threads that follow the spore.
    Runnable afterCommit = () -> {};
    /// Null while commits succeed. UNKNOWN applies the transaction, and UNAVAILABLE fails reads too.
    CoordinationException.Kind failure;

    /// Whether a read with a timeout of its own fails, although there is a leader.
    boolean slow;

    private boolean late;

    /// Lets other users write many times, until the watch history is gone.
    void pass(long revisions) {
        revision += revisions;
        compacted = revision;
    }

    @Override
    public Coordination within(Duration timeout) {
        if (!slow) {
            return this;
        }
        var hurried = new FakeSpore();
        hurried.late = true;
        return hurried;
    }

    @Override
    public View read(Range range, int limit) throws CoordinationException {
        if (late) {
            throw new CoordinationException(CoordinationException.Kind.UNAVAILABLE, "no response in time");
        }
        if (failure == CoordinationException.Kind.UNAVAILABLE) {
            throw new CoordinationException(failure, "no majority");
        }
        List<KeyValue> all = List.copyOf(keys.subMap(range.from(), range.to()).values());
        // Short pages, as for large values.
        int count = Math.min(all.size(), Math.min(limit, 3));
        return new View(all.subList(0, count), revision, count < all.size(), Optional.empty());
    }

    @Override
    public View readStale(Range range, int limit) throws CoordinationException {
        return late ? new View(List.of(), revision, false, Optional.of(Duration.ZERO)) : read(range, limit);
    }

    @Override
    public Transaction.Outcome commit(Transaction transaction) throws CoordinationException {
        if (failure != null && failure != CoordinationException.Kind.UNKNOWN) {
            throw new CoordinationException(failure, "refused");
        }
        boolean held = transaction.conditions().stream()
                .allMatch(condition -> ((Unchanged) condition).modified()
                        == Optional.ofNullable(keys.get(condition.key()))
                                .map(KeyValue::modified)
                                .orElse(0L));
        List<Transaction.Operation> operations = held ? transaction.then() : transaction.otherwise();
        revision += operations.isEmpty() ? 0 : 1;
        for (Transaction.Operation operation : operations) {
            if (operation instanceof Put put) {
                keys.put(put.key(), new KeyValue(put.key(), put.value(), revision, revision, 0));
                events.add(new Event(revision, put.key(), Optional.of(keys.get(put.key()))));
            } else if (operation instanceof Delete delete
                    && keys.remove(delete.range().from()) != null) {
                events.add(new Event(revision, delete.range().from(), Optional.empty()));
            }
        }
        var outcome = new Transaction.Outcome(held, revision, List.of());
        afterCommit.run();
        if (failure != null) {
            throw new CoordinationException(failure, "no answer");
        }
        return outcome;
    }

    @Override
    public Watch watch(Range range, long after) {
        return new Watch() {
            private long seen = after;

            @Override
            public List<Event> next(Duration timeout) throws CoordinationException {
                if (seen < compacted) {
                    throw new CoordinationException(CoordinationException.Kind.COMPACTED, "compacted");
                }
                List<Event> found = events.stream()
                        .filter(event -> event.revision() > seen && range.contains(event.key()))
                        .toList();
                seen = revision;
                return found;
            }

            @Override
            public long revision() {
                return seen;
            }
        };
    }

    @Override
    public Session open(Duration life) {
        throw new UnsupportedOperationException("The store uses no session.");
    }
}
