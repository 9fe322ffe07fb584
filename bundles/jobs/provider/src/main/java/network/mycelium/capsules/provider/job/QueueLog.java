package network.mycelium.capsules.provider.job;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.core.job.wire.QueueRecord;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.storage.Log;
import network.mycelium.storage.StateLog;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.protobuf.StrictParser;

/// The queue on the disk. A submission is written at once; all other records are batched, because a task that runs
/// again after a crash does no harm. Thread-safe.
final class QueueLog implements AutoCloseable {
    static final String NAME = "jobs";

    private static final Logger LOG = System.getLogger(QueueLog.class.getName());
    private static final Duration DELAY = Duration.ofMillis(200);
    private static final long QUOTA = 256L << 20;

    private final Capsules capsules;
    private final Stores stores;
    private final Log records;
    private final StateLog log;
    private final Supplier<Stream<QueueRecord>> snapshot;
    private final ControlLoop flusher = ControlLoop.adaptive("job-log", Duration.ofSeconds(5), this::pass);

    /// A snapshot excludes submissions, which are in the log before they are in the queue.
    private final ReadWriteLock snapshotting = new ReentrantReadWriteLock();

    private final ReentrantLock flushing = new ReentrantLock();

    /// Guarded by itself.
    private final List<QueueRecord> pending = new ArrayList<>();

    private long snapshotBytes;
    private volatile Optional<String> failure = Optional.empty();
    private volatile int damaged;

    /// @param snapshot the records that restore the present queue
    QueueLog(Capsules capsules, Stores stores, Supplier<Stream<QueueRecord>> snapshot) {
        this.capsules = capsules;
        this.stores = stores;
        this.snapshot = snapshot;
        records = stores.log(NAME, new Log.Options(QUOTA));
        log = new StateLog(records);
    }

    /// Reads all records, and skips damaged ones.
    ///
    /// @param apply throws an IllegalArgumentException for an invalid record
    void replay(Consumer<QueueRecord> apply) {
        var parser = new StrictParser<>(QueueRecord.getDescriptor(), QueueRecord.parser());
        List<String> damage = log.replay(record -> apply.accept(parser.parse(record)));
        damage.forEach(why -> LOG.log(Level.WARNING, "a record of the job queue is skipped: {0}", why));
        damaged = damage.size();
        if (!records.damage().isEmpty()) {
            dropDamagedEnd();
        }
        flusher.start();
    }

    /// A log takes no record after a damaged end, so the node would refuse every job. All intact records stay.
    private void dropDamagedEnd() {
        try {
            records.truncateFrom(records.next());
        } catch (StorageException e) {
            LOG.log(Level.WARNING, "the damaged end of the job queue stays until the next start", e);
        }
    }

    /// Writes a record to the disk, and then applies it.
    void append(QueueRecord record, Runnable apply) {
        snapshotting.readLock().lock();
        try {
            log.append(List.of(record.toByteArray()));
            apply.run();
        } finally {
            snapshotting.readLock().unlock();
        }
    }

    /// Writes the record of a change that has been applied, within a fraction of a second.
    void appendLater(QueueRecord record) {
        synchronized (pending) {
            pending.add(record);
        }
        flusher.wakeAfter(DELAY);
    }

    /// Writes the batched records, after the capsules that they name.
    void flush() throws JobException {
        flushing.lock();
        try {
            List<QueueRecord> batch;
            synchronized (pending) {
                batch = List.copyOf(pending);
            }
            if (!batch.isEmpty()) {
                capsules.sync();
                log.append(batch.stream().map(QueueRecord::toByteArray).toList());
                synchronized (pending) {
                    pending.subList(0, batch.size()).clear();
                }
            }
            failure = Optional.empty();
        } catch (CapsuleException | StorageException e) {
            String cause = Texts.sentence(e);
            failure = Optional.of(cause);
            throw new JobException(
                    "The queue was not written, so a restart would undo its latest changes. " + cause, e);
        } finally {
            flushing.unlock();
        }
    }

    private Duration pass() throws JobException, CapsuleException {
        flush();
        if (log.isMostlyObsolete(snapshotBytes)) {
            compact();
        }
        return ControlLoop.UNTIL_WOKEN;
    }

    /// Appends the present state, and drops all before it.
    void compact() throws CapsuleException {
        flushing.lock();
        snapshotting.writeLock().lock();
        try {
            capsules.sync();
            snapshotBytes = log.compact(snapshot.get().map(QueueRecord::toByteArray));
        } finally {
            snapshotting.writeLock().unlock();
            flushing.unlock();
        }
    }

    List<HealthCheck.Problem> problems() {
        List<HealthCheck.Problem> problems = new ArrayList<>();
        failure.ifPresent(cause ->
                problems.add(new HealthCheck.Problem("The job queue is not written: " + cause, "Free disk space.")));
        if (damaged > 0) {
            problems.add(new HealthCheck.Problem(
                    "Damaged records in the job queue: " + damaged,
                    "Check `job list`, and submit missing jobs again."));
        }
        return problems;
    }

    @Override
    public void close() {
        try {
            flusher.close();
            flusher.join();
            flush();
        } catch (JobException e) {
            LOG.log(Level.WARNING, e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            stores.close(NAME);
        }
    }
}
