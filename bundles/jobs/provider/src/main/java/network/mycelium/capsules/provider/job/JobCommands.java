package network.mycelium.capsules.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.job.Capacity;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.ContentTrees;
import network.mycelium.capsules.provider.task.RunnerDirectory;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.resources.ResourceAmounts;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands that show and manage this node's jobs.
@Component
public final class JobCommands implements CommandGroup {
    private static final int MAX_LOG_BYTES = 1 << 20;

    private final JobNode node;
    private final JobRows rows;

    @Activate
    public JobCommands(@Reference JobComponent component) {
        this(component.node);
    }

    JobCommands(JobNode node) {
        this.node = node;
        rows = new JobRows(node.members, node.capsules);
    }

    private static CommandBuilder ofJob(String name, String summary, Access access) {
        return Command.named(name, summary)
                .argument("ID", JobRows.ID_HELP)
                .access(access)
                .example(JobRows.SOME_ID);
    }

    @Override
    public CommandList commands() {
        ValueType limit = ValueType.integer(1, 100_000).orElse(100);
        return CommandList.of(
                        "job",
                        Command.named("list", "List this node's jobs, the newest first")
                                .option("--limit N", limit, "Number of jobs")
                                .access(Access.READ_ONLY)
                                .answers("[" + JobRows.JOB_FIELDS + "]")
                                .example("--limit 10")
                                .runs(this::list),
                        ofJob("tasks", "List the tasks of a job", Access.READ_ONLY)
                                .option("--limit N", limit, "Number of tasks")
                                .answers("[" + JobRows.TASK_FIELDS + "]")
                                .runs(this::tasks),
                        ofJob("why", "Show why a job waits or failed, and which runners disagreed", Access.READ_ONLY)
                                .answers("{" + JobRows.JOB_FIELDS + ", events:texts, evidence:texts}")
                                .runs(this::why),
                        ofJob(
                                        "logs",
                                        "Print the standard output and standard error of a job or a result",
                                        Access.STANDARD)
                                .details("With --json, each stream is cut after 1 MiB.")
                                .option("--task NAME", "Print only this task, once it has ended")
                                .option("--follow|-f", "Continue until the job has ended")
                                .answers("{stdout, stderr, truncated:flag}")
                                .runs(this::logs),
                        Command.named("get", "Write the output files of a job or a result to a new directory")
                                .argument("ID", "The id of a job or a result, or its short form")
                                .argument("DIRECTORY", ValueType.PATH, "The directory to create")
                                .access(Access.STANDARD)
                                .answers("{directory, files:integer}")
                                .example(JobRows.SOME_ID + " result/")
                                .runs(this::get),
                        ofJob("cancel", "Stop a job, and release its grants and pins", Access.STANDARD)
                                .answers("{" + JobRows.JOB_FIELDS + "}")
                                .runs(this::cancel),
                        ofJob(
                                        "remove",
                                        "Remove a job that has ended, and unpin its inputs and outputs",
                                        Access.STANDARD)
                                .option("--yes", Confirmation.YES_HELP)
                                .answers("{id}")
                                .runs(this::remove),
                        Command.named("runners", "List the members that can run this node's tasks")
                                .access(Access.READ_ONLY)
                                .answers("[member, peer, cpus:number, memoryBytes:integer, available:flag, problem]")
                                .runs(_ -> runners()))
                .topic(JobRows.TOPIC);
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("ID")
                ? node.queue.list().stream()
                        .limit(100)
                        .map(job -> Capsules.brief(job.id()))
                        .toList()
                : List.of();
    }

    private Cid id(Arguments a) throws CapsuleException {
        return node.capsules.resolve(a.text("ID"));
    }

    private Shown list(Arguments a) {
        List<JobStatus> all = node.queue.list();
        List<JobStatus> shown = all.stream().limit(a.number("--limit")).toList();
        Table table = Table.of("id", "name", "state", "tasks", "submitted", "reason");
        shown.forEach(job -> table.row(
                Capsules.brief(job.id()),
                job.name(),
                job.state().text(),
                job.done() + "/" + job.tasks(),
                job.submitted(),
                job.reason()));
        return new Shown(
                JobRows.cut(table, all.size(), shown.size()),
                shown.stream().map(JobRows::row).toList());
    }

