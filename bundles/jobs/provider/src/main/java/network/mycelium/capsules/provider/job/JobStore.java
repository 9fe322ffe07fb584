package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.job.wire.QueueRecord;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.JobSettings;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.capsules.provider.task.Workers;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;

/// The open jobs and the history, in memory and in the log. Thread-safe.
final class JobStore implements AutoCloseable {
    /// Limits the memory that the history takes.
    private static final int MAX_STORED_TASKS = 50_000;

    private static final Logger LOG = System.getLogger(JobStore.class.getName());

    final QueueLog log;

    private final InstantSource clock;
    private final Supplier<JobSettings> settings;
    private final ContentPins pins;
    private final ResultCache cache;
    private final ControlLoop expiry = ControlLoop.adaptive("job-history", Duration.ofMinutes(1), this::expire);

    /// In the order of submission. Guarded by itself.
    private final Map<Cid, QueuedJob> jobs = new LinkedHashMap<>();

    JobStore(
            Capsules capsules,
            Stores stores,
            InstantSource clock,
            Supplier<JobSettings> settings,
            ContentPins pins,
            ResultCache cache) {
        this.clock = clock;
        this.settings = settings;
        this.pins = pins;
        this.cache = cache;
        log = new QueueLog(capsules, stores, () -> all().stream().flatMap(QueuedJob::records));
    }

    /// Reads the log, and removes the pins that a crash left.
    void restore(Workers workers) throws IOException {
        log.replay(this::apply);
        ContentPins.Holding leftovers = pins.recover();
        for (QueuedJob job : all()) {
            if (job.keepsContent()) {
                retain(job);
            }
        }
        workers.start("job-pins", leftovers::close);
        expiry.start();
    }

    private void apply(QueueRecord record) {
        if (record.getType() == QueueRecord.Type.SUBMITTED) {
            Capsule capsule = CapsuleCodec.decode(record.getJob().toByteArray());
            put(new QueuedJob(
                    capsule,
                    record.getCache(),
                    Optional.of(record.getGrant()).filter(id -> !id.isEmpty()),
                    Set.copyOf(record.getArchitecturesList()),
                    pins.holding()));
            return;
        }
        stored(JobWire.cid(record.getJob())).ifPresent(job -> {
            switch (record.getType()) {
                case TASK_ENDED -> job.taskEnded(EndedTask.of(record));
                case ENDED, CANCELLED -> job.end(JobEnd.of(record));
                case REMOVED -> drop(job);
                default -> LOG.log(Level.DEBUG, "a queue record of a later release is ignored");
            }
        });
    }

    private void retain(QueuedJob job) throws IOException {
        List<Cid> content = new ArrayList<>(CapsuleLinks.content(job.body));
        job.ending().flatMap(JobEnd::output).ifPresent(content::add);
        for (EndedTask task : job.endedTasks()) {
            task.status().outcome().map(Actions::content).ifPresent(content::addAll);
            cache.remember(job, task);
        }
        for (Cid cid : content) {
            job.holding.retain(cid);
        }
    }

    void put(QueuedJob job) {
        synchronized (jobs) {
            jobs.putIfAbsent(job.id(), job);
        }
    }

    private void drop(QueuedJob job) {
        synchronized (jobs) {
            jobs.remove(job.id());
        }
    }

    List<QueuedJob> all() {
        synchronized (jobs) {
            return List.copyOf(jobs.values());
        }
    }

    Optional<QueuedJob> stored(Cid id) {
        synchronized (jobs) {
            return Optional.ofNullable(jobs.get(id));
        }
    }

    void release(QueuedJob job) {
        cache.forget(job);
        job.holding.close();
    }

    void discard(QueuedJob job) {
        drop(job);
        log.appendLater(QueueRecord.newBuilder()
                .setType(QueueRecord.Type.REMOVED)
                .setJob(JobWire.bytes(job.id()))
                .build());
        release(job);
    }

    /// Removes the jobs beyond the limits of the history, the oldest first.
    private Duration expire() {
        JobSettings current = settings.get();
        Instant now = clock.instant();
        Set<Cid> needed = needed();
        Duration next = ControlLoop.UNTIL_WOKEN;
        int kept = 0;
        long tasks = 0;
        List<QueuedJob> ended = all().stream()
                .filter(job -> !job.isOpen() && !needed.contains(job.id()))
                .sorted(Comparator.comparing(job -> job.ending().orElseThrow().time()))
                .toList();
        for (QueuedJob job : ended.reversed()) {
            JobEnd end = job.ending().orElseThrow();
            Duration left = Duration.between(now, end.time().plus(current.history()));
            tasks += end.tasks();
            if (++kept > current.historyJobs() || tasks > MAX_STORED_TASKS || !left.isPositive()) {
                discard(job);
            } else if (left.compareTo(next) < 0) {
                next = left;
            }
        }
        return next;
    }

    /// The jobs whose outputs open jobs read.
    Set<Cid> needed() {
        return all().stream()
                .filter(QueuedJob::isOpen)
                .flatMap(job -> job.body.dependencies().values().stream())
                .collect(Collectors.toSet());
    }

    /// Applies the limits of the history soon.
    void expireLater() {
        expiry.wakeAfter(Duration.ofSeconds(1));
    }

    /// Open jobs stay in the log. The caller has closed the workers.
    @Override
    public void close() {
        all().forEach(QueuedJob::stop);
        expiry.close();
        try {
            expiry.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        log.close();
    }
}
