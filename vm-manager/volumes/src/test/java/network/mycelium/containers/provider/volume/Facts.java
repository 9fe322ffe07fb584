package network.mycelium.containers.provider.volume;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Lock;
import network.mycelium.spores.Range;
import network.mycelium.spores.Session;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.Watch;

/// What two nodes of a test agree on: keys and locks in memory.
public final class Facts implements Coordination {
    private final Map<String, KeyValue> keys = new TreeMap<>();
    private final Map<String, Semaphore> locks = new ConcurrentHashMap<>();
    private final List<OpenSession> sessions = new CopyOnWriteArrayList<>();
    private long revision;

    @Override
    public Coordination within(Duration timeout) {
        return this;
    }

    @Override
    public synchronized View read(Range range, int limit) {
        List<KeyValue> found = keys.values().stream()
                .filter(key -> range.contains(key.key()))
                .limit(limit)
                .toList();
        return new View(found, revision, false, Optional.empty());
    }

    @Override
    public View readStale(Range range, int limit) {
        return read(range, limit);
    }

    @Override
    public synchronized Transaction.Outcome commit(Transaction transaction) {
        boolean held = transaction.conditions().stream()
                .map(Unchanged.class::cast)
                .allMatch(c -> c.modified()
                        == (keys.containsKey(c.key()) ? keys.get(c.key()).modified() : 0));
        if (held) {
            revision++;
            transaction.then().stream()
                    .map(Put.class::cast)
                    .forEach(put -> keys.put(put.key(), new KeyValue(put.key(), put.value(), revision, revision, 0)));
        }
        return new Transaction.Outcome(held, revision, List.of());
    }

    @Override
    public Watch watch(Range range, long after) {
        throw new UnsupportedOperationException("no test watches");
    }

    @Override
    public Session open(Duration life) {
        var session = new OpenSession();
        sessions.add(session);
        return session;
    }

    /// As if all nodes had been silent for too long.
    public void endSessions() {
        sessions.forEach(OpenSession::end);
    }

    synchronized String text(String key) {
        return keys.containsKey(key) ? keys.get(key).text() : "";
    }

    private final class OpenSession implements Session {
        private Semaphore held = new Semaphore(0);
        private volatile boolean ended;

        private synchronized void end() {
            if (!ended) {
                ended = true;
                held.release();
            }
        }

        @Override
        public long id() {
            return 1;
        }

        @Override
        public Duration left() {
            return ended ? Duration.ZERO : Duration.ofMinutes(1);
        }

        @Override
        public CompletionStage<Void> ended() {
            return new CompletableFuture<>();
        }

        @Override
        public Transaction.Outcome commit(Transaction transaction) {
            return Facts.this.commit(transaction);
        }

        @Override
        public Lock lock(String name, byte[] value, Duration patience) throws CoordinationException {
            Semaphore lock = locks.computeIfAbsent(name, n -> new Semaphore(1));
            try {
                if (!lock.tryAcquire(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new CoordinationException(Kind.HELD, name + " is held");
                }
            } catch (InterruptedException e) {
                throw new CoordinationException(Kind.UNKNOWN, "interrupted", e);
            }
            held = lock;
            return null;
        }

        @Override
        public void close() {
            end();
        }
    }
}