    private Shown tasks(Arguments a) throws JobException, CapsuleException {
        List<TaskStatus> all = node.queue.tasks(id(a));
        List<TaskStatus> shown = all.stream().limit(a.number("--limit")).toList();
        Table table = Table.of("task", "state", "runners", "exit", "result", "dissent", "reason");
        shown.forEach(task -> table.row(
                task.name(),
                task.cached() ? "cached" : task.state().text(),
                node.members.names(task.runners()),
                task.outcome().map(Outcome::exitCode),
                task.results().stream().findFirst().map(Capsules::brief),
                task.dissent().stream().map(Capsules::brief).toList(),
                task.reason()));
        return new Shown(
                JobRows.cut(table, all.size(), shown.size()),
                shown.stream().map(rows::row).toList());
    }

    private Shown why(Arguments a) throws JobException, CapsuleException {
        QueuedJob job = node.queue.get(id(a));
        JobStatus status = node.queue.status(job);
        List<TaskStatus> tasks = job.tasks();
        List<PeerId> busy = tasks.stream()
                .filter(task -> task.state() == JobState.RUNNING)
                .flatMap(task -> task.runners().stream())
                .toList();
        String state = switch (status.state()) {
            case WAITING -> "waits";
            case RUNNING -> "runs on " + node.members.names(busy);
            case CANCELLED -> "has ended";
            case SUCCEEDED, FAILED -> status.state().text();
        };
        List<String> events =
                job.notesAfter(0).stream().map(QueuedJob.Note::text).toList();
        List<String> evidence = rows.evidence(tasks);
        List<String> lines = new ArrayList<>();
        lines.add("Job %s %s. %s"
                .formatted(Capsules.brief(job.id()), state, status.reason())
                .strip());
        String shortage = node.queue.shortage(job);
        if (status.reason().isEmpty()
                && !shortage.isEmpty()
                && tasks.stream().anyMatch(task -> task.state() == JobState.WAITING)) {
            lines.add("Its other tasks wait. " + shortage);
        }
        lines.addAll(events);
        lines.addAll(evidence);
        rows.summary(job, tasks, "").ifPresent(lines::add);
        Map<String, Object> data = JobRows.row(status);
        data.put("events", events);
        data.put("evidence", evidence);
        return new Shown(lines.stream().map(TerminalText::line).collect(Collectors.joining("\n")), data);
    }

    /// The outcome of the result that an id names; empty if it names anything else.
    private Optional<Outcome> result(Cid id) throws CapsuleException {
        return node.store.stored(id).isPresent()
                ? Optional.empty()
                : node.capsules.fetch(id, List.of()).body(ResultBody.class).map(ResultBody::outcome);
    }

    private Shown logs(Arguments a, PrintStream out)
            throws JobException, CapsuleException, IOException, InterruptedException {
        if (a.has("--follow") && a.has("--task")) {
            throw new UsageException("--follow and --task exclude each other.");
        }
        var stdout = new Head();
        var stderr = new Head();
        JobFollower.Streams streams =
                a.has("--json") ? new JobFollower.Streams(stdout, stderr) : JobFollower.Streams.of(a, out);
        Cid id = id(a);
        Optional<Outcome> outcome = result(id);
        if (a.has("--task")) {
            outcome = Optional.of(node.queue
                    .get(id)
                    .task(a.text("--task"))
                    .outcome()
                    .orElseThrow(() -> new JobException(
                            "The job has no result of a task \"%s\". See `job tasks`.".formatted(a.text("--task")))));
        }
        if (outcome.isPresent()) {
            JobFollower.print(node.content, outcome.get(), streams, Map.of());
        } else {
            QueuedJob job = node.queue.get(id);
            if (a.has("--follow") && a.has("--json")) {
                node.queue.await(id, ChronoUnit.FOREVER.getDuration());
            }
            var follower = new JobFollower(node, job, streams, true);
            if (a.has("--follow") && job.isOpen()) {
                follower.follow();
            } else {
                follower.showOutput();
            }
        }
        return new Shown(
                "",
                Map.of(
                        "stdout",
                        stdout.text(),
                        "stderr",
                        stderr.text(),
                        "truncated",
                        stdout.truncated || stderr.truncated));
    }

