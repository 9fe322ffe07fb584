package network.mycelium.telemetry.provider.alert;

import com.google.protobuf.ByteString;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.telemetry.core.alert.AlertRecords;

/// Keeps the signed records over a restart. A full or damaged disk stops no alert: the records stay in memory, and the
/// members have them too. Thread-safe.
final class AlertLog implements AutoCloseable {
    private static final Logger LOG = System.getLogger(AlertLog.class.getName());
    private static final String NAME = "alerts";
    private static final Log.Options OPTIONS = new Log.Options(256L << 20);
    private static final long SLACK = 1 << 20;

    private final Stores stores;
    private final Queue<ByteString> unsaved = new ConcurrentLinkedQueue<>();
    /// Of the records in the log, including the replaced ones.
    private long bytes;
    /// Whether the log lacks records, so that all have to be written again.
    private boolean incomplete;

    private volatile String failure = "";

    AlertLog(Stores stores) {
        this.stores = stores;
    }

    /// Reads what can be read.
    synchronized void restore(AlertRecords records) {
        try {
            Log log = stores.log(NAME, OPTIONS);
            for (long index = log.first(); index < log.next(); ) {
                index += restore(log, index, records);
            }
            incomplete |= !log.damage().isEmpty();
        } catch (StorageException e) {
            failed(e);
        }
    }

    /// @return the number of records that it has passed
    private int restore(Log log, long index, AlertRecords records) {
        int passed = 0;
        try {
            for (byte[] envelope : log.read(index, 1 << 20)) {
                bytes += envelope.length;
                records.restore(ByteString.copyFrom(envelope));
                passed++;
            }
            return passed;
        } catch (DamagedException | IllegalArgumentException e) {
            LOG.log(incomplete ? Level.DEBUG : Level.WARNING, "a stored alert record is skipped: {0}", e.getMessage());
            incomplete = true;
            return passed + 1;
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
        if (added.isEmpty() && !incomplete) {
            return true;
        }
        List<ByteString> all =
                records.all().stream().map(AlertRecords.Signed::envelope).toList();
        try {
            Log log = stores.log(NAME, OPTIONS);
            if (incomplete || bytes > SLACK + 2 * size(all)) {
                rewrite(log, all);
            } else {
                append(log, added);
            }
            failure = "";
            return true;
        } catch (StorageException e) {
            failed(e);
            return false;
        }
    }

    private void rewrite(Log log, List<ByteString> all) {
        if (!log.damage().isEmpty()) {
            log.truncateBefore(log.next() + 1);
        }
        long first = log.next();
        append(log, all);
        log.truncateBefore(first);
        bytes = size(all);
        incomplete = false;
    }

    private void append(Log log, List<ByteString> envelopes) {
        List<byte[]> batch = new ArrayList<>();
        long size = 0;
        for (ByteString envelope : envelopes) {
            if (size > SLACK) {
                log.append(batch);
                batch = new ArrayList<>();
                size = 0;
            }
            batch.add(envelope.toByteArray());
            size += envelope.size();
        }
        if (!batch.isEmpty()) {
            log.append(batch);
        }
        bytes += size(envelopes);
    }

    private static long size(List<ByteString> envelopes) {
        return envelopes.stream().mapToLong(ByteString::size).sum();
    }

    private void failed(StorageException e) {
        LOG.log(failure.isEmpty() ? Level.WARNING : Level.DEBUG, "alert states are not stored: {0}", e.getMessage());
        failure = String.valueOf(e.getMessage());
        incomplete = true;
    }

    /// Why the last write failed.
    Optional<String> failure() {
        return Optional.of(failure).filter(text -> !text.isEmpty());
    }

    @Override
    public void close() {
        stores.close(NAME);
    }
}
