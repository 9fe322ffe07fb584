package network.mycelium.mycorrhiza.provider.market.host;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.GrantExecutor;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.node.resources.Reservation;

/// Runs the jobs of the grants that this node provides, each on a virtual thread. Thread-safe.
public final class JobRunner implements AutoCloseable {
    private static final Logger LOG = System.getLogger(JobRunner.class.getName());
    private static final int MAX_ERROR = 200;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    /// Receives the end of each job, on the job's thread.
    public interface Results {
        /// @param text the result, or the reason for the failure
        void finished(Grant grant, boolean succeeded, String text);
    }

    private static final class Running {
        final GrantExecutor executor;
        Thread thread;
        /// Set when the grant ends. The capacity stays reserved until the job has stopped using it.
        Optional<Reservation> orphaned = Optional.empty();
        boolean interrupted;

        Running(GrantExecutor executor) {
            this.executor = executor;
        }
    }

    private final GrantInventory inventory;
    private final MeasuredSpeed speed;
    private final Results results;
    // Guarded by this.
    private final Map<GrantExecutor, String> executors = new LinkedHashMap<>();
    private final Map<String, Running> running = new HashMap<>();

    public JobRunner(GrantInventory inventory, MeasuredSpeed speed, Results results) {
        this.inventory = inventory;
        this.speed = speed;
        this.results = results;
    }

    /// @throws IllegalArgumentException if the executor's kind is invalid
    public void add(GrantExecutor executor) {
        String kind = new Job(executor.kind(), "").kind();
        synchronized (this) {
            executors.put(executor, kind);
        }
    }

    /// @return the executor's kind, if it was registered
    public synchronized Optional<String> remove(GrantExecutor executor) {
        return Optional.ofNullable(executors.remove(executor));
    }

    public synchronized Set<String> kinds() {
        return Set.copyOf(executors.values());
    }

    public synchronized int running() {
        return running.size();
    }

    /// The jobs that still run although their grants have ended.
    public synchronized long overdue() {
        return running.values().stream().filter(job -> job.interrupted).count();
    }

    /// Of several executors of one kind, the first that was registered runs the job.
    public synchronized void start(Grant grant, Job job) {
        var task = new Running(executors.entrySet().stream()
                .filter(executor -> executor.getValue().equals(job.kind()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow());
        List<String> gpus = inventory.gpus(grant.id());
        running.put(grant.id(), task);
        task.thread = Thread.ofVirtual().name("market-job-" + grant.id()).start(() -> run(task, grant, job, gpus));
    }

    private void run(Running task, Grant grant, Job job, List<String> gpus) {
        boolean succeeded = false;
        String text;
        long start = System.nanoTime();
        try {
            text = Objects.requireNonNull(task.executor.run(grant, job, gpus), "The executor returned no result.");
            succeeded = text.getBytes(StandardCharsets.UTF_8).length <= Job.MAX_BYTES;
            text = succeeded ? text : "The result exceeds " + Job.MAX_BYTES + " bytes.";
        } catch (Exception | Error e) {
            LOG.log(Level.DEBUG, "The job of the grant " + grant.id() + " failed", e);
            text = e.getMessage() == null ? e.toString() : e.getMessage();
            text = text.substring(0, Math.min(MAX_ERROR, text.length()));
        }
        synchronized (this) {
            running.remove(grant.id());
            if (succeeded && !task.interrupted) {
                speed.ran(job, grant.amounts(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
            }
        }
        task.orphaned.ifPresent(Reservation::close);
        results.finished(grant, succeeded, text);
    }

    /// Interrupts the job of a grant that has ended.
    public synchronized void stop(String grant) {
        Running task = running.get(grant);
        if (task != null && !task.interrupted) {
            task.interrupted = true;
            task.orphaned = inventory.detach(grant);
            task.thread.interrupt();
        }
    }

    @Override
    public void close() throws InterruptedException {
        List<Thread> threads;
        synchronized (this) {
            running.keySet().forEach(this::stop);
            threads = running.values().stream().map(task -> task.thread).toList();
        }
        long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
        for (Thread thread : threads) {
            if (!thread.join(Duration.ofNanos(deadline - System.nanoTime()))) {
                LOG.log(Level.WARNING, "{0} still runs, because its executor ignores the interrupt", thread.getName());
            }
        }
    }
}
