package network.mycelium.support.journal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// Batches the records of a consensus core, and defers each action until the records that it depends on are durable.
///
/// A position counts the records since this object was created, from 1. The journal has no thread and no disk, so a
/// pure core can use it. Not thread-safe.
public final class Journal<R> {
    private record Deferred(long position, Runnable action) {}

    private record Unsynced(long position, long bytes) {}

    private final ObjLongConsumer<List<R>> persist;
    private final Predicate<R> isVote;
    private final ToLongFunction<R> size;
    private final List<R> batch = new ArrayList<>();
    private final Deque<Deferred> deferred = new ArrayDeque<>();
    private final Deque<Unsynced> unsynced = new ArrayDeque<>();
    private long written;
    private long synced;
    private long lastVote;
    private long unsyncedBytes;

    /// @param persist receives each batch with the position of its last record, and must not block
    /// @param isVote whether a record is a vote, which the node must never forget after a peer has seen it
    /// @param size what a record adds to [#unsyncedBytes]
    public Journal(ObjLongConsumer<List<R>> persist, Predicate<R> isVote, ToLongFunction<R> size) {
        this.persist = persist;
        this.isVote = isVote;
        this.size = size;
    }

    /// Adds a record to the next batch.
    public void write(R record) {
        batch.add(record);
        written++;
        long bytes = size.applyAsLong(record);
        if (bytes > 0) {
            unsynced.add(new Unsynced(written, bytes));
            unsyncedBytes += bytes;
        }
        if (isVote.test(record)) {
            lastVote = written;
        }
    }

    /// Runs an action when all records written so far are durable.
    public void whenSynced(Runnable action) {
        if (synced == written) {
            action.run();
        } else {
            deferred.add(new Deferred(written, action));
        }
    }

    /// Runs an action when all votes written so far are durable, and never before an action that was deferred earlier.
    public void whenVotesSynced(Runnable action) {
        if (votesSynced() && deferred.isEmpty()) {
            action.run();
        } else {
            deferred.add(new Deferred(lastVote, action));
        }
    }

    /// Whether all votes written so far are durable.
    public boolean votesSynced() {
        return lastVote <= synced;
    }

    /// Passes the batch to `persist`, unless it is empty.
    public void flush() {
        if (!batch.isEmpty()) {
            List<R> records = List.copyOf(batch);
            batch.clear();
            persist.accept(records, written);
        }
    }

    /// Records that everything up to a position is durable, and runs the actions that waited for it.
    public void synced(long position) {
        synced = Math.max(synced, position);
        while (!unsynced.isEmpty() && unsynced.peek().position() <= synced) {
            unsyncedBytes -= unsynced.poll().bytes();
        }
        while (!deferred.isEmpty() && deferred.peek().position() <= synced) {
            deferred.poll().action().run();
        }
    }

    /// The total size of the records that are not durable yet.
    public long unsyncedBytes() {
        return unsyncedBytes;
    }

    /// The position of the last record.
    public long written() {
        return written;
    }
}
