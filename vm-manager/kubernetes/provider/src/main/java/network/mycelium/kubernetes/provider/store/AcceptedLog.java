package network.mycelium.kubernetes.provider.store;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.storage.Log;
import network.mycelium.storage.StateLog;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// This node's own copy of the values that it accepted, which no other member can change. After a restart it lets the
/// node refuse older content and restore what was overwritten. Changes reach the disk with the next [#flush].
final class AcceptedLog {
    private static final Logger LOG = System.getLogger(AcceptedLog.class.getName());

    private final Log file;
    private final StateLog log;

    /// The unwritten value of each key; guarded by itself.
    private final Map<String, Entry> pending = new LinkedHashMap<>();
    /// The size of each key's current record. The values themselves stay on the disk.
    private final Map<String, Integer> sizes = new HashMap<>();

    private long liveBytes;

    /// @param envelope empty if the key is forgotten
    record Entry(String key, long version, byte[] envelope) {
        byte[] encode() {
            return new ProtoWriter()
                    .text(1, key)
                    .varint(2, version)
                    .bytes(3, envelope)
                    .toBytes();
        }

        static Entry decode(byte[] bytes) {
            String key = "";
            long version = 0;
            byte[] envelope = {};
            var reader = new ProtoReader(bytes);
            for (int field = reader.next(); field != 0; field = reader.next()) {
                switch (field) {
                    case 1 -> key = reader.utf8();
                    case 2 -> version = reader.varint();
                    case 3 -> envelope = reader.bytes();
                    default -> {}
                }
            }
            return new Entry(key, version, envelope);
        }
    }

    AcceptedLog(Log file) {
        this.file = file;
        log = new StateLog(file);
    }

    /// Reports the current value of each key. A damaged log is dropped, because the primary spore has the same values.
    synchronized void load(Consumer<Entry> consumer) {
        List<String> damage = log.replay(bytes -> count(Entry.decode(bytes), bytes.length));
        if (!damage.isEmpty()) {
            LOG.log(Level.WARNING, "dropped the damaged local copy of the Kubernetes objects: {0}", damage.getFirst());
            log.compact(Stream.empty());
            sizes.clear();
            liveBytes = 0;
        }
        current().forEach(consumer);
    }

    /// Reads the last record of each key that is not forgotten.
    private Stream<Entry> current() {
        Map<String, Integer> unread = new HashMap<>();
        file.records().forEach(bytes -> unread.merge(Entry.decode(bytes).key(), 1, Integer::sum));
        return file.records()
                .map(Entry::decode)
                .filter(entry -> unread.merge(entry.key(), -1, Integer::sum) == 0 && entry.envelope().length > 0);
    }

    private void count(Entry entry, int bytes) {
        boolean live = entry.envelope().length > 0;
        Integer before = live ? sizes.put(entry.key(), bytes) : sizes.remove(entry.key());
        liveBytes += (live ? bytes : 0) - (before == null ? 0 : before);
    }

    void record(String key, long version, byte[] envelope) {
        synchronized (pending) {
            pending.put(key, new Entry(key, version, envelope));
        }
    }

    void forget(String key) {
        record(key, 0, new byte[0]);
    }

    /// Writes the recorded changes, and compacts the log when most of it is obsolete.
    ///
    /// @throws StorageException if the disk fails; the next call writes the same changes
    synchronized void flush() {
        List<Entry> entries;
        synchronized (pending) {
            entries = List.copyOf(pending.values());
        }
        List<byte[]> records = entries.stream().map(Entry::encode).toList();
        log.append(records);
        for (int i = 0; i < records.size(); i++) {
            count(entries.get(i), records.get(i).length);
        }
        synchronized (pending) {
            entries.forEach(entry -> pending.remove(entry.key(), entry));
        }
        if (log.isMostlyObsolete(liveBytes)) {
            log.compact(current().map(Entry::encode));
        }
    }
}
