package network.mycelium.mycorrhiza.provider.market;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.mycorrhiza.core.market.context.MarketPorts;
import network.mycelium.storage.Log;
import network.mycelium.storage.StateLog;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The offer, the open requests and the receipts, in memory and in a log. Each record of the log has a batch of
/// changes, or a snapshot that replaces the earlier records. Batches are written in the background, and are retried
/// after a failure. Thread-safe.
final class MarketStore implements MarketPorts.Store, AutoCloseable {
    private static final String NAME = "state";
    /// Keys with this prefix are hidden from the market's state machine.
    private static final String FLAG = "flag/";

    private static final Duration BATCHING = Duration.ofMillis(100);
    // The fields of a record. A value follows its key.
    private static final int SNAPSHOT = 1;
    private static final int KEY = 2;
    private static final int VALUE = 3;
    private static final int REMOVED_KEY = 4;

    private final ControlLoop writer = ControlLoop.adaptive("market-store", Duration.ofSeconds(2), () -> {
        flush();
        return ControlLoop.UNTIL_WOKEN;
    });
    private final StateLog log;
    // Guarded by this.
    private final Map<String, byte[]> entries = new TreeMap<>();
    private final Set<String> changed = new HashSet<>();
    private final Object writing = new Object();
    /// The size of the last snapshot; 0 before the first one of this run. Guarded by `writing`.
    private long snapshotBytes;

    private volatile String problem = "";

    /// @param network the ID of the node's network. The state of another network is dropped, because the owner has not
    ///     agreed to share with this one.
    MarketStore(Stores stores, String network) {
        log = new StateLog(stores, NAME, Log.Options.DEFAULT);
        List<String> damage = log.replay(this::replay);
        if (!damage.isEmpty()) {
            // The lost record could be a pause, so the other ones do not show what the owner wants.
            System.getLogger(MarketStore.class.getName())
                    .log(
                            Level.WARNING,
                            "The market''s state is corrupt. Repeat `market share` and the requests. {0}",
                            damage.getFirst());
            entries.clear();
            stores.remove(NAME);
        }
        if (!flag("network/" + network)) {
            entries.clear();
            entries.put(FLAG + "network/" + network, new byte[0]);
        }
    }

    private void replay(byte[] record) {
        var in = new ProtoReader(record);
        String key = "";
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case SNAPSHOT -> entries.clear();
                case KEY -> key = in.text();
                case VALUE -> entries.put(key, in.bytes());
                case REMOVED_KEY -> entries.remove(in.text());
                default -> {}
            }
        }
    }

    void start() {
        writer.start();
    }

    @Override
    public synchronized Map<String, byte[]> load() {
        var all = new TreeMap<>(entries);
        all.keySet().removeIf(key -> key.startsWith(FLAG));
        return all;
    }

    @Override
    public synchronized void put(String key, byte[] value) {
        entries.put(key, value);
        changed.add(key);
        writer.wakeAfter(BATCHING);
    }

    @Override
    public synchronized void remove(String key) {
        if (entries.remove(key) != null) {
            changed.add(key);
            writer.wakeAfter(BATCHING);
        }
    }

    synchronized boolean flag(String name) {
        return entries.containsKey(FLAG + name);
    }

    synchronized void flag(String name, boolean set) {
        if (!set) {
            remove(FLAG + name);
        } else if (!flag(name)) {
            put(FLAG + name, new byte[0]);
        }
    }

    /// Makes all changes durable together. The first write of a run is a snapshot.
    void flush() {
        synchronized (writing) {
            boolean snapshot = snapshotBytes == 0 || log.isMostlyObsolete(snapshotBytes);
            Set<String> batch;
            byte[] record;
            synchronized (this) {
                if (changed.isEmpty()) {
                    return;
                }
                batch = Set.copyOf(changed);
                record = encode(snapshot);
                changed.clear();
            }
            try {
                if (snapshot) {
                    snapshotBytes = log.compact(Stream.of(record));
                } else {
                    log.append(List.of(record));
                }
                problem = "";
            } catch (RuntimeException e) {
                problem = e.toString();
                synchronized (this) {
                    changed.addAll(batch);
                }
                throw e;
            }
        }
    }

    private byte[] encode(boolean snapshot) {
        var out = new ProtoWriter();
        if (snapshot) {
            out.varint(SNAPSHOT, 1);
        }
        for (String key : snapshot ? entries.keySet() : changed) {
            byte[] value = entries.get(key);
            if (value == null) {
                out.text(REMOVED_KEY, key);
            } else {
                out.text(KEY, key).bytes(VALUE, value);
            }
        }
        return out.toBytes();
    }

    /// Why the last write failed; empty if it succeeded.
    String problem() {
        return problem;
    }

    @Override
    public void close() throws InterruptedException {
        writer.close();
        writer.join();
        flush();
    }
}
