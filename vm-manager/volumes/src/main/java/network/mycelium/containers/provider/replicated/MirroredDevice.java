package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import network.mycelium.containers.core.mirror.CopyNodes;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.core.mirror.VolumeWriter;
import network.mycelium.containers.machines.disk.BlockDevice;
import network.mycelium.containers.provider.replicated.copy.CopyConnection;
import network.mycelium.containers.provider.replicated.copy.CopyFile;
import network.mycelium.ram.GuestDisk.Range;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.thread.Uninterruptible;

/// A replicated volume as a block device: a [VolumeWriter] with threads, streams and the primary spore. Thread-safe.
final class MirroredDevice implements BlockDevice, AutoCloseable {
    private static final Logger LOG = System.getLogger(MirroredDevice.class.getName());
    private static final Duration IDLE_TICK = Duration.ofSeconds(1);
    private static final Duration BUSY_TICK = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofMillis(500);
    /// See [#mayWait(boolean)].
    private static final Duration SHORT_WAIT = Duration.ofSeconds(5);

    /// What a device uses of its node.
    ///
    /// @param nodes must not block
    /// @param name gives a node's name for its peer ID
    record Context(
            VolumeRecords records,
            CopyConnection.Dialer dialer,
            Supplier<CopyNodes> nodes,
            UnaryOperator<String> name,
            BooleanSupplier holdsFence) {}

    /// @param stalled how long the oldest waiting flush has made no progress
    record Status(
            VolumeRecord record,
            List<VolumeWriter.Member> members,
            boolean isCommitting,
            Duration stalled,
            String failure,
            boolean hasDiskFailed) {
        /// The copies that are in sync and connected, with the writer's.
        int current() {
            return 1
                    + (int) members.stream()
                            .filter(VolumeWriter.Member::current)
                            .count();
        }
    }

    private final String name;
    private final long bytes;
    private final int copies;
    private final int minCopies;
    private final Context context;
    private final CopyStore.Lease lease;
    private final VolumeWriter writer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition progress = lock.newCondition();
    private final Map<Long, CopyConnection> connections = new HashMap<>();
    private final ControlLoop loop = ControlLoop.adaptive("volume-writer", IDLE_TICK, this::tick)
            .on(Thread.ofPlatform().daemon());
    private final CompletableFuture<String> failed = new CompletableFuture<>();
    private final LongAdder written = new LongAdder();
    private final LongAdder flushes = new LongAdder();
    /// When each waiting call began to wait. Guarded by the lock, as are the writer and the connections.
    private final Map<Thread, Long> waiting = new HashMap<>();

    private volatile boolean mayWait;
    private volatile boolean closed;
    private volatile Thread committer;

    /// @param record as this node has just committed it
    /// @param lease is closed with the device
    MirroredDevice(
            VolumeWriter.Options options,
            VolumeRecord record,
            CopyStore.Lease lease,
            Context context,
            RandomGenerator random)
            throws IOException {
        this.name = options.volume();
        this.bytes = record.bytes();
        this.copies = options.copies();
        this.minCopies = options.minCopies();
        this.context = context;
        this.lease = lease;
        this.writer = new VolumeWriter(
                options,
                record,
                lease.copy,
                context.nodes.get(),
                new Effects(),
                () -> System.nanoTime() / 1_000_000,
                random);
        tick();
        loop.start();
    }

    private final class Effects implements VolumeWriter.Ports {
        @Override
        public void send(String peer, long connection, Request request) {
            connections
                    .computeIfAbsent(
                            connection,
                            _ -> new CopyConnection(context.dialer, peer, reply -> received(connection, reply)))
                    .add(request);
        }

        @Override
        public void disconnect(long connection) {
            connections.remove(connection).close();
        }

        @Override
        public void commit(VolumeRecord expected, VolumeRecord next) {
            committer =
                    Thread.ofVirtual().name("volume-commit").start(() -> MirroredDevice.this.commit(expected, next));
        }
    }

    private void received(long connection, Reply reply) {
        update(() -> writer.received(connection, reply));
    }