    /// Keeps the start of a stream.
    private static final class Head extends OutputStream {
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        private boolean truncated;

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            int room = MAX_LOG_BYTES - kept.size();
            kept.write(bytes, offset, Math.min(length, room));
            truncated |= length > room;
        }

        String text() {
            return kept.toString(UTF_8);
        }
    }

    private Shown get(Arguments a) throws JobException, CapsuleException, IOException {
        Path target = a.file("DIRECTORY");
        requireNew(target);
        Cid id = id(a);
        Optional<Outcome> result = result(id);
        Optional<Cid> output = result.flatMap(Outcome::output);
        if (result.isEmpty()) {
            QueuedJob job = node.queue.get(id);
            if (job.isOpen() || !job.keepsContent()) {
                throw new JobException("Job %s has no output%s. See `job why`."
                        .formatted(Capsules.brief(id), job.isOpen() ? " yet" : ""));
            }
            output = job.ending().flatMap(JobEnd::output);
        }
        int files = write(node.content, output, target);
        return new Shown(inDirectory(files, target) + ".", Map.of("directory", target.toString(), "files", files));
    }

    static void requireNew(Path target) throws JobException {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new JobException(target + " exists already. Choose a new name.");
        }
        if (!Files.isDirectory(target.getParent())) {
            throw new JobException("The directory %s does not exist.".formatted(target.getParent()));
        }
    }

    /// @return the number of files
    static int write(ContentStore content, Optional<Cid> output, Path target) throws IOException {
        if (output.isEmpty()) {
            Files.createDirectory(target);
            return 0;
        }
        content.writeTo(ContentTrees.path(output.get()), target);
        try (Stream<Path> tree = Files.walk(target)) {
            return (int) tree.filter(path -> !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .count();
        }
    }

    static String inDirectory(int files, Path target) {
        return "%s in %s/".formatted(Texts.count(files, "file"), target.getFileName());
    }

    private Shown cancel(Arguments a) throws JobException, CapsuleException {
        JobStatus job = node.queue.cancel(id(a));
        String text = job.state() == JobState.CANCELLED ? "Job %s is cancelled." : "Job %s has ended already.";
        return new Shown(text.formatted(Capsules.brief(job.id())), JobRows.row(job));
    }

    private Shown remove(Arguments a, PrintStream out)
            throws JobException, CapsuleException, IOException, CommandException {
        Cid id = id(a);
        String name = TerminalText.line(node.queue.removable(id).body.name());
        Confirmation.require(
                "The inputs and outputs of %s may be lost, unless they are pinned elsewhere.".formatted(name), a, out);
        node.queue.remove(id);
        return new Shown("Removed job %s.".formatted(Capsules.brief(id)), Map.of("id", id.toString()));
    }

    private Shown runners() {
        node.directory.readOffers();
        Capacity local = node.directory.runners().local();
        Table table = Table.of("member", "capacity", "problem");
        List<Map<String, Object>> data = new ArrayList<>();
        for (RunnerDirectory.Candidate candidate : node.directory.candidates()) {
            boolean own = candidate.peer().equals(node.members.self()) && !local.equals(Capacity.NONE);
            ResourceAmounts capacity = (own ? local : candidate.shared()).amounts();
            String problem = own ? "" : candidate.problem();
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("member", node.members.name(candidate.peer()));
            row.put("peer", candidate.peer().toString());
            row.put("cpus", capacity.milliCpus() / 1000.0);
            row.put("memoryBytes", capacity.memoryBytes());
            row.put("available", problem.isEmpty());
            row.put("problem", problem);
            data.add(row);
            table.row(
                    row.get("member"),
                    "%s CPUs, %s".formatted(row.get("cpus"), Sizes.text(capacity.memoryBytes())),
                    problem);
        }
        return new Shown(table.text(), data);
    }
}
