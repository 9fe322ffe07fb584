package network.mycelium.containers.provider.job;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.containers.JobRunStatus;
import network.mycelium.containers.JobRunStatus.State;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Job;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.deploy.ReportedProblems;
import network.mycelium.node.command.Shown;
import network.mycelium.spores.CoordinationException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Requests runs of jobs, and waits for them. Thread-safe.
@Component(service = JobRuns.class)
public final class JobRuns {
    private static final String STORE = "spores";
    private static final Duration FOREVER = Duration.ofDays(100 * 365);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration QUIET = Duration.ofSeconds(2);

    private final Director director;
    private final JobStore store;

    @Activate
    public JobRuns(@Reference Director director, @Reference JobStore store) {
        this.director = director;
        this.store = store;
    }

    /// Directs the Raft store to all nodes for a job or a replicated volume, if nobody has directed it. Otherwise its
    /// members would
    /// come and go with the placement of containers.
    ///
    /// @return a note for the operator, if it did
    public Optional<String> provideStore(Deployment deployment) throws RefusedException {
        if ((deployment.job().isEmpty() && !deployment.hasReplicatedVolume())
                || director.directives().stream().anyMatch(each -> each.key().equals(STORE))) {
            return Optional.empty();
        }
        director.direct(Directive.builder(STORE, Instant.now().plus(FOREVER)).build(), true);
        return Optional.of("Directing spores to all nodes, because its Raft store records %s."
                .formatted(deployment.job().isPresent() ? "the runs of jobs" : "which copies of a volume are in sync"));
    }

    /// Waits for the last run of a job's revision, or until a node has taken over its schedule.
    ///
    /// @throws JobFailedException if the run fails
    /// @throws IllegalStateException after the timeout
    public void awaitDeployed(Deployment job, Duration timeout, Consumer<String> progress) throws InterruptedException {
        if (job.job().orElseThrow().isScheduled()) {
            await(job, timeout, progress, stored -> stored.revision() >= job.revision());
        } else {
            awaitRun(job, timeout, progress, stored -> stored.last().filter(run -> run.revision() >= job.revision()));
        }
    }

    /// @return the number of the run
    /// @throws IllegalStateException if the job is running or suspended
    long request(Deployment job) throws CoordinationException {
        if (job.replicas() == 0) {
            throw new IllegalStateException("%s is suspended. Resume it with `container scale %s 1`."
                    .formatted(job.instance(), job.instance()));
        }
        while (true) {
            JobStore.Stored stored = store.read(job);
            if (stored.job().active().isPresent()) {
                throw new IllegalStateException(
                        "%s is already running. See `container jobs %s`.".formatted(job.instance(), job.instance()));
            }
            if (store.replace(job, stored, stored.job().request())) {
                return stored.job().nextNumber();
            }
        }
    }

    void awaitRun(
            Deployment job, Duration timeout, Consumer<String> progress, Function<JobRecord, Optional<JobRun>> which)
            throws InterruptedException {
        JobRecord last = await(
                job,
                timeout,
                progress,
                stored -> which.apply(stored).filter(run -> !run.isRunning()).isPresent());
        JobRun run = which.apply(last).orElseThrow();
        if (run.status() != JobRun.Status.SUCCEEDED) {
            throw new JobFailedException(
                    run.exit(),
                    "Run %d of %s failed: %s.%nSee `container job logs %s`. `container job run %s` runs it again."
                            .formatted(run.number(), job.instance(), run.reason(), job.instance(), job.instance()));
        }
    }

    private JobRecord await(Deployment job, Duration timeout, Consumer<String> progress, Predicate<JobRecord> isDone)
            throws InterruptedException {
        long begun = System.nanoTime();
        String shown = "";
        while (true) {
            String state;
            try {
                JobRecord stored = store.read(job).job();
                if (isDone.test(stored)) {
                    return stored;
                }
                state = describe(job, stored);
            } catch (CoordinationException e) {
                state = "Waiting, because " + JobStore.problem(e);
            }
            Duration waited = Duration.ofNanos(System.nanoTime() - begun);
            if (waited.compareTo(timeout) > 0) {
                throw new IllegalStateException("Timed out after %d s. %s%nThe job continues. See `container jobs %s`."
                        .formatted(timeout.toSeconds(), state, job.instance()));
            }
            if (waited.compareTo(QUIET) > 0 && !state.equals(shown)) {
                shown = state;
                progress.accept(state);
            }
            Thread.sleep(POLL);
        }
    }

    private String describe(Deployment job, JobRecord stored) {
        String state = stored.active()
                .map(run -> "%d of %d completed, %d running, %d failed."
                        .formatted(
                                run.done().size(),
                                job.job().orElseThrow().completions(),
                                run.running().size(),
                                run.failures()))
                .orElse("The run has not started.");
        return (state + " " + problems(job, director.nodes())).strip();
    }

    /// The last runs of a job, oldest first.
    ///
    /// @throws IOException if the Raft store is unavailable
    public List<JobRunStatus> runs(Deployment job) throws IOException {
        try {
            return store.read(job).job().runs().stream().map(JobRuns::status).toList();
        } catch (CoordinationException e) {
            throw new IOException(JobStore.problem(e), e);
        }
    }

    private static JobRunStatus status(JobRun run) {
        return new JobRunStatus(
                run.number(),
                run.revision(),
                run.status() == JobRun.Status.REPLACED
                        ? State.ABORTED
                        : State.valueOf(run.status().name()),
                run.started(),
                run.isRunning() ? Optional.empty() : Optional.of(run.ended()),
                run.done().size(),
                run.failures(),
                run.reason(),
                run.attempts().stream()
                        .map(each -> new JobRunStatus.Attempt(
                                each.id(),
                                each.node(),
                                each.status() == Attempt.Status.LOST
                                        ? State.ABORTED
                                        : State.valueOf(each.status().name()),
                                each.exit(),
                                each.reason()))
                        .toList());
    }

    /// The name by which an attempt's node finds its container or its log.
    public static String containerName(Deployment job, long attempt) {
        return JobLogs.name(job, attempt);
    }

    /// What the nodes report.
    String problems(Deployment job, List<Director.NodeReport> nodes) {
        return director.directives().stream()
                .filter(each -> each.key().equals(DeploymentDirectives.key(job.instance())))
                .flatMap(each -> ReportedProblems.of(director, each, nodes).stream())
                .collect(Collectors.joining("; "));
    }

    /// The result of `deploy` for a job.
    ///
    /// @param waited whether [#awaitDeployed] has returned
    public static Shown deployed(Deployment deployment, boolean waited) {
        Job job = deployment.job().orElseThrow();
        Map<String, Object> data = new TreeMap<>(Map.of(
                "deployment", deployment.instance(), "revision", deployment.revision(), "image", deployment.image()));
        String text;
        if (deployment.replicas() == 0) {
            text = "%s is suspended.";
        } else if (job.isScheduled()) {
            Instant next = new CronSchedule(job.schedule(), job.timeZone()).next(Instant.now());
            data.put("next", next);
            text = "%s is scheduled. Its next run is at "
                    + next.atZone(job.timeZone()).toOffsetDateTime() + ".";
        } else {
            data.put("completed", waited);
            text = waited ? "%s has completed." : "%s is deployed. See `container jobs`.";
        }
        return new Shown(text.formatted(deployment.instance()), data);
    }
}
