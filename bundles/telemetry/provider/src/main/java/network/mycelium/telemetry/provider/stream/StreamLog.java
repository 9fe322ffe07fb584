package network.mycelium.telemetry.provider.stream;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.StorageFullException;
import network.mycelium.storage.Stores;
import network.mycelium.telemetry.core.stream.StreamCodec;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamException.Kind;
import network.mycelium.telemetry.stream.StreamInfo;
import network.mycelium.telemetry.stream.StreamOptions;
import network.mycelium.telemetry.stream.Streams;

/// One stream of this node. Its log opens at the first use, because an open log reserves its quota. Thread-safe.
final class StreamLog {
    /// Further publishers wait, so that the messages being written never displace a whole stream.
    private static final int MAX_PENDING = 2 << 20;

    final String name;
    /// Lower offsets belong to a removed stream of this name.
    final long firstOffset;

    private final Stores stores;
    private final InstantSource clock;
    private final Semaphore pending = new Semaphore(MAX_PENDING, true);
    /// Shared while the log is used, and exclusive while it opens or closes.
    private final ReentrantReadWriteLock access = new ReentrantReadWriteLock();
    private final Object trimming = new Object();
    private final Object arrivals = new Object();

    /// Null while it is closed.
    private Log log;
    /// The state of the closed log, if it is known.
    private Optional<Extent> resting = Optional.empty();

    private volatile StreamOptions options;
    private volatile String problem = "";
    private volatile long end;
    private volatile Optional<StreamException> ended = Optional.empty();

    /// @param oldest the time of the first message
    private record Extent(long first, long end, long bytes, long oldest) {}

    StreamLog(String name, StreamOptions options, long firstOffset, Stores stores, InstantSource clock) {
        this.name = name;
        this.options = options;
        this.firstOffset = firstOffset;
        this.stores = stores;
        this.clock = clock;
        end = firstOffset;
    }

    static String store(String name) {
        return "stream-" + name;
    }

    StreamOptions options() {
        return options;
    }

    String problem() {
        return problem;
    }

    long publish(List<byte[]> payloads) {
        long now = clock.millis();
        List<byte[]> records = new ArrayList<>(payloads.size());
        payloads.forEach(payload -> records.add(StreamCodec.record(now, payload)));
        int bytes = payloads.stream().mapToInt(StreamRecords::diskBytes).sum();
        pending.acquireUninterruptibly(bytes);
        try {
            long offset = using(open -> {
                synchronized (trimming) {
                    new StreamRecords(open).makeRoom(MAX_PENDING - pending.availablePermits());
                }
                return open.append(records);
            });
            problem = "";
            advance(offset + records.size());
            return offset;
        } finally {
            pending.release(bytes);
        }
    }

    private void advance(long offset) {
        synchronized (arrivals) {
            end = Math.max(end, offset);
            arrivals.notifyAll();
        }
    }

    /// Resolves [Streams#FIRST] and [Streams#END], and checks any other offset.
    long seek(long offset) {
        return using(open -> {
            if (offset == Streams.FIRST) {
                return open.first();
            }
            return offset == Streams.END ? open.next() : checked(open, offset);
        });
    }

    private long checked(Log open, long offset) {
        if (offset < 1) {
            throw new StreamException(Kind.INVALID, "Invalid offset %d: offsets start at 1.".formatted(offset));
        }
        if (offset > open.next()) {
            throw new StreamException(
                    Kind.OUT_OF_RANGE,
                    "The offset %d is beyond the end of the stream %s, whose next message gets the offset %d."
                            .formatted(offset, name, open.next()));
        }
        return offset;
    }

