package network.mycelium.kubernetes.provider.store;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.Log;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// This node's own copy of the values that it accepted, which no other member can change. After a restart it lets the
/// node refuse older content and restore what was overwritten. Changes reach the disk with the next [#flush].
final class AcceptedLog {
    private static final Logger LOG = System.getLogger(AcceptedLog.class.getName());
    private static final int BATCH_BYTES = 1 << 20;
    private static final long SLACK_BYTES = 1 << 20;

    private final Log log;
    /// The unwritten value of each key; guarded by itself.
    private final Map<String, Entry> pending = new LinkedHashMap<>();
    /// Where the current value of each key is in the log.
    private final Map<String, Place> places = new HashMap<>();
    private long liveBytes;
    private long writtenBytes;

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

    private record Place(long index, int bytes) {}

    AcceptedLog(Log log) {
        this.log = log;
    }

    /// Reports the current value of each key. A damaged log is dropped, because the primary spore has the same values.
    synchronized void load(Consumer<Entry> consumer) {
        try {
            scan(log.next(), (index, bytes) -> place(Entry.decode(bytes), index, bytes.length));
        } catch (DamagedException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, "dropped the damaged local copy of the Kubernetes objects: {0}", e.getMessage());
            log.truncateFrom(log.first());
            places.clear();
            liveBytes = 0;
            writtenBytes = 0;
        }
        scanLive(log.next(), consumer);
    }

    private void scan(long end, BiConsumer<Long, byte[]> consumer) {
        long index = log.first();
        while (index < end) {
            for (byte[] bytes : log.read(index, BATCH_BYTES)) {
                if (index < end) {
                    consumer.accept(index++, bytes);
                }
            }
        }
    }

    private void scanLive(long end, Consumer<Entry> consumer) {
        scan(end, (index, bytes) -> {
            Entry entry = Entry.decode(bytes);
            if (new Place(index, bytes.length).equals(places.get(entry.key()))) {
                consumer.accept(entry);
            }
        });
    }

    private void place(Entry entry, long index, int bytes) {
        boolean live = entry.envelope().length > 0;
        Place before = live ? places.put(entry.key(), new Place(index, bytes)) : places.remove(entry.key());
        liveBytes += (live ? bytes : 0) - (before == null ? 0 : before.bytes());
        writtenBytes += bytes;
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
        var batch = new Batch();
        entries.forEach(batch::add);
        batch.write();
        synchronized (pending) {
            entries.forEach(entry -> pending.remove(entry.key(), entry));
        }
        if (writtenBytes > 2 * liveBytes + SLACK_BYTES) {
            long end = log.next();
            scanLive(end, batch::add);
            batch.write();
            log.truncateBefore(end);
            writtenBytes = liveBytes;
        }
    }

    /// Entries that share one sync.
    private final class Batch {
        private final List<Entry> entries = new ArrayList<>();
        private int bytes;

        void add(Entry entry) {
            entries.add(entry);
            bytes += entry.envelope().length;
            if (bytes >= BATCH_BYTES) {
                write();
            }
        }

        void write() {
            if (!entries.isEmpty()) {
                List<byte[]> records = entries.stream().map(Entry::encode).toList();
                long first = log.append(records);
                for (int i = 0; i < records.size(); i++) {
                    place(entries.get(i), first + i, records.get(i).length);
                }
                entries.clear();
                bytes = 0;
            }
        }
    }
}
