package network.mycelium.telemetry.provider.notify;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.core.wire.DeliveryRecord;

/// Stores the undelivered notifications. A failure of the disk is reported and never thrown, because a full disk is
/// just when alerts have to get out. Not thread-safe.
final class DeliveryLog implements AutoCloseable {
    static final String NAME = "alert-deliveries";

    private static final Logger LOG = System.getLogger(DeliveryLog.class.getName());
    /// Notifications from a backup would be out of date.
    private static final Log.Options OPTIONS = new Log.Options(64L << 20, false);

    private static final long HEARTBEAT_MILLIS = Duration.ofMinutes(5).toMillis();
    private static final int SLACK = 1 << 20;

    private record Key(String channel, String group) {}

    /// @param records the undelivered notifications, the oldest first
    /// @param time when the node last ran with them, to within five minutes
    record Contents(List<DeliveryRecord> records, long time) {}

    private final Stores stores;
    private final InstantSource clock;
    private final Map<Key, DeliveryRecord> live = new LinkedHashMap<>();
    private long lastWrite;
    private long written;
    private boolean damaged;
    private volatile String problem = "";

    DeliveryLog(Stores stores, InstantSource clock) {
        this.stores = stores;
        this.clock = clock;
    }

    /// Reads the log. Call it once, before any change.
    Contents restore() {
        try {
            Log log = stores.log(NAME, OPTIONS);
            for (long index = log.first(); index < log.next(); index++) {
                replay(log, index);
            }
            damaged |= !log.damage().isEmpty();
        } catch (StorageException e) {
            damaged = true;
            failed(e);
        }
        var contents = new Contents(List.copyOf(live.values()), lastWrite);
        if (damaged) {
            write(null);
        }
        return contents;
    }

    private void replay(Log log, long index) {
        try {
            byte[] bytes = log.read(index, 1).getFirst();
            DeliveryRecord record =
                    new StrictParser<>(DeliveryRecord.getDescriptor(), DeliveryRecord.parser()).parse(bytes);
            written += bytes.length;
            lastWrite = record.getTime();
            var key = new Key(record.getChannel(), record.getGroupKey());
            if (record.getAlertsCount() == 0) {
                live.remove(key);
            } else {
                live.put(key, record);
            }
        } catch (DamagedException | IllegalArgumentException e) {
            damaged = true;
            LOG.log(Level.WARNING, "skipping a damaged record of the queued notifications: {0}", e.getMessage());
        }
    }

    void put(DeliveryRecord record) {
        live.put(new Key(record.getChannel(), record.getGroupKey()), record);
        write(record);
    }

    void remove(String channel, String group) {
        if (live.remove(new Key(channel, group)) != null) {
            write(DeliveryRecord.newBuilder()
                    .setChannel(channel)
                    .setGroupKey(group)
                    .build());
        }
    }

    /// Notes every five minutes that the node is running, and retries after a failure of the disk.
    void heartbeat() {
        if ((!live.isEmpty() || !problem.isEmpty()) && Math.abs(clock.millis() - lastWrite) >= HEARTBEAT_MILLIS) {
            write(DeliveryRecord.getDefaultInstance());
        }
    }

    /// @param change null only if the log is damaged
    private void write(DeliveryRecord change) {
        lastWrite = clock.millis();
        long size = live.values().stream()
                .mapToLong(DeliveryRecord::getSerializedSize)
                .sum();
        try {
            if (!problem.isEmpty()) {
                // A log refuses appends after a failure of the disk, until it is opened again.
                stores.close(NAME);
            }
            if (damaged) {
                stores.remove(NAME);
                damaged = false;
                rewrite();
            } else if (!problem.isEmpty() || live.isEmpty() || written > 2 * size + SLACK) {
                rewrite();
            } else {
                append(change);
            }
            problem = "";
        } catch (StorageException | IllegalArgumentException e) {
            failed(e);
        }
    }

    /// Drops the old records last, so that a failure leaves them.
    private void rewrite() {
        Log log = stores.log(NAME, OPTIONS);
        damaged = !log.damage().isEmpty();
        long start = log.next();
        written = 0;
        live.values().forEach(this::append);
        log.truncateBefore(start);
    }

    private void append(DeliveryRecord record) {
        byte[] bytes = record.toBuilder().setTime(lastWrite).build().toByteArray();
        stores.log(NAME, OPTIONS).append(bytes);
        written += bytes.length;
    }

    private void failed(RuntimeException e) {
        if (problem.isEmpty()) {
            LOG.log(Level.WARNING, "notifications are queued only in memory: {0}", e.getMessage());
        }
        problem = String.valueOf(e.getMessage());
    }

    /// Why the last write failed; empty if it succeeded. Thread-safe.
    String problem() {
        return problem;
    }

    @Override
    public void close() {
        stores.close(NAME);
    }
}