    /// Waits until a message has this offset, or the timeout has passed.
    void await(long offset, Duration timeout) throws InterruptedException {
        if (using(open -> checked(open, offset) < open.next())) {
            return;
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        synchronized (arrivals) {
            for (long left = timeout.toNanos();
                    left > 0 && end <= offset && ended.isEmpty();
                    left = deadline - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(arrivals, left);
            }
        }
    }

    /// @param bytes the batch ends with the message that reaches this size
    StreamBatch read(long offset, int bytes) {
        return using(open -> new StreamRecords(open).read(checked(open, offset), bytes));
    }

    /// Deletes the messages that exceed the age limit. A closed log stays closed.
    void expire() {
        if (isOpen()) {
            using(open -> new StreamRecords(open).deleteOlderThan(cutoff()));
        } else {
            inspect();
        }
    }

    /// A closed log stays closed. If it cannot be read, the result has the problem and no messages.
    StreamInfo info() {
        Extent extent;
        try {
            extent = isOpen() ? using(open -> extent(open, 0)) : inspect();
        } catch (StreamException e) {
            if (e.kind() != Kind.STORAGE) {
                throw e;
            }
            extent = new Extent(end, end, 0, 0);
        }
        return new StreamInfo(name, options, extent.first, extent.end, extent.bytes, problem);
    }

    private static Extent extent(Log open, long oldest) {
        return new Extent(open.first(), open.next(), open.bytes(), oldest);
    }

    private long cutoff() {
        return clock.millis() - options.maxAge().toMillis();
    }

    private boolean isOpen() {
        access.readLock().lock();
        try {
            return log != null;
        } finally {
            access.readLock().unlock();
        }
    }

    private Extent inspect() {
        access.writeLock().lock();
        boolean wasClosed = log == null;
        try {
            if (resting.isPresent() && resting.get().oldest >= cutoff()) {
                return resting.get();
            }
            Extent extent = using(open -> extent(open, new StreamRecords(open).deleteOlderThan(cutoff())));
            resting = wasClosed ? Optional.of(extent) : Optional.empty();
            return extent;
        } finally {
            if (wasClosed) {
                closeLog();
            }
            access.writeLock().unlock();
        }
    }

    void configure(StreamOptions changed) {
        access.writeLock().lock();
        try {
            if (changed.maxBytes() != options.maxBytes()) {
                closeLog();
            }
            options = changed;
            using(open -> {
                var records = new StreamRecords(open);
                records.makeRoom(0);
                return records.deleteOlderThan(cutoff());
            });
        } finally {
            access.writeLock().unlock();
        }
    }

    /// Makes all later calls fail, and wakes the waiting readers.
    ///
    /// @return the offset that the next message would get, as far as it is known
    long close(StreamException reason) {
        access.writeLock().lock();
        try {
            ended = Optional.of(reason);
            advance(log == null ? end : log.next());
            closeLog();
            return end;
        } finally {
            access.writeLock().unlock();
        }
    }

    private <T> T using(Function<Log, T> work) {
        try {
            while (true) {
                access.readLock().lock();
                try {
                    if (log != null) {
                        return work.apply(log);
                    }
                } finally {
                    access.readLock().unlock();
                }
                open();
            }
        } catch (StorageException e) {
            problem = e.getMessage();
            if (!(e instanceof StorageFullException) && !(e instanceof DamagedException)) {
                // After a failed sync, a log refuses writes until it is opened again.
                closeLog();
            }
            throw new StreamException(
                    Kind.STORAGE, "The storage of the stream %s failed. %s".formatted(name, e.getMessage()), e);
        }
    }

    private void open() {
        access.writeLock().lock();
        try {
            if (ended.isPresent()) {
                throw new StreamException(ended.get().kind(), ended.get().getMessage());
            }
            if (log == null) {
                resting = Optional.empty();
                Log opened = stores.log(store(name), new Log.Options(options.maxBytes()));
                prepare(opened);
                log = opened;
            }
        } finally {
            access.writeLock().unlock();
        }
    }

    private void prepare(Log opened) {
        try {
            opened.truncateBefore(firstOffset);
            new StreamRecords(opened).deleteOlderThan(cutoff());
            advance(opened.next());
        } catch (StorageException e) {
            stores.close(store(name));
            throw e;
        }
    }

    private void closeLog() {
        access.writeLock().lock();
        try {
            if (log != null) {
                log = null;
                stores.close(store(name));
            }
        } finally {
            access.writeLock().unlock();
        }
    }
}
