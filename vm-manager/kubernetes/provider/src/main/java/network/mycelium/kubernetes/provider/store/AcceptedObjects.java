package network.mycelium.kubernetes.provider.store;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectCache;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.TerminalText;
import network.mycelium.spores.KeyValue;

/// Decides which values of the primary spore count, and keeps the cache in step. Every standard member can write there,
/// so a value counts only if an operator signed it for this key, and it is no older than what this node accepted.
/// Thread-safe.
final class AcceptedObjects {
    /// A value has to be stored within this many revisions after its base. A later replay is refused even by a node
    /// that never saw the key, so that the record of a deletion is not needed for ever.
    static final long REPLAY_WINDOW = 10_000;

    static final long RELOADING = -1;

    private static final Logger LOG = System.getLogger(AcceptedObjects.class.getName());
    private static final int LOGGED_REJECTIONS = 20;

    private final Authority authority;
    private final ObjectCache cache;
    private final AcceptedLog log;
    private final InstantSource clock;
    private final Map<ObjectKey, Accepted> accepted = new HashMap<>();
    private final Map<ObjectKey, Rejected> rejected = new HashMap<>();
    /// Accepted values whose content this node cannot decrypt now.
    private final Map<ObjectKey, ObjectRecord> locked = new HashMap<>();
    /// This node's writes in progress, which need no verification.
    private final Map<ObjectKey, OwnWrite> ownWrites = new ConcurrentHashMap<>();
    /// Every change up to this revision has been judged; [#RELOADING] while that is unknown.
    private long followed = RELOADING;

    private long bytes;
    private long rejections;

    /// @param version the revision at which the value was stored
    /// @param size the bytes of its JSON; 0 for a deletion
    record Accepted(long sequence, long version, PeerId signer, int size) {}

    /// What the primary spore holds in place of the accepted value.
    ///
    /// @param modified 0 if the key is missing
    /// @param signer null unless the value would count if its signer were an operator
    record Rejected(long modified, String reason, Instant since, PeerId signer) {}

    record OwnWrite(byte[] envelope, ObjectRecord record, Optional<JsonObject> object) {}

    /// What a write replaces.
    ///
    /// @param modified the revision of the key in the primary spore
    /// @param version the `resourceVersion` of the object; 0 if it is absent
    record Head(long modified, long version, long sequence, int size) {}

    AcceptedObjects(Authority authority, ObjectCache cache, AcceptedLog log, InstantSource clock) {
        this.authority = authority;
        this.cache = cache;
        this.log = log;
        this.clock = clock;
    }

    /// Loads what this node accepted before its restart.
    synchronized void recall() {
        log.load(entry -> {
            try {
                ObjectRecord.Signed signed = ObjectRecord.open(authority.envelopes(), entry.envelope());
                if (signed.record().network().equals(authority.networkId())) {
                    StoreKeys.parse(entry.key())
                            .ifPresent(key -> show(key, entry.version(), signed, content(signed.record())));
                } else {
                    log.forget(entry.key());
                }
            } catch (IllegalArgumentException e) {
                LOG.log(Level.WARNING, "dropped the local copy of {0}: {1}", entry.key(), e.getMessage());
                log.forget(entry.key());
            }
        });
    }

    void expect(ObjectKey key, OwnWrite write) {
        ownWrites.put(key, write);
    }

    void forgetExpected(ObjectKey key, OwnWrite write) {
        ownWrites.remove(key, write);
    }

    synchronized long followed() {
        return followed;
    }

    synchronized void followed(long revision) {
        followed = revision;
    }

    /// Judges this node's committed write ahead of the watch, if no other change can lie before it.
    synchronized void committed(ObjectKey key, KeyValue value) {
        if (followed == value.modified() - 1) {
            stored(key, value);
            followed = value.modified();
            cache.advance(followed);
        }
    }

    /// Judges a stored value.
    ///
    /// @return whether the cache changed
    synchronized boolean stored(ObjectKey key, KeyValue value) {
        Accepted known = accepted.get(key);
        if (known != null && known.version() == value.modified() && !rejected.containsKey(key)) {
            return false;
        }
        try {
            OwnWrite own = ownWrites.get(key);
            boolean isOwn = own != null && Arrays.equals(own.envelope(), value.value());
            ObjectRecord.Signed signed = isOwn
                    ? new ObjectRecord.Signed(authority.envelopes().self(), own.record())
                    : ObjectRecord.open(authority.envelopes(), value.value());
            ObjectRecord record = signed.record();
            if (!record.network().equals(authority.networkId()) || !record.key().equals(key.toString())) {
                return reject(key, value.modified(), "it was signed for another object", null);
            } else if (known != null && record.sequence() < known.sequence()) {
                return reject(key, value.modified(), "it is older than the accepted content", null);
            } else if (value.modified() - record.base() > REPLAY_WINDOW) {
                return reject(key, value.modified(), "it was stored long after it was signed", null);
            } else if (!authority.isOperator(signed.signer())) {
                return reject(key, value.modified(), "its signer is not an operator", signed.signer());
            }
            show(key, value.modified(), signed, isOwn ? own.object() : content(record));
        } catch (IllegalArgumentException e) {
            return reject(key, value.modified(), "it is not a signed object", null);
        }
        log.record(value.key(), value.modified(), value.value());
        return true;
    }

