package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands that submit a job or follow one to its end.
@Component
public final class RunCommands implements CommandGroup {
    private final JobNode node;
    private final JobRows rows;

    @Activate
    public RunCommands(@Reference JobComponent component) {
        this(component.node);
    }

    RunCommands(JobNode node) {
        this.node = node;
        rows = new JobRows(node.members, node.capsules);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "job",
                        RunOptions.declare(
                                        Command.named("run", "Run a Wasm module or an image as a job"),
                                        "a path or a CID")
                                .details("The command prints the program's output and returns its exit code, or 125 if"
                                        + " the job could not run. Ctrl-C cancels the job."
                                        + " Every member with standard access can read the inputs and outputs.")
                                .option(
                                        "--output DIRECTORY",
                                        ValueType.PATH,
                                        "Write the files of /out to this new directory")
                                .option("--detach", "Return once the job is queued")
                                .localOnly()
                                .answers(JobRows.RESULT)
                                .example("count.wasm --input books/ --verify 3 --output result/ -- /in/books")
                                .example("--image ffmpeg --each clips/ --detach -- ffmpeg -i /in/item /out/small.mp4")
                                .runs(this::run),
                        RunOptions.declare(
                                        Command.named("submit", "Submit a job whose program and inputs are CIDs"),
                                        "a CID")
                                .details("The command reads no files, so HTTP clients can use it."
                                        + " It returns once the job is queued.")
                                .answers(JobRows.RESULT)
                                .example("--image alpine --env LANG=C -- uname -a")
                                .runs(this::submit),
                        Command.named("wait", "Block until a job has ended, and return its exit code")
                                .details("Ctrl-C does not cancel the job.")
                                .argument("ID", JobRows.ID_HELP)
                                .access(Access.READ_ONLY)
                                .answers(JobRows.RESULT)
                                .example(JobRows.SOME_ID)
                                .runs(this::await),
                        Command.named("replay", "Run a job or a result again, and compare the outcomes")
                                .details("The command ignores the cache. It returns 1 if an outcome differs.")
                                .argument("ID", "A job of this node, or any result")
                                .option(
                                        "--verify N",
                                        ValueType.integer(1, 255).orElse(1),
                                        "Number of members that run each task")
                                .access(Access.STANDARD)
                                .usesKey()
                                .answers(JobRows.RESULT)
                                .example(JobRows.SOME_ID + " --verify 3")
                                .runs(this::replay))
                .topic(JobRows.TOPIC);
    }

    private static JobFollower.Streams streams(Arguments a, PrintStream out) {
        return a.has("--json") ? JobFollower.Streams.NONE : JobFollower.Streams.of(a, out);
    }

    private static CommandException notRun(Exception e) {
        var failure = new CommandException(JobStatus.NOT_RUN, Texts.sentence(e));
        failure.initCause(e);
        return failure;
    }

    private QueuedJob queue(Arguments a, boolean readsFiles) throws JobException, InterruptedException {
        try (ContentPins.Holding holding = node.pins.holding()) {
            return node.queue.get(node.queue
                    .submit(new RunOptions(node, a, holding, readsFiles).read())
                    .id());
        }
    }

    private Shown submit(Arguments a) throws CommandException, InterruptedException {
        try {
            return queued(queue(a, false));
        } catch (JobException e) {
            throw notRun(e);
        }
    }

    private Shown queued(QueuedJob job) throws JobException {
        int tasks = job.body.each().isPresent()
                ? node.planner.items(job.body.each().get()).size()
                : 1;
        Map<String, Object> data = rows.result(node.queue.status(job), List.of());
        data.put("tasks", tasks);
        return new Shown("Job %s: %s.".formatted(Capsules.brief(job.id()), Texts.count(tasks, "task")), data);
    }

    private Shown run(Arguments a, PrintStream out) throws CommandException, InterruptedException {
        if (a.has("--detach") && a.has("--output")) {
            throw new UsageException("--output requires the job's end. Omit --detach, or use `job get` later.");
        }
        Optional<Path> target = a.has("--output") ? Optional.of(a.file("--output")) : Optional.empty();
        try {
            if (target.isPresent()) {
                JobCommands.requireNew(target.get());
            }
            QueuedJob job = queue(a, true);
            if (a.has("--detach")) {
                return queued(job);
            }
            JobStatus status = followOrCancel(job, streams(a, out), true);
            String files = "";
            if (target.isPresent() && job.keepsContent()) {
                files = JobCommands.inDirectory(
                        JobCommands.write(node.content, status.output(), target.get()), target.get());
            }
            return conclude(a, out, job, files);
        } catch (JobException | IOException e) {
            throw notRun(e);
        }
    }

    /// The job ends with its caller, as a local process would.
    private JobStatus followOrCancel(QueuedJob job, JobFollower.Streams streams, boolean showsOutput)
            throws JobException, IOException, InterruptedException {
        try {
            return new JobFollower(node, job, streams, showsOutput).follow();
        } catch (IOException | InterruptedException e) {
            node.queue.cancel(job.id());
            throw e;
        }
    }

    private Shown await(Arguments a, PrintStream out) throws CommandException, InterruptedException {
        try {
            QueuedJob job = node.queue.get(node.capsules.resolve(a.text("ID")));
            new JobFollower(node, job, job.isOpen() ? streams(a, out) : JobFollower.Streams.NONE, false).follow();
            return conclude(a, out, job, "");
        } catch (JobException | CapsuleException | IOException e) {
            throw notRun(e);
        }
    }

    /// Reports the end of a job, and passes on its exit code.
    private Shown conclude(Arguments a, PrintStream out, QueuedJob job, String files)
            throws CommandException, IOException {
        JobStatus status = node.queue.status(job);
        List<TaskStatus> tasks = job.tasks();
        JobFollower.Streams streams = streams(a, out);
        for (String line : Stream.concat(rows.evidence(tasks).stream(), rows.summary(job, tasks, files).stream())
                .toList()) {
            streams.note(line);
        }
        var result = new Shown("", a.has("--json") ? rows.result(status, tasks) : Map.of());
        int code = status.exitCode().orElseThrow();
        if (code == 0) {
            return result;
        }
        if (a.has("--json")) {
            out.println(Json.write(result));
        }
        throw new CommandException(code, TerminalText.line(status.reason()));
    }

    private Shown replay(Arguments a, PrintStream out) throws CommandException, InterruptedException {
        try {
            Capsule original = node.capsules.fetch(node.capsules.resolve(a.text("ID")), List.of());
            Map<String, Outcome> expected = new TreeMap<>();
            JobBody body = again(original, a.number("--verify"), expected);
            if (Actions.isImage(body.action())) {
                RunOptions.requireImageAccess(node, a);
            }
            QueuedJob job = node.queue.get(node.queue
                    .submit(new JobRequest(body, false, Optional.empty()))
                    .id());
            JobStatus status = followOrCancel(job, streams(a, out), false);
            List<TaskStatus> tasks = job.tasks();
            for (String line : rows.evidence(tasks)) {
                streams(a, out).note(line);
            }
            if (tasks.size() < status.tasks()
                    || tasks.isEmpty()
                    || tasks.stream().anyMatch(task -> task.outcome().isEmpty())) {
                throw new JobException(status.reason());
            }
            compare(expected, tasks);
            List<PeerId> runners =
                    tasks.stream().flatMap(task -> task.runners().stream()).toList();
            return new Shown(
                    "The replay on %s gave the same outcome.".formatted(node.members.names(runners)),
                    rows.result(status, tasks));
        } catch (JobException | CapsuleException | IOException e) {
            throw notRun(e);
        }
    }

    /// @param expected receives the original outcomes, by task
    private JobBody again(Capsule original, int verify, Map<String, Outcome> expected) throws JobException {
        if (original.body() instanceof ResultBody result) {
            expected.put("", result.outcome());
            JobBody job = node.capsules
                    .find(result.job())
                    .flatMap(one -> one.body(JobBody.class))
                    .orElseThrow();
            return JobBody.builder(result.action())
                    .verify(verify)
                    .nonce(RunOptions.nonce())
                    .name(job.name())
                    .inputNames(job.inputNames())
                    .build();
        }
        QueuedJob job = node.queue.get(original.id());
        job.tasks().forEach(task -> task.outcome().ifPresent(outcome -> expected.put(task.name(), outcome)));
        if (job.isOpen() || expected.isEmpty()) {
            throw new JobException("Job %s has no result to compare with.".formatted(Capsules.brief(job.id())));
        }
        JobBody body = job.body;
        return body.toBuilder()
                .verify(verify)
                .deadline(Optional.empty())
                .nonce(RunOptions.nonce())
                .build();
    }

    private static void compare(Map<String, Outcome> expected, List<TaskStatus> tasks) throws CommandException {
        for (TaskStatus task : tasks) {
            Outcome outcome = task.outcome().orElseThrow();
            String parts = JobRows.differences(expected.getOrDefault(task.name(), outcome), outcome);
            if (!parts.isEmpty()) {
                throw new CommandException(
                        1,
                        TerminalText.line("The replay%s has different %s. Its result is %s."
                                .formatted(
                                        task.name().isEmpty() ? "" : " of task " + task.name(),
                                        parts,
                                        Capsules.brief(task.results().getFirst()))));
            }
        }
    }
}
