package network.mycelium.containers.provider.job;

import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.duration;
import static network.mycelium.node.command.ValueType.integer;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Job;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.namespace.NamespaceScope;
import network.mycelium.containers.provider.remote.ContainerRequest;
import network.mycelium.containers.provider.remote.Reach;
import network.mycelium.containers.provider.remote.Streams;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.spores.CoordinationException;
import network.mycelium.support.json.Fields;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `container jobs` and `container job`.
@Component(service = CommandGroup.class)
public final class JobCommands implements CommandGroup {
    private final Director director;
    private final JobStore store;
    private final JobRuns runs;
    private final Reach reach;

    @Activate
    public JobCommands(
            @Reference Director director, @Reference JobStore store, @Reference JobRuns runs, @Reference Reach reach) {
        this.director = director;
        this.store = store;
        this.runs = runs;
        this.reach = reach;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "container",
                        NamespaceScope.declare(Command.named("jobs", "List jobs with their schedules and last results"))
                                .argument("[JOB]", "List the last ten runs of this job instead")
                                .access(Access.READ_ONLY)
                                .answers(
                                        "[job, schedule, status, completions, last run:text?, next run:text?, problem] | "
                                                + "[run:integer, trigger, status, completions:integer, failures:integer, "
                                                + "exit code:integer?, started, seconds:integer?, nodes:texts, reason]")
                                .example("backup")
                                .runs(a -> a.has("JOB") ? history(job(a)) : list(NamespaceScope.of(a))),
                        NamespaceScope.declare(Command.named("job", "Run a job now, or show its logs"))
                                .subcommand(Command.named("run", "Start a run of a job, and return its exit code")
                                        .argument("JOB", "The job to run")
                                        .option(
                                                "--wait DURATION",
                                                duration(SECONDS).orElse("5m"),
                                                "How long to wait for the result; 0 does not wait")
                                        .example("backup")
                                        .runs(this::start))
                                .subcommand(Command.named("logs", "Show the output of a run")
                                        .argument("JOB", "The job whose output to show")
                                        .argument("[RUN]", integer(1), "The number of the run. Default: the last")
                                        .example("backup 3")
                                        .runs(this::logs))
                                .usesKey()
                                .build())
                .topic("Jobs");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("JOB") ? jobs().stream().map(Deployment::instance).toList() : List.of();
    }

    /// In the order of their names.
    private List<Deployment> jobs() {
        return new Directed()
                .all(director.directives()).values().stream()
                        .filter(each -> each.job().isPresent())
                        .sorted(Comparator.comparing(Deployment::instance))
                        .toList();
    }

    private Deployment job(Arguments a) {
        String name = a.text("JOB");
        NamespaceScope.of(a).require(name);
        return jobs().stream()
                .filter(each -> each.instance().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("There is no job %s. See `container jobs`.".formatted(name)));
    }

    private Table list(NamespaceScope scope) {
        Table table = Table.of("job", "schedule", "status", "completions", "last run", "next run", "problem");
        List<NodeReport> nodes = director.nodes();
        List<Deployment> jobs =
                jobs().stream().filter(each -> scope.includes(each.namespace())).toList();
        Map<String, JobRecord> records = Map.of();
        String outage = "";
        try {
            records = jobs.isEmpty() ? Map.of() : store.readAll();
        } catch (CoordinationException e) {
            outage = JobStore.problem(e);
        }
        for (Deployment each : jobs) {
            Job job = each.job().orElseThrow();
            JobRecord stored = records.getOrDefault(JobStore.key(each), JobRecord.EMPTY);
            Optional<JobRun> last = stored.last().filter(run -> run.revision() == each.revision());
            table.row(
                    each.instance(),
                    job.isScheduled() ? job.schedule() + " " + job.timeZone() : "",
                    outage.isEmpty() ? status(each, stored, last) : "unknown",
                    last.map(run -> run.done().size()).orElse(0) + "/" + job.completions(),
                    stored.last().map(run -> run.started().truncatedTo(SECONDS)),
                    next(each),
                    outage.isEmpty() ? runs.problems(each, nodes) : outage);
        }
        return table;
    }

    private static String status(Deployment job, JobRecord stored, Optional<JobRun> last) {
        if (job.replicas() == 0) {
            return "suspended";
        }
        boolean isScheduled = job.job().orElseThrow().isScheduled();
        return stored.requested()
                ? "waiting"
                : last.map(run -> Fields.word(run.status())).orElse(isScheduled ? "scheduled" : "waiting");
    }

    private static Optional<Instant> next(Deployment deployment) {
        return deployment
                .job()
                .filter(job -> job.isScheduled() && deployment.replicas() > 0)
                .map(job -> new CronSchedule(job.schedule(), job.timeZone()).next(Instant.now()));
    }

    private Table history(Deployment job) throws CoordinationException {
        Map<String, String> names = nodeNames();
        Table table = Table.of(
                "run",
                "trigger",
                "status",
                "completions",
                "failures",
                "exit code",
                "started",
                "seconds",
                "nodes",
                "reason");
        for (JobRun run : store.read(job).job().runs()) {
            Optional<JobRun> ended = Optional.of(run).filter(each -> !each.isRunning());
            table.row(
                    run.number(),
                    run.trigger(),
                    Fields.word(run.status()),
                    run.done().size(),
                    run.failures(),
                    ended.map(JobRun::exit),
                    run.started().truncatedTo(SECONDS),
                    ended.map(each -> Math.max(
                            0, Duration.between(each.started(), each.ended()).toSeconds())),
                    run.attempts().stream()
                            .map(each -> names.getOrDefault(each.node(), each.node()))
                            .distinct()
                            .toList(),
                    run.reason());
        }
        return table;
    }

    private Map<String, String> nodeNames() {
        return director.nodes().stream().collect(Collectors.toMap(NodeReport::peer, NodeReport::name));
    }

    private Shown start(Arguments a, PrintStream out)
            throws CoordinationException, CommandException, InterruptedException {
        Deployment job = job(a);
        long number = runs.request(job);
        boolean waits = !a.duration("--wait").isZero();
        try {
            if (waits) {
                runs.awaitRun(job, a.duration("--wait"), line -> show(a, out, line), stored -> find(stored, number));
            }
        } catch (JobFailedException e) {
            throw e.asCommandFailure();
        }
        return new Shown(
                "Run %d of %s %s.".formatted(number, job.instance(), waits ? "has completed" : "is requested"),
                Map.of("job", job.instance(), "run", number, "completed", waits));
    }

    private static void show(Arguments a, PrintStream out, String progress) {
        if (!a.has("--json")) {
            out.println("  " + progress);
            out.flush();
        }
    }

    private static Optional<JobRun> find(JobRecord stored, long number) {
        return stored.runs().stream().filter(run -> run.number() == number).findFirst();
    }

    private Object logs(Arguments a, PrintStream out) throws CoordinationException, InterruptedException {
        Deployment job = job(a);
        JobRecord stored = store.read(job).job();
        JobRun run = (a.has("RUN") ? find(stored, a.longNumber("RUN")) : stored.last())
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s has no such run. See `container jobs %s`.".formatted(job.instance(), job.instance())));
        Map<String, String> names = nodeNames();
        if (run.done().size() + run.failures() > JobRun.ENDED_ATTEMPTS) {
            out.printf("(only the last %d containers that ended are shown)%n", JobRun.ENDED_ATTEMPTS);
        }
        for (Attempt attempt : run.attempts()) {
            if (run.attempts().size() > 1) {
                out.printf(
                        "--- index %d on %s: %s%s%n",
                        attempt.index(),
                        names.getOrDefault(attempt.node(), attempt.node()),
                        Fields.word(attempt.status()),
                        attempt.reason().isEmpty() ? "" : ", " + attempt.reason());
            }
            try {
                reach.run(
                        attempt.node(),
                        ContainerRequest.logs(JobLogs.name(job, attempt.id()), -1, Optional.empty(), false),
                        Streams.to(out));
            } catch (RuntimeFault | IOException e) {
                out.printf("(no log: %s)%n", e.getMessage());
            }
        }
        return null;
    }
}
