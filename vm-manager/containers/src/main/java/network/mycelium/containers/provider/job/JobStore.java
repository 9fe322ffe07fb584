package network.mycelium.containers.provider.job;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.core.Deployment;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The records of jobs in the Raft store. The reference to it is optional, because only jobs require it. Thread-safe.
@Component(service = JobStore.class)
public final class JobStore {
    static final String PREFIX = "containers/jobs/";

    private static final Logger LOG = System.getLogger(JobStore.class.getName());
    /// A node that has missed a removal must still find the record, or it would run the job again.
    private static final Duration RETENTION = Duration.ofDays(7);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int PAGE = 256;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Coordination coordination;

    /// @param modified the store's revision of the value; 0 if there is none
    record Stored(JobRecord job, long modified) {}

    static String key(Deployment job) {
        return PREFIX + job.instance() + "/" + job.uid();
    }

    Coordination store() throws CoordinationException {
        Coordination present = coordination;
        if (present == null) {
            throw new CoordinationException(
                    CoordinationException.Kind.UNAVAILABLE, "the component spores is not loaded");
        }
        return present.within(TIMEOUT);
    }

    static String problem(CoordinationException e) {
        return "the Raft store, which records the runs of jobs, is unavailable: " + e.getMessage();
    }

    Stored read(Deployment job) throws CoordinationException {
        Optional<KeyValue> found = store().get(key(job));
        return found.isEmpty()
                ? new Stored(JobRecord.EMPTY, 0)
                : new Stored(decode(found.get()), found.get().modified());
    }

    private static JobRecord decode(KeyValue stored) throws CoordinationException {
        try {
            return JobCodec.read(stored.value());
        } catch (IllegalArgumentException e) {
            throw new CoordinationException(
                    CoordinationException.Kind.INVALID,
                    "%s is malformed (%s); `spore delete` resets the job".formatted(stored.key(), e.getMessage()),
                    e);
        }
    }

    /// @return false if another node has changed the record since it was read
    boolean replace(Deployment job, Stored read, JobRecord next) throws CoordinationException {
        return store().compareAndSet(key(job), read.modified(), JobCodec.write(next));
    }

    /// Whether a run of the job's present revision has started or succeeded. This works without a majority.
    ///
    /// @return empty if one has; otherwise details, which may be an empty text
    public Optional<String> unmet(Deployment job, boolean needsSuccess) {
        try {
            List<KeyValue> found = store().readStale(Range.of(key(job)), 1).keys();
            JobRecord stored = found.isEmpty() ? JobRecord.EMPTY : decode(found.getFirst());
            boolean hasStarted = stored.runs().stream()
                    .anyMatch(run ->
                            run.revision() >= job.revision() && !run.attempts().isEmpty());
            if (needsSuccess ? stored.succeeded() >= job.revision() : hasStarted) {
                return Optional.empty();
            }
            return Optional.of(stored.last()
                    .filter(run -> run.revision() == job.revision() && run.status() == JobRun.Status.FAILED)
                    .map(run -> "its run %d failed: %s".formatted(run.number(), run.reason()))
                    .orElse(""));
        } catch (CoordinationException e) {
            return Optional.of(problem(e));
        }
    }

    /// Makes the records of removed jobs expire. A node that still has such a job cancels that by writing it again.
    ///
    /// @param deployed the keys of all jobs
    void retireOthers(Set<String> deployed) throws CoordinationException {
        for (KeyValue each : values()) {
            if (!deployed.contains(each.key())) {
                retire(store(), each);
            }
        }
    }

    /// By their keys. A malformed record is left out, and its job's nodes report it.
    Map<String, JobRecord> readAll() throws CoordinationException {
        Map<String, JobRecord> all = new HashMap<>();
        for (KeyValue each : values()) {
            readable(each).ifPresent(job -> all.put(each.key(), job));
        }
        return all;
    }

    private static Optional<JobRecord> readable(KeyValue stored) {
        try {
            return Optional.of(JobCodec.read(stored.value()));
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "{0} is malformed: {1}", stored.key(), e.getMessage());
            return Optional.empty();
        }
    }

    private List<KeyValue> values() throws CoordinationException {
        List<KeyValue> all = new ArrayList<>();
        Range range = Range.prefix(PREFIX);
        while (true) {
            Coordination.View page = store().read(range, PAGE);
            all.addAll(page.keys());
            if (!page.more()) {
                return all;
            }
            range = new Range(page.keys().getLast().key() + '\0', range.to());
        }
    }

    /// A record that this release cannot read stays, because a later release may have written it.
    private static void retire(Coordination store, KeyValue stored) throws CoordinationException {
        Optional<JobRecord> job = readable(stored);
        if (job.isPresent() && !job.get().retired()) {
            store.commit(Transaction.when(new Transaction.Condition.Unchanged(stored.key(), stored.modified()))
                    .then(
                            new Transaction.Operation.Put(
                                    stored.key(), JobCodec.write(job.get().retire()), false),
                            store.expiry(stored.key(), RETENTION)));
        }
    }
}
