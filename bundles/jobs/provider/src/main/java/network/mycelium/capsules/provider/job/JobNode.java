package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.JobServices;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.capsules.provider.task.RunnerDirectory;
import network.mycelium.capsules.provider.task.RunnerLoader;
import network.mycelium.capsules.provider.task.TaskExecutor;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.capsules.provider.task.WorkDirectory;
import network.mycelium.capsules.provider.task.Workers;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.support.loop.ControlLoop;

/// The jobs of one node: its queue, and its side of other members' jobs.
final class JobNode implements AutoCloseable, HealthCheck {
    private static final Duration SWEEP = Duration.ofSeconds(5);
    private static final Duration LONG_WAIT = Duration.ofMinutes(10);

    final JobServices services;
    final Metrics metrics = new Metrics();
    final ContentPins pins;
    final RunnerDirectory directory;
    final JobStore store;
    final JobQueue queue;

    private final Workers workers = new Workers();
    private final ControlLoop sweeper = ControlLoop.adaptive("job-sweep", SWEEP, this::sweep);
    private final WorkDirectory work;
    private final RunnerLoader loader;
    final TaskExecutor executor;
    private final Dispatcher dispatcher;
    private final JobServer server;
    private AutoCloseable protocol = () -> {};

    JobNode(JobServices services) throws IOException {
        this.services = services;
        Runnable sweepLater = () -> sweeper.wakeAfter(SWEEP);
        pins = new ContentPins(services.content());
        directory = new RunnerDirectory(services);
        work = new WorkDirectory(services.workDirectory(), services.content(), services.clock());
        loader = new RunnerLoader(services, sweepLater);
        executor = new TaskExecutor(services, pins, work, loader, metrics);
        dispatcher = new Dispatcher(services, directory, executor, workers, metrics);
        var cache = new ResultCache(services, directory, workers, metrics);
        var planner = new JobPlanner(services);
        var admission = new Admission(services, directory, loader, work, planner);
        store = new JobStore(services, pins, cache);
        queue = new JobQueue(
                services, new JobQueue.Parts(pins, admission, planner, cache, dispatcher, store), workers, metrics);
        server = new JobServer(services, directory, executor, cache, workers, sweepLater);
    }

    void start() throws IOException {
        store.restore(workers);
        queue.resume();
        dispatcher.start();
        sweeper.start();
        protocol = services.host().handle(JobWire.PROTOCOL, server::handle);
    }

    /// Follows a change of the members, the settings or an optional service.
    void changed() {
        loader.runnersChanged();
        dispatcher.wake();
    }

    private Duration sweep() {
        boolean tasks = server.sweep();
        boolean files = work.sweep();
        // Other members download an image from this node while its component is loaded.
        boolean servesImages = store.all().stream().anyMatch(job -> job.isOpen() && Actions.isImage(job.body.action()));
        boolean leases = servesImages || loader.sweep();
        return tasks || files || leases ? SWEEP : ControlLoop.UNTIL_WOKEN;
    }

    String summary() {
        return "%s, %s on this node"
                .formatted(Texts.count(queue.openJobs(), "open job"), Texts.count(executor.running(), "task"));
    }

    @Override
    public String name() {
        return "jobs";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>(store.log.problems());
        Instant longAgo = services.clock().instant().minus(LONG_WAIT);
        List<JobStatus> open =
                queue.list().stream().filter(job -> job.state().isOpen()).toList();
        if (open.stream().noneMatch(job -> job.state() == JobState.RUNNING)) {
            open.reversed().stream()
                    .filter(job ->
                            job.submitted().isBefore(longAgo) && !job.reason().isEmpty())
                    .findFirst()
                    .ifPresent(job -> problems.add(new Problem(
                            "No job runs, and job %s waits. %s".formatted(Capsules.brief(job.id()), job.reason()),
                            "Share capacity with `market share`, or cancel the job.")));
        }
        return new Finding(summary(), problems);
    }

    @Override
    public void close() throws Exception {
        workers.close();
        server.close();
        protocol.close();
        dispatcher.close();
        store.close();
        sweeper.close();
        sweeper.join();
        loader.close();
        work.delete(services.workDirectory());
    }
}
