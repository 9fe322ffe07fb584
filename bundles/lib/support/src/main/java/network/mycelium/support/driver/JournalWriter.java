package network.mycelium.support.driver;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Writes the batches of a [network.mycelium.support.journal.Journal] on its own thread. Batches that arrive during a
/// sync share the next sync. The queue has no limit, so the core must limit its unsynced records. Thread-safe.
public final class JournalWriter<R> implements AutoCloseable {
    /// The operations of a storage `Log`. `append` returns when its records are durable.
    ///
    /// @param maxAppend the most bytes that one `append` accepts
    public record Disk(LongSupplier next, Consumer<List<byte[]>> append, LongConsumer truncateBefore, int maxAppend) {}

    private sealed interface Task<R> {}

    private record Write<R>(List<R> records, long position) implements Task<R> {}

    private record Discard<R>(long position) implements Task<R> {}

    private record End<R>() implements Task<R> {}

    /// A snapshot follows this journal position, and starts at this index of the log.
    private record Checkpoint(long position, long index) {}

    private final Disk disk;
    private final Function<R, List<byte[]>> encode;
    private final Predicate<R> isSnapshot;
    private final BlockingQueue<Task<R>> tasks = new LinkedBlockingQueue<>();
    private final Deque<Checkpoint> checkpoints = new ArrayDeque<>();
    private volatile Thread thread;

    /// @param encode turns one journal record into one or more log records
    /// @param isSnapshot whether the log may start at a record
    public JournalWriter(Disk disk, Function<R, List<byte[]>> encode, Predicate<R> isSnapshot) {
        this.disk = disk;
        this.encode = encode;
        this.isSnapshot = isSnapshot;
    }

    /// Starts the thread, which calls both listeners.
    ///
    /// @param synced receives the position of the last durable record
    /// @param failed called once if the disk or `synced` throws; nothing is written after that
    public void start(String name, LongConsumer synced, Consumer<Throwable> failed) {
        thread = Thread.ofPlatform().name("journal of " + name).daemon().start(() -> run(synced, failed));
    }

    /// Queues a batch whose last record has this position.
    public void persist(List<R> records, long position) {
        tasks.add(new Write<>(records, position));
    }

    /// Drops the records up to a position, as far as a snapshot follows them.
    public void discard(long position) {
        tasks.add(new Discard<>(position));
    }

    private void run(LongConsumer synced, Consumer<Throwable> failed) {
        List<Task<R>> turn = new ArrayList<>();
        try {
            do {
                turn.clear();
                turn.add(tasks.take());
                tasks.drainTo(turn);
                long written = write(turn);
                if (written > 0) {
                    synced.accept(written);
                }
                turn.forEach(this::truncate);
            } while (!(turn.getLast() instanceof End));
        } catch (InterruptedException | RuntimeException | Error e) {
            failed.accept(e);
        }
    }

    /// @return the position of the last record, or 0 if there was none
    private long write(List<Task<R>> turn) {
        List<byte[]> batch = new ArrayList<>();
        long bytes = 0;
        long written = 0;
        for (Task<R> task : turn) {
            if (task instanceof Write<R>(List<R> records, long position)) {
                written = position - records.size();
                for (R record : records) {
                    if (isSnapshot.test(record)) {
                        checkpoints.add(new Checkpoint(written, disk.next().getAsLong() + batch.size()));
                    }
                    for (byte[] part : encode.apply(record)) {
                        if (bytes + part.length > disk.maxAppend()) {
                            disk.append().accept(batch);
                            batch.clear();
                            bytes = 0;
                        }
                        batch.add(part);
                        bytes += part.length;
                    }
                    written++;
                }
            }
        }
        if (!batch.isEmpty()) {
            disk.append().accept(batch);
        }
        return written;
    }

    private void truncate(Task<R> task) {
        if (task instanceof Discard<R>(long position)) {
            while (!checkpoints.isEmpty() && checkpoints.peek().position() <= position) {
                disk.truncateBefore().accept(checkpoints.poll().index());
            }
        }
    }

    /// Writes what is queued, and waits for the thread to end.
    @Override
    public void close() throws InterruptedException {
        tasks.add(new End<>());
        if (thread != null) {
            thread.join();
        }
    }
}
