package network.mycelium.spores.core.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition;
import network.mycelium.spores.Transaction.Condition.HasValue;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command.Advance;
import network.mycelium.spores.core.store.Command.Close;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Elapsed;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Command.Renew;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.core.store.Result.Reason;
import network.mycelium.spores.core.store.Result.Refused;

/// The few facts on which a network agrees: ordered keys with transactions, changes that can be watched, and
/// sessions whose keys end with them. It is replicated: the same commands in the same order give the same store.
///
/// - A revision counts the transactions that changed something. Each key knows at which it came and changed.
/// - A transaction is done whole or not at all, and once, however often its client sends it.
/// - A session ends when it sent no heartbeat within its timeout. Only time that leaders counted applies.
/// - What is too large, or too much, is refused, by every node alike. See [Limits].
///
/// Threading: one call at a time.
public final class Store {
    /// What a store takes.
    ///
    /// @param bytes keys and values together
    /// @param valueBytes one value
    /// @param operations in one transaction, conditions included
    /// @param sessions at the same time
    public record Limits(long bytes, int valueBytes, int operations, int sessions) {
        public static final Limits DEFAULT = new Limits(64 << 20, 1 << 20, 128, 10_000);
    }

    /// The longest key, in characters.
    public static final int MAX_KEY = 1024;

    private static final int MAX_FOUND = 10_000;

    private final Limits limits;
    final Keyspace keys = new Keyspace();
    final Map<Long, SessionState> sessions = new LinkedHashMap<>();
    long now;
    long lastSession;

    public Store(Limits limits) {
        this.limits = limits;
    }

    // Reading.

    public long revision() {
        return keys.revision();
    }

    public Optional<KeyValue> get(String key) {
        return keys.get(key);
    }

    /// @param limit how many keys at most
    public List<KeyValue> get(Range range, int limit) {
        return keys.get(range, limit);
    }

    /// What changed after a revision, in order.
    ///
    /// @return empty if the history is incomplete: read the range, and continue from [#revision()]
    public Optional<List<Event>> since(long revision, Range range) {
        return keys.since(revision, range);
    }

    /// Keys and values, in bytes, about; [Limits#bytes] at most.
    public long bytes() {
        return keys.bytes();
    }

    public Limits limits() {
        return limits;
    }

    /// Whose session it is; empty if there is none of that number.
    public Optional<String> owner(long session) {
        return Optional.ofNullable(sessions.get(session)).map(found -> found.owner);
    }

    /// Milliseconds of counted time until a session expires; 0 if there is none of that number.
    public long sessionMillis(long session) {
        SessionState found = sessions.get(session);
        return found == null ? 0 : found.ends() - now;
    }

    /// Whether this transaction was done already, so that it would only return its result again.
    public boolean isRepeated(Commit commit) {
        SessionState session = sessions.get(commit.session());
        return session != null && session.answers().containsKey(commit.sequence());
    }

    /// Bytes that this transaction would read now, about. Its session keeps them until the client acknowledges them.
    public long resultBytes(Transaction transaction) {
        boolean held = transaction.conditions().stream().allMatch(this::holds);
        long bytes = 0;
        for (Operation operation : held ? transaction.then() : transaction.otherwise()) {
            if (operation instanceof Get get) {
                bytes += size(keys.get(get.range(), Math.clamp(get.limit(), 0, MAX_FOUND)));
            }
        }
        return bytes;
    }

    /// Bytes of the results that sessions keep, without those that this transaction acknowledges.
    public long keptResultBytes(Commit commit) {
        long bytes = 0;
        for (SessionState session : sessions.values()) {
            for (Map.Entry<Long, Result> answer : session.answers().entrySet()) {
                boolean acknowledged = session.id == commit.session() && answer.getKey() < commit.answered();
                if (!acknowledged && answer.getValue() instanceof Done done) {
                    bytes += done.found().stream().mapToLong(Store::size).sum();
                }
            }
        }
        return bytes;
    }

    private static long size(List<KeyValue> found) {
        return found.stream().mapToLong(Keyspace::size).sum();
    }

    /// Whether there is a session that time can end, so that somebody must count it.
    public boolean hasSessions() {
        return !sessions.isEmpty();
    }

    /// A copy without the change history, which another thread can read while this store changes.
    public Store copy() {
        var copy = new Store(limits);
        copy.keys.restore(keys);
        sessions.values().forEach(session -> copy.sessions.put(session.id, session.copy()));
        copy.now = now;
        copy.lastSession = lastSession;
        return copy;
    }

    // Changing.

    /// Lets revisions and session numbers continue from at least this number. For the first member of a new group,
    /// before its store is replicated.
    public void continueFrom(long number) {
        keys.advance(number);
        lastSession = Math.max(lastSession, number);
    }

    /// Applies the next command.
    public Result apply(Command command) {
        return switch (command) {
            case Open open -> open(open);
            case Renew renew -> {
                SessionState session = sessions.get(renew.session());
                yield session == null ? ended(renew.session()) : renewed(session);
            }
            case Close close -> {
                if (sessions.containsKey(close.session())) {
                    end(List.of(close.session()));
                }
                yield done(true, List.of());
            }
            case Elapsed elapsed -> {
                now += Math.max(0, elapsed.millis());
                end(sessions.values().stream()
                        .filter(session -> session.ends() <= now)
                        .map(session -> session.id)
                        .toList());
                yield done(true, List.of());
            }
            case Commit commit -> once(commit);
            case Advance advance -> {
                keys.advance(advance.revision());
                yield done(true, List.of());
            }
        };
    }

