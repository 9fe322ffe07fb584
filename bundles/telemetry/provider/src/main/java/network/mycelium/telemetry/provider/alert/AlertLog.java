package network.mycelium.telemetry.provider.alert;

import com.google.protobuf.ByteString;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import network.mycelium.storage.Log;
import network.mycelium.storage.StateLog;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.telemetry.core.alert.AlertRecords;

/// Keeps the signed records over a restart. A full or damaged disk stops no alert: the records stay in memory, and the
/// members have them too. Thread-safe.
final class AlertLog implements AutoCloseable {
    private static final Logger LOG = System.getLogger(AlertLog.class.getName());
    private static final String NAME = "alerts";
    private static final Log.Options OPTIONS = new Log.Options(256L << 20);

    private final Stores stores;
    private final StateLog log;
    private final Queue<ByteString> unsaved = new ConcurrentLinkedQueue<>();

    AlertLog(Stores stores) {
        this.stores = stores;
        log = new StateLog(stores, NAME, OPTIONS);
    }

    /// Reads what can be read.
    synchronized void restore(AlertRecords records) {
        try {
            List<String> damage = log.replay(envelope -> records.restore(ByteString.copyFrom(envelope)));
            if (!damage.isEmpty()) {
                LOG.log(Level.WARNING, "stored alert records are skipped: {0}", damage.getFirst());
            }
        } catch (StorageException e) {
            LOG.log(Level.WARNING, "alert states are not read: {0}", e.getMessage());
        }
    }

    /// Queues a record for the next [#flush]. It does not block.
    void add(ByteString envelope) {
        unsaved.add(envelope);
    }

    /// @return whether all records are on the disk; otherwise see [#failure]
    synchronized boolean flush(AlertRecords records) {
        List<ByteString> added = new ArrayList<>();
        for (ByteString envelope = unsaved.poll(); envelope != null; envelope = unsaved.poll()) {
            added.add(envelope);
        }
        if (added.isEmpty() && !log.isIncomplete()) {
            return true;
        }
        List<ByteString> all =
                records.all().stream().map(AlertRecords.Signed::envelope).toList();
        Level level = log.failure().isEmpty() ? Level.WARNING : Level.DEBUG;
        try {
            if (log.isIncomplete()
                    || log.isMostlyObsolete(
                            all.stream().mapToLong(ByteString::size).sum())) {
                log.compact(all.stream().map(ByteString::toByteArray));
            } else {
                log.append(added.stream().map(ByteString::toByteArray).toList());
            }
            return true;
        } catch (StorageException e) {
            LOG.log(level, "alert states are not stored: {0}", e.getMessage());
            return false;
        }
    }

    /// Why the last write failed.
    Optional<String> failure() {
        return log.failure();
    }

    @Override
    public void close() {
        stores.close(NAME);
    }
}