    private void commit(VolumeRecord expected, VolumeRecord next) {
        while (!closed) {
            try {
                VolumeRecord current = context.records.replace(name, expected, next);
                if (current.equals(next) && !next.inSync().equals(expected.inSync())) {
                    LOG.log(
                            next.inSync().containsAll(expected.inSync()) ? Level.INFO : Level.WARNING,
                            "The volume {0} is in sync on {1}",
                            name,
                            next.inSync().stream().map(context.name).toList());
                }
                update(() -> writer.committed(current));
                return;
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "The record of {0} is written again: {1}", name, e.getMessage());
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    /// Changes the writer, and wakes the calls for which that is news.
    private void update(Runnable change) {
        lock.lock();
        try {
            long before = writer.acknowledged();
            boolean wasCongested = writer.isCongested();
            change.run();
            if (writer.acknowledged() != before
                    || wasCongested
                    || !writer.failure().isEmpty()) {
                progress.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    private Duration tick() {
        CopyNodes nodes = context.nodes.get();
        if (!context.holdsFence.getAsBoolean()) {
            stop("this node no longer holds the fencing lease");
        } else if (!mayWait && status().stalled.compareTo(SHORT_WAIT) >= 0 && status().current() < minCopies) {
            stop("fewer than %d copies are in sync".formatted(minCopies));
        }
        update(() -> writer.tick(nodes));
        String failure;
        boolean isBusy;
        lock.lock();
        try {
            failure = writer.failure();
            isBusy = writer.isBusy();
        } finally {
            lock.unlock();
        }
        if (!failure.isEmpty()) {
            failed.complete(failure);
            return ControlLoop.UNTIL_WOKEN;
        }
        return isBusy ? BUSY_TICK : IDLE_TICK;
    }

    /// Fails all waiting and later calls.
    void stop(String reason) {
        update(() -> writer.stop(reason));
    }

    /// Whether writes wait for missing copies without a limit. A process cannot be killed while they do, so this is
    /// only for a running container.
    void mayWait(boolean now) {
        mayWait = now;
    }

    /// Completes with the reason, within a second after the device has failed.
    CompletionStage<String> failed() {
        return failed;
    }

    Status status() {
        lock.lock();
        try {
            long now = System.nanoTime();
            long longest = waiting.values().stream()
                    .mapToLong(since -> now - since)
                    .max()
                    .orElse(0);
            return new Status(
                    writer.record(),
                    writer.members(),
                    writer.isCommitting(),
                    Duration.ofNanos(longest),
                    writer.failure(),
                    writer.hasDiskFailed());
        } finally {
            lock.unlock();
        }
    }

    /// How many it builds.
    int copies() {
        return copies;
    }

    long bytesWritten() {
        return written.sum();
    }

    long flushes() {
        return flushes.sum();
    }

    /// The lock is held.
    private void await(BooleanSupplier condition) throws IOException {
        waiting.put(Thread.currentThread(), System.nanoTime());
        try {
            while (!condition.getAsBoolean()) {
                writer.throwIfFailed();
                progress.awaitUninterruptibly();
            }
        } finally {
            waiting.remove(Thread.currentThread());
        }
    }

    private interface Change {
        void make() throws IOException;
    }

    private void change(Change change) throws IOException {
        lock.lock();
        try {
            await(() -> !writer.isCongested());
            change.make();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public void read(long offset, ByteBuffer into) throws IOException {
        try {
            writer.local().read(offset, into);
        } catch (IOException e) {
            update(() -> writer.diskFailed(e));
            throw e;
        }
    }

    @Override
    public void write(long offset, ByteBuffer from) throws IOException {
        for (long at = offset; from.hasRemaining(); ) {
            byte[] data = new byte[Math.min(from.remaining(), CopyFile.EXTENT)];
            from.get(data);
            long place = at;
            change(() -> writer.write(place, data));
            written.add(data.length);
            at += data.length;
        }
    }

    @Override
    public void zero(Range range) throws IOException {
        change(() -> writer.zero(range.offset(), range.length()));
    }

    /// A loop device zeroes a range by punching a hole, which QEMU passes on as a discard.
    @Override
    public void discard(Range range) throws IOException {
        zero(range);
    }

    @Override
    public void flush() throws IOException {
        Request.Flush request;
        long flush;
        lock.lock();
        try {
            request = writer.flush();
            flush = request.position().flush();
            if (flush <= writer.acknowledged()) {
                return;
            }
        } finally {
            lock.unlock();
        }
        try {
            // The other copies sync meanwhile.
            writer.local().apply(request);
            update(() -> writer.synced(flush));
        } catch (IOException e) {
            update(() -> writer.diskFailed(e));
        }
        lock.lock();
        try {
            await(() -> flush <= writer.acknowledged());
        } finally {
            lock.unlock();
        }
        flushes.increment();
    }

    /// The file system must not continue after a failed write, as it would for lack of space.
    @Override
    public boolean full() {
        return false;
    }

    /// Does not flush.
    @Override
    public void close() {
        loop.close();
        stop("the volume was closed");
        Uninterruptible.run("volume-close", () -> {
            loop.join();
            Thread last = committer;
            // A rejected writer may still be marking the record as outdated.
            if (last != null) {
                last.join(IDLE_TICK);
            }
            closed = true;
            if (last != null) {
                last.interrupt();
            }
            lease.close();
        });
    }
}