    private Done done(boolean held, List<List<KeyValue>> found) {
        return new Done(held, keys.revision(), found);
    }

    private static Refused ended(long session) {
        return new Refused(Reason.SESSION_ENDED, "the session " + session + " has ended: open another one");
    }

    private Result open(Open open) {
        if (open.millis() < 1 || sessions.size() >= limits.sessions()) {
            return new Refused(
                    Reason.FULL, "there are " + sessions.size() + " sessions of " + limits.sessions() + " already");
        }
        long own = sessions.values().stream()
                .filter(session -> session.owner.equals(open.owner()))
                .count();
        if (!open.owner().isEmpty() && own >= Math.max(1, limits.sessions() / 10)) {
            return new Refused(Reason.FULL, "this node has " + own + " sessions already, a tenth of all: close some");
        }
        var session = new SessionState(++lastSession, open.owner(), open.millis(), now + open.millis(), 0);
        sessions.put(session.id, session);
        return new Done(true, session.id, List.of());
    }

    private Result renewed(SessionState session) {
        session.renew(now);
        return done(true, List.of());
    }

    private void end(List<Long> ended) {
        ended.forEach(sessions::remove);
        List<String> bound = keys.all().stream()
                .filter(key -> ended.contains(key.session()))
                .map(KeyValue::key)
                .toList();
        if (!bound.isEmpty()) {
            keys.begin();
            bound.forEach(keys::delete);
        }
    }

    private Result once(Commit commit) {
        SessionState session = sessions.get(commit.session());
        if (session == null) {
            return ended(commit.session());
        }
        session.renew(now);
        session.forget(commit.answered());
        Result before = session.answers().get(commit.sequence());
        if (before != null) {
            return before;
        }
        if (commit.sequence() < session.answered()) {
            return new Refused(Reason.INVALID, "the result of " + commit.sequence() + " was acknowledged already");
        }
        if (session.answers().size() >= SessionState.MAX_ANSWERS) {
            return new Refused(
                    Reason.FULL, "the session has " + SessionState.MAX_ANSWERS + " results to acknowledge first");
        }
        Result result = run(commit.session(), commit.transaction());
        session.answers().put(commit.sequence(), result);
        return result;
    }

    private Result run(long session, Transaction transaction) {
        boolean held = transaction.conditions().stream().allMatch(this::holds);
        List<Operation> operations = held ? transaction.then() : transaction.otherwise();
        Optional<Refused> refused = objection(transaction, operations);
        if (refused.isPresent()) {
            return refused.get();
        }
        List<List<KeyValue>> found = new ArrayList<>();
        boolean changes = operations.stream().anyMatch(this::changes);
        if (changes) {
            keys.begin();
        }
        for (Operation operation : operations) {
            switch (operation) {
                case Put put -> keys.put(put.key(), put.value(), put.bound() ? session : 0);
                case Delete delete ->
                    keys.get(delete.range(), Integer.MAX_VALUE).forEach(key -> keys.delete(key.key()));
                case Get get -> found.add(keys.get(get.range(), Math.clamp(get.limit(), 0, MAX_FOUND)));
            }
        }
        return done(held, found);
    }

    private boolean changes(Operation operation) {
        return operation instanceof Put
                || operation instanceof Delete delete
                        && !keys.get(delete.range(), 1).isEmpty();
    }

    private boolean holds(Condition condition) {
        Optional<KeyValue> key = keys.get(condition.key());
        return switch (condition) {
            case Unchanged unchanged -> key.map(KeyValue::modified).orElse(0L) == unchanged.modified();
            case HasValue value ->
                key.filter(k -> java.util.Arrays.equals(k.value(), value.value()))
                        .isPresent();
        };
    }

    private Optional<Refused> objection(Transaction transaction, List<Operation> operations) {
        if (transaction.conditions().size() + operations.size() > limits.operations()) {
            return Optional.of(new Refused(
                    Reason.INVALID, "a transaction has " + limits.operations() + " conditions and operations at most"));
        }
        long more = 0;
        for (Operation operation : operations) {
            if (operation instanceof Put put) {
                if (put.key().isEmpty() || put.key().length() > MAX_KEY || put.value().length > limits.valueBytes()) {
                    return Optional.of(new Refused(
                            Reason.INVALID,
                            "a key has 1 to %d characters and a value %d bytes at most, not %d and %d"
                                    .formatted(
                                            MAX_KEY,
                                            limits.valueBytes(),
                                            put.key().length(),
                                            put.value().length)));
                }
                more += Keyspace.OVERHEAD + put.key().length() + put.value().length;
            }
        }
        return more > 0 && keys.bytes() + more > limits.bytes()
                ? Optional.of(new Refused(
                        Reason.FULL,
                        "%d of %d bytes are taken: delete keys first".formatted(keys.bytes(), limits.bytes())))
                : Optional.empty();
    }
}
