package network.mycelium.telemetry.provider.notify;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.storage.Log;
import network.mycelium.storage.StateLog;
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

    private record Key(String channel, String group) {}

    /// @param records the undelivered notifications, the oldest first
    /// @param time when the node last ran with them, to within five minutes
    record Contents(List<DeliveryRecord> records, long time) {}

    private final Stores stores;
    private final StateLog log;
    private final InstantSource clock;
    private final Map<Key, DeliveryRecord> live = new LinkedHashMap<>();
    private long lastWrite;
    /// The log could not be read at all, so it is removed before the next write.
    private boolean unreadable;
    private volatile String problem = "";

    DeliveryLog(Stores stores, InstantSource clock) {
        this.stores = stores;
        this.clock = clock;
        log = new StateLog(stores, NAME, OPTIONS);
    }

    /// Reads the log. Call it once, before any change.
    Contents restore() {
        try {
            log.replay(this::replay)
                    .forEach(why ->
                            LOG.log(Level.WARNING, "skipping a damaged record of the queued notifications: {0}", why));
        } catch (StorageException e) {
            unreadable = true;
            failed(e);
        }
        var contents = new Contents(List.copyOf(live.values()), lastWrite);
        if (log.isIncomplete()) {
            write(DeliveryRecord.getDefaultInstance());
        }
        return contents;
    }

    private void replay(byte[] bytes) {
        DeliveryRecord record =
                new StrictParser<>(DeliveryRecord.getDescriptor(), DeliveryRecord.parser()).parse(bytes);
        lastWrite = record.getTime();
        var key = new Key(record.getChannel(), record.getGroupKey());
        if (record.getAlertsCount() == 0) {
            live.remove(key);
        } else {
            live.put(key, record);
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

    private void write(DeliveryRecord change) {
        lastWrite = clock.millis();
        long size = live.values().stream()
                .mapToLong(DeliveryRecord::getSerializedSize)
                .sum();
        try {
            if (unreadable) {
                stores.remove(NAME);
                unreadable = false;
            }
            if (!problem.isEmpty() || live.isEmpty() || log.isIncomplete() || log.isMostlyObsolete(size)) {
                log.compact(live.values().stream().map(this::encode));
            } else {
                log.append(List.of(encode(change)));
            }
            problem = "";
        } catch (StorageException | IllegalArgumentException e) {
            failed(e);
        }
    }

    private byte[] encode(DeliveryRecord record) {
        return record.toBuilder().setTime(lastWrite).build().toByteArray();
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
