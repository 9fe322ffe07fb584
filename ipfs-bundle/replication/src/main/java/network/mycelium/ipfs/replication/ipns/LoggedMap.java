package network.mycelium.ipfs.replication.ipns;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mycelium.storage.Log;
import network.mycelium.storage.StateLog;
import network.mycelium.storage.StorageException;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// A small map in memory whose changes are durable in a log. Thread-safe.
///
/// A record has the changes of one update. The log is rewritten when most of it is obsolete.
public final class LoggedMap {
    private static final Logger LOG = System.getLogger(LoggedMap.class.getName());

    private static final int CHANGE = 1;
    private static final int KEY = 1;
    private static final int VALUE = 2;

    private final StateLog log;
    private final SortedMap<String, byte[]> values = new TreeMap<>();
    private final List<String> damage;
    private long liveBytes;

    /// Reads the log. Damaged records are skipped, and reported by [#damage].
    public LoggedMap(Log log) {
        this.log = new StateLog(log);
        damage = this.log.replay(this::apply);
    }

    private void apply(byte[] record) {

        var changes = new ProtoReader(record);
        while (changes.next() == CHANGE) {
            ProtoReader change = changes.message();
            String key = change.next() == KEY ? change.utf8() : "";
            byte[] old = change.next() == VALUE ? values.put(key, change.bytes()) : values.remove(key);
            liveBytes += size(key, values.get(key)) - size(key, old);
        }
    }

    private static long size(String key, byte[] value) {
        return value == null ? 0 : key.length() + value.length;
    }

    private static byte[] encode(Map<String, Optional<byte[]>> changes) {
        var record = new ProtoWriter();
        changes.forEach((key, value) -> {
            var change = new ProtoWriter().text(KEY, key);
            value.ifPresent(bytes -> change.bytes(VALUE, bytes));
            record.message(CHANGE, change);
        });
        return record.toBytes();
    }

    /// A copy, ordered by key. The values must not be changed.
    public synchronized SortedMap<String, byte[]> all() {
        return new TreeMap<>(values);
    }

    public synchronized Optional<byte[]> get(String key) {
        return Optional.ofNullable(values.get(key));
    }

    public void put(String key, byte[] value) throws IOException {
        update(Map.of(key, Optional.of(value)));
    }

    public void remove(String key) throws IOException {
        update(Map.of(key, Optional.empty()));
    }

    /// Applies all changes or none.
    ///
    /// @param changes an empty value removes its key
    public synchronized void update(Map<String, Optional<byte[]>> changes) throws IOException {
        if (changes.isEmpty()) {
            return;
        }
        byte[] record = encode(changes);
        try {
            log.append(List.of(record));
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        }
        apply(record);
        if (log.isMostlyObsolete(liveBytes)) {
            compact();
        }
    }

    private void compact() {
        try {
            log.compact(values.entrySet().stream()
                    .map(one -> encode(Map.of(one.getKey(), Optional.of(one.getValue())))));
        } catch (StorageException e) {
            LOG.log(Level.WARNING, "A log was not compacted; the next change retries: {0}", e.getMessage());
        }
    }

    /// Why records could not be read at the start.
    public List<String> damage() {
        return damage;
    }
}
