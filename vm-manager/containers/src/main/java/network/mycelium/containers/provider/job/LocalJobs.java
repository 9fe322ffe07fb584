package network.mycelium.containers.provider.job;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import network.mycelium.component.Director;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.driver.StartGuard;
import network.mycelium.containers.provider.driver.TaskLauncher;
import network.mycelium.containers.provider.job.JobWorker.Wanted;
import network.mycelium.containers.provider.run.JobHost;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Event;
import network.mycelium.spores.Range;
import network.mycelium.spores.Watch;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.thread.Uninterruptible;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// The jobs that are placed on this node. It makes no request to the Raft store while there are none. Thread-safe.
@Component(service = {JobHost.class, MetricSource.class})
public final class LocalJobs implements JobHost, MetricSource {
    private static final Logger LOG = System.getLogger(LocalJobs.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration WATCH = Duration.ofSeconds(30);
    /// A node has 15 seconds to stop.
    private static final Duration STOP = Duration.ofSeconds(2);

    private final Director director;
    private final JobWorker.Host host;
    private final Map<String, JobWorker> workers = new ConcurrentHashMap<>();
    private final Map<JobWorker, Thread> closing = new ConcurrentHashMap<>();
    private final ControlLoop watcher = ControlLoop.adaptive("jobs-watch", RETRY, this::watch);
    /// The store's revision up to which the watcher has reported; -1 if it must read it.
    private long watched = -1;
    /// Guarded by this.
    private boolean closed;

    @Activate
    public LocalJobs(
            @Reference Engine engine,
            @Reference Director director,
            @Reference JobStore store,
            @Reference TaskLauncher launcher,
            @Reference StartGuard guard) {
        this.director = director;
        this.host = new JobWorker.Host(
                engine.node(),
                store,
                launcher,
                guard,
                new JobLogs(engine.home().resolve("job-logs")),
                new RecordCopies(engine.home().resolve("job-records")),
                this::nodes);
    }

    @Activate
    public void activate() {
        watcher.start();
    }

    private long nodes(String instance) {
        return director.directives().stream()
                .filter(each -> each.key().equals(Directed.COMPONENT + "/" + instance))
                .flatMap(each -> director.placement(each).stream())
                .count();
    }

    /// Wakes a worker when another node changes its record, so that idle workers need not poll.
    private Duration watch() {
        if (workers.isEmpty()) {
            watched = -1;
            return ControlLoop.UNTIL_WOKEN;
        }
        try {
            Range all = Range.prefix(JobStore.PREFIX);
            if (watched < 0) {
                watched = host.store().store().read(all, 1).revision();
                workers.values().forEach(JobWorker::wake);
            }
            Watch watch = host.store().store().watch(all, watched);
            for (Event event : watch.next(WATCH)) {
                String instance =
                        event.key().substring(JobStore.PREFIX.length()).split("/", 2)[0];
                Optional.ofNullable(workers.get(instance)).ifPresent(JobWorker::wake);
            }
            watched = watch.revision();
            return Duration.ZERO;
        } catch (CoordinationException e) {
            LOG.log(Level.DEBUG, "The records of jobs cannot be watched: {0}", e.getMessage());
            watched = -1;
            return RETRY;
        }
    }

    @Override
    public synchronized boolean want(String instance, String document) {
        Optional<Wanted> job = parse(document);
        JobWorker present = workers.get(instance);
        if (job.isPresent()
                && present != null
                && present.spec().uid().equals(job.get().spec().uid())) {
            present.want(job.get());
            return true;
        }
        drop(instance);
        if (job.isPresent() && !closed) {
            var worker = new JobWorker(host, job.get());
            workers.put(instance, worker);
            // Its predecessor starts it, because two workers on one node would discard each other's attempts.
            if (closing.keySet().stream().noneMatch(old -> old.spec().instance().equals(instance))) {
                worker.start();
            }
            watcher.wake();
        }
        return job.isPresent();
    }

    private static Optional<Wanted> parse(String document) {
        try {
            return Optional.of(new Wanted(document, Document.parse(document)))
                    .filter(wanted -> wanted.spec().job().isPresent());
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "The reconciler reports an invalid document: {0}", e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public synchronized void drop(String instance) {
        JobWorker worker = workers.remove(instance);
        if (worker != null) {
            closing.put(worker, Thread.ofVirtual().name("job-end-" + instance).start(() -> close(worker)));
        }
    }

    private void close(JobWorker worker) {
        try {
            worker.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            if (closed(worker)) {
                forgetRemoved();
            }
        }
    }

    /// @return whether the component is still active
    private synchronized boolean closed(JobWorker worker) {
        closing.remove(worker);
        String instance = worker.spec().instance();
        if (closing.keySet().stream().noneMatch(old -> old.spec().instance().equals(instance))) {
            Optional.ofNullable(workers.get(instance)).ifPresent(JobWorker::start);
        }
        return !closed;
    }

    private void forgetRemoved() {
        Collection<Deployment> deployed =
                new Directed().all(director.directives()).values();
        List<String> prefixes = deployed.stream().map(JobLogs::prefix).toList();
        try {
            host.logs().delete(name -> prefixes.stream().noneMatch(name::startsWith));
            host.copies().retain(deployed);
            host.store().retireOthers(deployed.stream().map(JobStore::key).collect(Collectors.toSet()));
        } catch (CoordinationException | IOException e) {
            LOG.log(Level.INFO, "The records of removed jobs are retained for now: {0}", e.getMessage());
        }
    }

    @Override
    public Map<String, Health> instances() {
        Map<String, Health> all = new HashMap<>();
        workers.forEach((instance, worker) -> all.put(instance, worker.health()));
        return all;
    }

    @Override
    public Optional<Container> find(String name) {
        return workers.values().stream()
                .flatMap(worker -> worker.tasks().stream())
                .filter(task -> task.outcome() instanceof Outcome.Pending)
                .flatMap(task -> task.container().stream()
                        .filter(container -> name.equals(task.deployment())
                                || name.equals(task.logName())
                                || name.equals(container.id())))
                .findFirst();
    }

    @Override
    public Optional<byte[]> savedLog(String name, LogQuery query) throws IOException {
        return host.logs().read(name, query);
    }

    @Override
    public List<Metric> read() {
        List<Sample> running = new ArrayList<>();
        List<Sample> failed = new ArrayList<>();
        List<Sample> succeeded = new ArrayList<>();
        workers.forEach((instance, worker) -> {
            Map<String, String> label = Map.of("deployment", instance);
            long containers = worker.tasks().stream()
                    .filter(task -> task.container().isPresent())
                    .count();
            running.add(new Sample("", label, containers));
            List<JobRun> ended = worker.seen().runs().reversed().stream()
                    .filter(run -> !run.isRunning())
                    .toList();
            ended.stream()
                    .findFirst()
                    .ifPresent(run -> failed.add(new Sample("", label, run.status() == JobRun.Status.FAILED ? 1 : 0)));
            ended.stream()
                    .filter(run -> run.status() == JobRun.Status.SUCCEEDED)
                    .findFirst()
                    .ifPresent(run ->
                            succeeded.add(new Sample("", label, run.ended().getEpochSecond())));
        });
        return List.of(
                new Metric("mycelium_job_containers", Type.GAUGE, "Containers of a job on this node.", running),
                new Metric("mycelium_job_last_run_failed", Type.GAUGE, "1 if the last run of a job failed.", failed),
                new Metric(
                        "mycelium_job_last_success_timestamp_seconds",
                        Type.GAUGE,
                        "When the last successful run of a job ended.",
                        succeeded));
    }

    @Deactivate
    public void deactivate() {
        synchronized (this) {
            closed = true;
            List.copyOf(workers.keySet()).forEach(this::drop);
        }
        watcher.cancel();
        Uninterruptible.run("jobs-end", this::awaitClosed);
    }

    private void awaitClosed() throws InterruptedException {
        long deadline = System.nanoTime() + STOP.toNanos();
        for (Thread thread : closing.values()) {
            thread.join(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())));
        }
        closing.keySet().forEach(JobWorker::kill);
        for (Thread thread : closing.values()) {
            thread.join();
        }
        watcher.join();
    }
}
