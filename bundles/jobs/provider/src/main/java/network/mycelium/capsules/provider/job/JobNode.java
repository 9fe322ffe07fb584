package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.JobSettings;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.capsules.provider.task.RunnerDirectory;
import network.mycelium.capsules.provider.task.RunnerLoader;
import network.mycelium.capsules.provider.task.TaskExecutor;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.capsules.provider.task.WorkDirectory;
import network.mycelium.capsules.provider.task.Workers;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Director;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.Host;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.Resources;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.trust.Trust;

/// The jobs of one node: its queue, and its side of other members' jobs.
final class JobNode implements AutoCloseable, HealthCheck {
    private static final Duration SWEEP = Duration.ofSeconds(5);
    private static final Duration LONG_WAIT = Duration.ofMinutes(10);

    final JobMembers members;
    final Capsules capsules;
    final ContentStore content;
    final InstantSource clock;
    final Changing current;
    final JobPlanner planner;
    final Metrics metrics = new Metrics();
    final ContentPins pins;
    final RunnerDirectory directory;
    final JobStore store;
    final JobQueue queue;

    private final Host host;
    private final Path workDirectory;
    private final Workers workers = new Workers();
    private final ControlLoop sweeper = ControlLoop.adaptive("job-sweep", SWEEP, this::sweep);
    private final WorkDirectory work;
    private final RunnerLoader loader;
    final TaskExecutor executor;
    private final Dispatcher dispatcher;
    private final JobServer server;
    private AutoCloseable protocol = () -> {};

    /// The settings, and the services that come and go.
    interface Changing {
        JobSettings settings();

        /// The highest ranking first.
        List<JobRunner> runners();

        Optional<Market> market();

        Optional<Presence> presence();

        Optional<Director> director();

        Optional<Trust> trust();

        Optional<ContentCopies> copies();

        Optional<ContentSharing> sharing();
    }

    /// @param workDirectory for inputs and outputs of running tasks; emptied at each start
    JobNode(
            Host host,
            NetworkIdentity identity,
            Capsules capsules,
            Lineage lineage,
            ContentStore content,
            Stores stores,
            Resources resources,
            Grants grants,
            ComponentManager components,
            Path workDirectory,
            InstantSource clock,
            Changing current)
            throws IOException {
        this.host = host;
        this.capsules = capsules;
        this.content = content;
        this.workDirectory = workDirectory;
        this.clock = clock;
        this.current = current;
        members = new JobMembers(host.id(), identity);
        Runnable sweepLater = () -> sweeper.wakeAfter(SWEEP);
        pins = new ContentPins(content);
        directory = new RunnerDirectory(
                members,
                resources,
                clock,
                current::settings,
                current::market,
                current::presence,
                current::director,
                current::trust);
        work = new WorkDirectory(workDirectory, content, clock);
        loader = new RunnerLoader(components, clock, current::runners, sweepLater);
        executor = new TaskExecutor(members, capsules, content, grants, current::market, pins, work, loader, metrics);
        var remote = new RemoteExecution.Starter(
                host, members, capsules, content, clock, current::presence, current::sharing);
        dispatcher = new Dispatcher(
                members,
                content,
                resources,
                clock,
                current::market,
                current::trust,
                directory,
                executor,
                remote,
                workers,
                metrics);
        var cache = new ResultCache(host, members, capsules, lineage, content, directory, workers, metrics);
        planner = new JobPlanner(members, content, clock, current::copies);
        var admission = new Admission(members, content, current::market, directory, loader, work, planner);
        store = new JobStore(capsules, stores, clock, current::settings, pins, cache);
        queue = new JobQueue(
                members,
                capsules,
                clock,
                new JobQueue.Parts(pins, admission, planner, cache, dispatcher, store),
                workers,
                metrics);
        server = new JobServer(
                members,
                capsules,
                clock,
                current::settings,
                current::presence,
                current::sharing,
                directory,
                executor,
                cache,
                workers,
                sweepLater);
    }

    void start() throws IOException {
        store.restore(workers);
        queue.resume();
        dispatcher.start();
        sweeper.start();
        protocol = host.handle(JobWire.PROTOCOL, server::handle);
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
        Instant longAgo = clock.instant().minus(LONG_WAIT);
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
        work.delete(workDirectory);
    }
}