    /// Empty also for a Secret: [#unlock] decrypts it if its key is not at hand, without delaying other changes.
    private Optional<JsonObject> content(ObjectRecord record) {
        return record.keyId().isEmpty() || authority.hasKey(record.keyId())
                ? record.object(authority)
                : Optional.empty();
    }

    private void show(ObjectKey key, long version, ObjectRecord.Signed signed, Optional<JsonObject> object) {
        ObjectRecord record = signed.record();
        Accepted before = accepted.put(key, new Accepted(record.sequence(), version, signed.signer(), record.size()));
        bytes += record.size() - (before == null ? 0 : before.size());
        rejected.remove(key);
        if (object.isEmpty() && !record.isDeletion()) {
            locked.put(key, record);
            if (cache.wasDeleted(key)) {
                cache.forget(key);
            }
        } else {
            locked.remove(key);
            cache.apply(version, key, object, record.size());
        }
    }

    private boolean reject(ObjectKey key, long modified, String reason, PeerId signer) {
        Rejected before = rejected.get(key);
        rejected.put(key, new Rejected(modified, reason, before == null ? clock.instant() : before.since(), signer));
        if ((before == null || before.modified() != modified) && rejections++ < LOGGED_REJECTIONS) {
            LOG.log(Level.WARNING, "ignored the stored state of {0}: {1}", TerminalText.line(key.toString()), reason);
        }
        return false;
    }

    /// Notes that a key is gone from the primary spore. Only the record of an old deletion may go, and a Secret that
    /// this node cannot decrypt: that is how an operator gets rid of one whose key is lost.
    synchronized void missing(ObjectKey key, long revision) {
        Accepted known = accepted.get(key);
        if (known == null
                || locked.containsKey(key)
                || known.size() == 0 && revision - known.version() > REPLAY_WINDOW) {
            forget(key);
        } else {
            reject(key, 0, "its key was removed without a signed deletion", null);
        }
    }

    /// Ends a reading of all keys.
    ///
    /// @param present the keys that it found
    /// @param followedTo up to which revision this node had seen every change
    synchronized void reloaded(Set<ObjectKey> present, long followedTo, long revision) {
        rejected.entrySet()
                .removeIf(entry -> !present.contains(entry.getKey()) && !accepted.containsKey(entry.getKey()));
        for (ObjectKey key : List.copyOf(accepted.keySet())) {
            if (!present.contains(key) && revision - followedTo > REPLAY_WINDOW) {
                // It may have been deleted, and the record of that purged.
                forget(key);
            } else if (!present.contains(key)) {
                missing(key, revision);
            }
        }
    }

    private void forget(ObjectKey key) {
        rejected.remove(key);
        locked.remove(key);
        Accepted known = accepted.remove(key);
        if (known != null) {
            bytes -= known.size();
            cache.forget(key);
            log.forget(StoreKeys.of(key));
        }
    }

    /// Decrypts the Secrets whose keys have arrived. Watches restart, since these changes are out of order.
    synchronized void unlock() {
        boolean changed = false;
        for (Map.Entry<ObjectKey, ObjectRecord> entry : Map.copyOf(locked).entrySet()) {
            ObjectKey key = entry.getKey();
            if (authority.hasKey(entry.getValue().keyId())) {
                locked.remove(key);
                try {
                    cache.apply(
                            accepted.get(key).version(), key, entry.getValue().object(authority), 0);
                    changed = true;
                } catch (IllegalArgumentException e) {
                    reject(key, accepted.get(key).version(), e.getMessage(), null);
                }
            }
        }
        if (changed) {
            cache.restartHistory(cache.revision());
        }
    }

    /// The keys that the undecrypted Secrets need.
    synchronized Set<String> missingKeyIds() {
        return locked.values().stream().map(ObjectRecord::keyId).collect(Collectors.toSet());
    }

    synchronized Head head(ObjectKey key) {
        Accepted known = accepted.getOrDefault(key, new Accepted(0, 0, null, 0));
        long modified = rejected.containsKey(key) ? rejected.get(key).modified() : known.version();
        return new Head(modified, known.size() == 0 ? 0 : known.version(), known.sequence(), known.size());
    }

    /// The content of a key, if the key still has this head and its content is readable.
    synchronized Optional<Optional<JsonObject>> contentAt(ObjectKey key, Head head) {
        boolean readable = accepted.containsKey(key)
                && !locked.containsKey(key)
                && (head.size() == 0 || cache.get(key).isPresent());
        return readable && head(key).equals(head) ? Optional.of(cache.get(key)) : Optional.empty();
    }

    synchronized Map<ObjectKey, Accepted> accepted(Predicate<Accepted> filter) {
        return accepted.entrySet().stream()
                .filter(entry -> filter.test(entry.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    synchronized Map<ObjectKey, Rejected> rejected() {
        return Map.copyOf(rejected);
    }

    /// The bytes of all objects as JSON.
    synchronized long bytes() {
        return bytes;
    }

    synchronized long rejections() {
        return rejections;
    }
}
