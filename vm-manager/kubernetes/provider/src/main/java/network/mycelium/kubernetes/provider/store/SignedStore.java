package network.mycelium.kubernetes.provider.store;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.CachedStore;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.storage.Log;

/// The objects in the primary spore, each signed by the operator node that wrote it. A [StoreFollower] fills its view.
public final class SignedStore extends CachedStore {
    private static final int MAX_VALUE = 1 << 20;
    /// After this a read checks whether the primary spore is only slow, or has no leader.
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
    /// As kube-apiserver's limit for a request.
    private static final Duration LAG_TIMEOUT = Duration.ofMinutes(1);
    /// The base of a write is no older than this.
    private static final Duration BASE_AGE = Duration.ofMillis(500);

    final Coordination coordination;
    final Authority authority;
    private final AcceptedLog log;
    final AcceptedObjects objects;
    private final InstantSource clock;
    private final LongSupplier maxBytes;
    private volatile Base base;
    private volatile Runnable lagging = () -> {};

    private record Base(long revision, long nanos) {}

    /// @param maxBytes limits all objects as JSON
    public SignedStore(
            Coordination coordination, Authority authority, Log log, InstantSource clock, LongSupplier maxBytes) {
        this.coordination = coordination;
        this.authority = authority;
        this.log = new AcceptedLog(log);
        this.objects = new AcceptedObjects(authority, cache(), this.log, clock);
        this.clock = clock;
        this.maxBytes = maxBytes;
    }

    public StoreRepair repair() {
        return new StoreRepair(this, objects, coordination, authority, clock);
    }

    /// Writes the accepted values to this node's disk.
    public void flush() {
        log.flush();
    }

    /// Sets what runs when a caller has to wait for the [StoreFollower].
    public void whenLagging(Runnable action) {
        lagging = action;
    }

    @Override
    public void sync() {
        try {
            sync(coordination.within(READ_TIMEOUT));
        } catch (CoordinationException e) {
            if (e.kind() != CoordinationException.Kind.UNAVAILABLE || !hasLeader()) {
                throw failure(e);
            }
            syncSlowly();
        }
    }

    private boolean hasLeader() {
        try {
            Optional<Duration> age = coordination
                    .within(READ_TIMEOUT)
                    .readStale(Range.of(StoreKeys.LAST_WRITE), 0)
                    .age();
            return age.orElse(Duration.ZERO).isZero();
        } catch (CoordinationException e) {
            return false;
        }
    }

    /// Waits for as long as the primary spore does.
    private void syncSlowly() {
        try {
            sync(coordination);
        } catch (CoordinationException e) {
            throw failure(e);
        }
    }

    private void sync(Coordination keys) throws CoordinationException {
        Coordination.View view = keys.read(Range.of(StoreKeys.LAST_WRITE), 1);
        base = new Base(view.revision(), System.nanoTime());
        await(view.keys().isEmpty() ? 0 : view.keys().getFirst().modified());
    }

    /// A recent revision of the whole primary spore.
    long base() {
        if (base == null || System.nanoTime() - base.nanos() > BASE_AGE.toNanos()) {
            syncSlowly();
        }
        return base.revision();
    }

    private void await(long revision) {
        if (revision() >= revision) {
            return;
        }
        lagging.run();
        try {
            if (!cache().awaitRevision(revision, LAG_TIMEOUT)) {
                throw StatusException.unavailable(
                        "this node lags behind the primary spore (the Raft group); read the object before you retry");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StatusException.unavailable("the server is stopping");
        }
    }

    @Override
    public JsonObject put(JsonObject object, long version) {
        long revision = write(ObjectKey.of(object), Optional.of(object), version);
        return Metadata.with(object, "resourceVersion", Long.toString(revision));
    }

    @Override
    public void remove(ObjectKey key, long version) {
        write(key, Optional.empty(), version);
    }

    private long write(ObjectKey key, Optional<JsonObject> object, long version) {
        if (!isWritable()) {
            throw StatusException.forbidden(
                    key, "this node is not an operator; run `mycelium kubeconfig` on an operator node");
        }
        if (key.namespace().contains("/") || key.name().contains("/")) {
            throw StatusException.badRequest("a name may not contain '/'");
        }
        AcceptedObjects.Head head = objects.head(key);
        if (head.version() != version) {
            throw StatusException.modified(key);
        }
        long now = ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant());
        return commit(key, object, Math.max(now, head.sequence() + 1), head);
    }

