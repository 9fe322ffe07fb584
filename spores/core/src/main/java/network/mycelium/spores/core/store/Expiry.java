package network.mycelium.spores.core.store;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Put;

/// Keys with a time to live. A system key holds the deadline, and the leader deletes both by an ordinary transaction.
/// A deadline is void once its key is written again without one.
public final class Expiry {
    /// Each key takes two conditions and two operations.
    private static final int BATCH = Transaction.MAX_PARTS / 4;

    private Expiry() {}

    /// Sets the deadline of a key that the same or an earlier transaction writes.
    public static Put of(String key, Instant deadline) {
        return Put.text(SystemKeys.EXPIRY + key, Long.toString(deadline.toEpochMilli()));
    }

    /// The key that a deadline belongs to.
    public static String key(KeyValue deadline) {
        return deadline.key().substring(SystemKeys.EXPIRY.length());
    }

    /// @param deadline the system key of that key
    /// @return empty if it is void, or holds no time
    public static Optional<Instant> deadline(KeyValue key, KeyValue deadline) {
        if (key.modified() > deadline.modified()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Instant.ofEpochMilli(Long.parseLong(deadline.text())));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /// The transactions that delete expired keys and void deadlines. Each does nothing if one of its keys has changed.
    ///
    /// @param most how many transactions
    public static List<Transaction> due(Store store, Instant now, int most) {
        List<Transaction> due = new ArrayList<>();
        List<Condition> conditions = new ArrayList<>();
        List<Operation> deletes = new ArrayList<>();
        for (KeyValue entry : store.get(Range.prefix(SystemKeys.EXPIRY), Integer.MAX_VALUE)) {
            Optional<KeyValue> key = store.get(key(entry));
            Optional<Instant> deadline = key.flatMap(found -> deadline(found, entry));
            if (deadline.filter(now::isBefore).isPresent()) {
                continue;
            }
            for (KeyValue gone : deadline.isPresent() ? List.of(key.orElseThrow(), entry) : List.of(entry)) {
                conditions.add(new Unchanged(gone.key(), gone.modified()));
                deletes.add(new Delete(Range.of(gone.key())));
            }
            if (deletes.size() >= 2 * BATCH - 1) {
                due.add(new Transaction(conditions, deletes, List.of()));
                conditions.clear();
                deletes.clear();
                if (due.size() == most) {
                    return due;
                }
            }
        }
        if (!deletes.isEmpty()) {
            due.add(new Transaction(conditions, deletes, List.of()));
        }
        return due;
    }
}
