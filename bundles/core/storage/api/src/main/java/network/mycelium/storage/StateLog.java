package network.mycelium.storage;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Small durable state: its owner appends each change as a record, and replays the records at its start. The log has
/// exactly the owner's records, without a header or marker.
///
/// **Damage.** A record is damaged if the log cannot read it, or if the owner rejects it. [#replay] skips and reports
/// it, and the owner decides whether the other records still count. It stays on the disk until the next compaction. A
/// write that a crash cut short is no damage: it was never acknowledged.
///
/// **Compaction** appends a snapshot, which is the present state as records, and then drops all earlier records. A
/// crash or a full disk in between leaves the earlier records and a part of the snapshot. So a record of a snapshot
/// must change nothing when it is replayed after those that it replaces.
///
/// Thread-safe, but no append may run during a replay or a compaction. Each call blocks for the disk, and throws a
/// [StorageException] if that fails.
///
/// @since 1.5
public final class StateLog {
    private static final int BATCH_BYTES = 1 << 20;

    /// Keeps a tiny state from being compacted at every change.
    private static final int SLACK_BYTES = 256 << 10;

    private final Supplier<Log> open;
    private final Runnable close;

    /// Of all records, including the obsolete ones.
    private final AtomicLong loggedBytes = new AtomicLong();

    private volatile boolean incomplete;
    private volatile Optional<StorageException> failure = Optional.empty();

    /// On a log that the caller has opened, and closes.
    public StateLog(Log log) {
        open = () -> log;
        close = () -> {};
    }

    /// On a log that is opened when it is used, and opened again after a failure of the disk. The caller closes it
    /// with [Stores#close].
    public StateLog(Stores stores, String name, Log.Options options) {
        open = () -> stores.log(name, options);
        close = () -> stores.close(name);
    }

    /// Reads all records that are intact, the oldest first.
    ///
    /// @param apply throws an `IllegalArgumentException` to reject a record
    /// @return a sentence for each damaged record, and for a damaged end
    public List<String> replay(Consumer<byte[]> apply) {
        List<String> damage = use(log -> replay(log, apply));
        incomplete |= !damage.isEmpty();
        return damage;
    }

    private List<String> replay(Log log, Consumer<byte[]> apply) {
        List<String> damage = new ArrayList<>();
        loggedBytes.set(0);
        for (long index = log.first(); index < log.next(); ) {
            try {
                for (byte[] record : log.read(index, BATCH_BYTES)) {
                    loggedBytes.addAndGet(record.length);
                    apply.accept(record);
                    index++;
                }
            } catch (DamagedException | IllegalArgumentException e) {
                damage.add(String.valueOf(e.getMessage()));
                index++;
            }
        }
        log.damage().stream()
                .filter(end -> end.last() >= log.next())
                .forEach(end -> damage.add("The end of the log is damaged: " + end.what()));
        return List.copyOf(damage);
    }

    /// Appends any number of records; they are on the disk when this returns. After a failure or a crash, the first of
    /// them may be there without the others. Changes that must be atomic belong in one record.
    ///
    /// @throws DamagedException if the end of the log is damaged; only [#compact] gives that up
    public void append(List<byte[]> records) {
        if (!records.isEmpty()) {
            use(log -> append(log, records.iterator()));
        }
    }

    private long append(Log log, Iterator<byte[]> records) {
        long total = 0;
        List<byte[]> batch = new ArrayList<>();
        long size = 0;
        while (records.hasNext()) {
            byte[] record = records.next();
            if (!batch.isEmpty() && size + record.length > BATCH_BYTES) {
                write(log, batch, size);
                batch = new ArrayList<>();
                size = 0;
            }
            batch.add(record);
            size += record.length;
            total += record.length;
        }
        if (!batch.isEmpty()) {
            write(log, batch, size);
        }
        return total;
    }

    private void write(Log log, List<byte[]> batch, long size) {
        log.append(batch);
        loggedBytes.addAndGet(size);
    }

    /// Whether a compaction is worth its cost.
    ///
    /// @param liveBytes the size of a snapshot, or of the last one if the present size is not known
    public boolean isMostlyObsolete(long liveBytes) {
        return loggedBytes.get() > 2 * liveBytes + SLACK_BYTES;
    }

    /// Whether a record was damaged or a call failed since the last compaction, so that the log may lack what its
    /// owner has in memory.
    public boolean isIncomplete() {
        return incomplete;
    }

    /// Replaces all records, also the damaged ones.
    ///
    /// @return the size of the snapshot in bytes
    public long compact(Stream<byte[]> snapshot) {
        return use(log -> {
            if (!log.damage().isEmpty()) {
                // A log with a damaged end takes no record.
                log.truncateFrom(log.next());
            }
            long start = log.next();
            long size = append(log, snapshot.iterator());
            log.truncateBefore(start);
            loggedBytes.set(size);
            incomplete = false;
            return size;
        });
    }

    /// Why the last call failed; empty if it succeeded.
    public Optional<String> failure() {
        return failure.map(e -> String.valueOf(e.getMessage()));
    }

    private <T> T use(Function<Log, T> action) {
        try {
            // After a failure of the disk, a log refuses writes until it is opened again. A full disk needs only space.
            if (failure.filter(e -> !(e instanceof StorageFullException)).isPresent()) {
                close.run();
            }
            T result = action.apply(open.get());
            failure = Optional.empty();
            return result;
        } catch (StorageException e) {
            failure = Optional.of(e);
            incomplete = true;
            throw e;
        }
    }
}