    /// Signs content, and stores it in place of a head.
    ///
    /// @return its revision, which the view has reached
    long commit(ObjectKey key, Optional<JsonObject> object, long sequence, AcceptedObjects.Head head) {
        ObjectRecord record = ObjectRecord.of(authority, key, sequence, base(), object);
        requireCapacity(record, head, object);
        var own = new AcceptedObjects.OwnWrite(record.seal(authority.envelopes()), record, object);
        if (own.envelope().length > MAX_VALUE) {
            throw StatusException.tooLarge("an object has at most 1 MiB after compression");
        }
        String name = StoreKeys.of(key);
        objects.expect(key, own);
        try {
            Transaction.Outcome outcome = coordination.commit(Transaction.when(new Unchanged(name, head.modified()))
                    .then(new Put(name, own.envelope(), false), new Put(StoreKeys.LAST_WRITE, new byte[0], false)));
            base = new Base(outcome.revision(), System.nanoTime());
            if (!outcome.held()) {
                throw StatusException.modified(key);
            }
            objects.committed(key, new KeyValue(name, own.envelope(), 0, outcome.revision(), 0));
            await(outcome.revision());
            if (outcome.revision() - record.base() > AcceptedObjects.REPLAY_WINDOW) {
                throw StatusException.unavailable(
                        "the primary spore (the Raft group) is overloaded, and stored the write too late to count; retry it");
            }
            return outcome.revision();
        } catch (CoordinationException e) {
            throw failure(e);
        } finally {
            objects.forgetExpected(key, own);
        }
    }

    /// The limit leaves capacity to the other users of the primary spore, and bounds the memory of every node.
    private void requireCapacity(ObjectRecord record, AcceptedObjects.Head head, Optional<JsonObject> object) {
        int growth = record.size() - head.size();
        boolean startsDeletion = head.size() > 0
                && growth < 1024
                && object.filter(Metadata::isTerminating).isPresent();
        if (growth > 0 && !startsDeletion && objects.bytes() + growth > maxBytes.getAsLong()) {
            throw full(
                    "the Kubernetes objects have reached their limit of %d MiB; delete some, or raise max.mib of network.mycelium.kubernetes"
                            .formatted(maxBytes.getAsLong() >> 20));
        }
    }

    private static StatusException full(String message) {
        return new StatusException(507, "InsufficientStorage", message);
    }

    static StatusException failure(CoordinationException e) {
        return switch (e.kind()) {
            case FULL -> full("the primary spore (the Raft group) is full: " + e.getMessage());
            case DENIED -> new StatusException(403, "Forbidden", e.getMessage());
            case INVALID -> StatusException.badRequest(e.getMessage());
            case UNKNOWN ->
                StatusException.unavailable(
                        "the primary spore (the Raft group) did not confirm the write, which may still take effect: "
                                + e.getMessage());
            default ->
                StatusException.unavailable("the primary spore (the Raft group) is unavailable: " + e.getMessage());
        };
    }

    @Override
    public boolean isWritable() {
        return authority.isOperator(authority.envelopes().self());
    }

    @Override
    public void requireComplete(Kind kind) {
        if (kind != Kind.SECRET) {
            return;
        }
        if (!isWritable()) {
            throw StatusException.forbidden(new ObjectKey(kind, "", ""), "only operator nodes can decrypt Secrets");
        }
        Set<String> missing = objects.missingKeyIds();
        if (!missing.isEmpty()) {
            missing.forEach(authority::key);
            objects.unlock();
        }
    }

    /// The bytes of all objects as JSON.
    public long bytes() {
        return objects.bytes();
    }

    public long maxBytes() {
        return maxBytes.getAsLong();
    }

    /// Why the stored state of a key is ignored now, for each such key.
    public Map<String, String> ignored() {
        Map<String, String> reasons = new TreeMap<>();
        objects.rejected().forEach((key, value) -> reasons.put(StoreKeys.of(key), value.reason()));
        return reasons;
    }

    /// How many values were ignored since the start.
    public long ignoredTotal() {
        return objects.rejections();
    }
}
