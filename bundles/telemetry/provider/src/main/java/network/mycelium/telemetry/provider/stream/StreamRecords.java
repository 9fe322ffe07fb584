package network.mycelium.telemetry.provider.stream;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.Log;
import network.mycelium.telemetry.core.stream.StreamCodec;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamMessage;

/// Reads the messages in an open log, and applies the retention to it. Thread-safe.
record StreamRecords(Log log) {
    /// The most that a log adds to a record: its frame and padding.
    private static final int FRAME = 32;
    /// A log frees space in whole files, and its smallest ones have this size.
    private static final int DELETION_STEP = 1 << 20;

    private static final int SCAN = 64 << 10;

    static int diskBytes(byte[] payload) {
        return FRAME + StreamCodec.HEADER + payload.length;
    }

    /// Counts deleted and damaged messages as missed.
    StreamBatch read(long from, int bytes) {
        long at = from;
        while (true) {
            at = Math.max(at, log.first());
            try {
                List<StreamMessage> messages = new ArrayList<>();
                if (at < log.next()) {
                    for (byte[] record : log.read(at, bytes)) {
                        messages.add(StreamCodec.message(at + messages.size(), record));
                    }
                }
                return new StreamBatch(from, at - from, messages, log.next());
            } catch (DamagedException e) {
                at = afterDamage(at);
            } catch (IndexOutOfBoundsException e) {
                // The retention may have passed the offset meanwhile.
                if (at >= log.first()) {
                    throw e;
                }
            }
        }
    }

    private long afterDamage(long offset) {
        long last = log.damage().stream()
                .filter(damage -> damage.first() <= offset && offset <= damage.last())
                .mapToLong(Log.Damage::last)
                .max()
                .orElse(offset);
        return Math.min(last, log.next() - 1) + 1;
    }

    /// Deletes the oldest messages until this many more bytes fit into the quota.
    void makeRoom(int bytes) {
        while (log.bytes() + bytes > log.quota() && log.first() < log.next()) {
            long excess = Math.max(DELETION_STEP, log.bytes() + bytes - log.quota());
            long offset = log.first();
            for (long freed = 0; freed < excess && offset < log.next(); ) {
                StreamBatch batch = read(offset, SCAN);
                freed += batch.messages().stream()
                        .mapToLong(message -> diskBytes(message.payload()))
                        .sum();
                offset = batch.next();
            }
            log.truncateBefore(offset);
        }
    }

    /// Stops at the first message that is young enough. A binary search would delete young ones after the clock was
    /// set back.
    ///
    /// @return the time of the oldest message that remains; `Long.MAX_VALUE` if none does
    long deleteOlderThan(long cutoff) {
        long expired = 0;
        long oldest = Long.MAX_VALUE;
        for (StreamBatch batch = read(log.first(), 1); !batch.messages().isEmpty(); batch = read(batch.next(), SCAN)) {
            List<StreamMessage> old = batch.messages().stream()
                    .takeWhile(message -> message.time() < cutoff)
                    .toList();
            expired = old.isEmpty() ? expired : old.getLast().offset();
            if (old.size() < batch.messages().size()) {
                oldest = batch.messages().get(old.size()).time();
                break;
            }
        }
        if (expired >= log.first()) {
            log.truncateBefore(expired + 1);
        }
        return oldest;
    }
}
