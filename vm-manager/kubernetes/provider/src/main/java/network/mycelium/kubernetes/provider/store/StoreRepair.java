package network.mycelium.kubernetes.provider.store;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.TerminalText;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Delete;

/// Keeps the primary spore in line with what this node accepted. Every operator node does this. A repair keeps the
/// sequence of its content, so a node that knows newer content refuses it and repairs in turn.
public final class StoreRepair {
    private static final Logger LOG = System.getLogger(StoreRepair.class.getName());
    /// Time for a new charter to arrive, under which an ignored value counts.
    static final Duration GRACE_PERIOD = Duration.ofSeconds(10);
    /// How long the record of a deletion stays at least.
    static final Duration DELETION_RETENTION = Duration.ofHours(1);

    private final SignedStore store;
    private final AcceptedObjects objects;
    private final Coordination coordination;
    private final Authority authority;
    private final InstantSource clock;

    StoreRepair(
            SignedStore store,
            AcceptedObjects objects,
            Coordination coordination,
            Authority authority,
            InstantSource clock) {
        this.store = store;
        this.objects = objects;
        this.coordination = coordination;
        this.authority = authority;
        this.clock = clock;
    }

    /// @throws StatusException if the group is not reached
    public void pass() throws CoordinationException {
        Map<ObjectKey, AcceptedObjects.Rejected> rejected = objects.rejected();
        for (Map.Entry<ObjectKey, AcceptedObjects.Rejected> entry : rejected.entrySet()) {
            PeerId signer = entry.getValue().signer();
            if (signer != null && authority.isOperator(signer)) {
                reconsider(entry.getKey());
            }
        }
        if (!store.isWritable()) {
            return;
        }
        Instant now = clock.instant();
        objects.rejected().forEach((key, value) -> {
            if (!now.isBefore(value.since().plus(GRACE_PERIOD))) {
                signAgain(key);
            }
        });
        Map<PeerId, Boolean> operators = new HashMap<>();
        objects.accepted(value -> !operators.computeIfAbsent(value.signer(), authority::isOperator))
                .keySet()
                .forEach(this::signAgain);
        purge(ChronoUnit.MICROS.between(Instant.EPOCH, now.minus(DELETION_RETENTION)));
        store.requireComplete(Kind.SECRET);
    }

    private void reconsider(ObjectKey key) throws CoordinationException {
        Optional<KeyValue> value = coordination.get(StoreKeys.of(key));
        synchronized (objects) {
            if (value.isPresent()
                    && value.get().modified() == objects.head(key).modified()
                    && objects.stored(key, value.get())) {
                store.cache().restartHistory(store.revision());
            }
        }
    }

    private void signAgain(ObjectKey key) {
        AcceptedObjects.Head head = objects.head(key);
        objects.contentAt(key, head).ifPresent(content -> {
            if (commit(key, content, head.sequence(), head)) {
                LOG.log(
                        Level.INFO,
                        "signed and stored the accepted state of {0} again",
                        TerminalText.line(key.toString()));
            }
        });
    }

    /// @return false if another write came first
    private boolean commit(ObjectKey key, Optional<JsonObject> content, long sequence, AcceptedObjects.Head head) {
        try {
            store.commit(key, content, sequence, head);
            return true;
        } catch (StatusException e) {
            if (!e.isConflict()) {
                throw e;
            }
            return false;
        }
    }

    /// Removes the records of deletions that no replay can undo any more.
    private void purge(long beforeSequence) throws CoordinationException {
        var old = objects.accepted(value -> value.size() == 0 && value.sequence() < beforeSequence);
        long horizon = old.isEmpty() ? 0 : store.base() - AcceptedObjects.REPLAY_WINDOW;
        for (Map.Entry<ObjectKey, AcceptedObjects.Accepted> entry : old.entrySet()) {
            String key = StoreKeys.of(entry.getKey());
            if (entry.getValue().version() < horizon) {
                coordination.commit(
                        Transaction.when(new Unchanged(key, entry.getValue().version()))
                                .then(new Delete(Range.of(key))));
            }
        }
    }

    /// Signs the ignored values again that are intact, if this node knows nothing else about their keys. They come from
    /// a backup or from a former operator, or a member has replayed them.
    ///
    /// @param dryRun whether only to list them
    /// @return the signer of each, by object
    public Map<String, PeerId> adopt(boolean dryRun) throws CoordinationException {
        return adopt(dryRun, (value, signed) -> authority.wasOperator(signed.signer()) && isUnknown(value));
    }

    private boolean isUnknown(KeyValue value) {
        return objects.head(StoreKeys.parse(value.key()).orElseThrow()).sequence() == 0;
    }

    /// Signs the ignored values again that are intact, no older than what this node accepted, and approved.
    Map<String, PeerId> adopt(boolean dryRun, BiPredicate<KeyValue, ObjectRecord.Signed> approves)
            throws CoordinationException {
        Map<String, PeerId> adopted = new TreeMap<>();
        for (ObjectKey key : objects.rejected().keySet()) {
            AcceptedObjects.Head head = objects.head(key);
            Optional<KeyValue> value =
                    coordination.get(StoreKeys.of(key)).filter(found -> found.modified() == head.modified());
            if (value.isEmpty()) {
                continue;
            }
            try {
                ObjectRecord.Signed signed =
                        ObjectRecord.open(authority.envelopes(), value.get().value());
                ObjectRecord record = signed.record();
                if (record.network().equals(authority.networkId())
                        && record.key().equals(key.toString())
                        && record.sequence() >= head.sequence()
                        && approves.test(value.get(), signed)
                        && isReadable(record)
                        && (dryRun || commit(key, record.object(authority), record.sequence(), head))) {
                    adopted.put(key.toString(), signed.signer());
                }
            } catch (IllegalArgumentException e) {
                LOG.log(Level.DEBUG, "{0} stays ignored: {1}", key, e.getMessage());
            }
        }
        return adopted;
    }

    private boolean isReadable(ObjectRecord record) {
        try {
            record.object(authority);
            return true;
        } catch (StatusException e) {
            LOG.log(Level.WARNING, "{0} stays ignored: {1}", TerminalText.line(record.key()), e.getMessage());
            return false;
        }
    }
}
