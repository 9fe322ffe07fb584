package network.mycelium.capsules.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.ContentTrees;
import network.mycelium.capsules.provider.task.OutputSink;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.login.CallerStreams;

/// Shows a job to one caller: the program's output on its own streams, and notes on standard error. Not thread-safe.
final class JobFollower {
    private static final Duration QUIET = Duration.ofSeconds(1);

    private final JobNode node;
    private final QueuedJob job;
    private final Streams streams;
    private final boolean showsOutput;

    /// The bytes of the current task that were printed, by channel.
    private final Map<OutputSink.Channel, Long> printed = new HashMap<>();

    private long liveAttempt = -1;
    private long seen;
    private int tasksShown;
    private boolean announced;
    private String progress = "";
    private long progressAt = System.nanoTime();

    /// The caller's streams, which pass all bytes unchanged.
    record Streams(OutputStream out, OutputStream error) {
        static final Streams NONE = new Streams(OutputStream.nullOutputStream(), OutputStream.nullOutputStream());

        static Streams of(Arguments arguments, PrintStream out) {
            return arguments.input() instanceof CallerStreams caller
                    ? new Streams(caller.out(), caller.error())
                    : new Streams(out, out);
        }

        OutputStream of(OutputSink.Channel channel) {
            return channel == OutputSink.Channel.STDOUT ? out : error;
        }

        void note(String text) throws IOException {
            error.write((TerminalText.line(text) + "\n").getBytes(UTF_8));
            error.flush();
        }
    }

    JobFollower(JobNode node, QueuedJob job, Streams streams, boolean showsOutput) {
        this.node = node;
        this.job = job;
        this.streams = streams;
        this.showsOutput = showsOutput;
    }

    /// Returns when the job has ended.
    JobStatus follow() throws JobException, IOException, InterruptedException {
        while (true) {
            boolean open = job.isOpen();
            long version = job.version();
            announce();
            for (QueuedJob.Note note : job.notesAfter(seen)) {
                if (note.version() <= version) {
                    streams.note(note.text());
                }
            }
            showOutput();
            seen = version;
            if (!open) {
                return node.queue.status(job);
            }
            showProgress();
            // A job with many tasks changes too often to wake its follower each time.
            job.await(
                    () -> job.body.each().isPresent() ? !job.isOpen() : job.version() != version,
                    job.body.each().isPresent() ? QUIET.dividedBy(10) : QUIET);
        }
    }

    private void announce() throws IOException {
        List<String> names = job.taskNames();
        if (announced || names.isEmpty()) {
            return;
        }
        String id = Capsules.brief(job.id());
        if (job.body.each().isPresent()) {
            announced = true;
            streams.note("Job %s: %s."
                    .formatted(id, Texts.count(node.queue.status(job).tasks(), "task")));
            return;
        }
        TaskStatus task = job.task("");
        List<PeerId> runners = new ArrayList<>(task.runners());
        runners.addAll(JobRows.signers(node.capsules, task.dissent()));
        announced = !task.state().isOpen() || runners.size() >= job.body.verify();
        if (announced && !task.cached() && !runners.isEmpty()) {
            streams.note("Job %s runs on %s.".formatted(id, node.members.names(runners)));
        }
    }

    private void showProgress() throws IOException {
        if (System.nanoTime() - progressAt < QUIET.toNanos()) {
            return;
        }
        progressAt = System.nanoTime();
        JobStatus status = node.queue.status(job);
        String text = "";
        if (status.state().isOpen() && !status.reason().isEmpty()) {
            text = "Job %s waits. %s".formatted(Capsules.brief(job.id()), status.reason());
        } else if (status.done() > 0 && status.done() < status.tasks()) {
            text = "%d of %d tasks done.".formatted(status.done(), status.tasks());
        }
        if (!text.isEmpty() && !text.equals(progress)) {
            progress = text;
            streams.note(text);
        }
    }

    /// Prints what has appeared since the last call. The tasks' outputs follow each other in the order of their names.
    void showOutput() throws IOException {
        if (!showsOutput) {
            return;
        }
        for (QueuedJob.Chunk chunk : job.chunksAfter(seen)) {
            showLive(chunk);
        }
        List<String> names = job.taskNames();
        for (; tasksShown < names.size(); tasksShown++) {
            Optional<EndedTask> task = job.endedTask(names.get(tasksShown));
            if (task.isEmpty()) {
                return;
            }
            if (task.get().status().outcome().isPresent() && job.keepsContent()) {
                print(node.content, task.get().status().outcome().get(), streams, printed);
            }
            printed.clear();
        }
    }

    /// A module that runs again repeats its output exactly, so only the rest is printed. A container starts over.
    private void showLive(QueuedJob.Chunk chunk) throws IOException {
        if (chunk.attempt() < liveAttempt || tasksShown > 0) {
            return;
        }
        if (chunk.attempt() > liveAttempt && Actions.isImage(job.body.action())) {
            printed.clear();
        }
        liveAttempt = chunk.attempt();
        long skip = printed.getOrDefault(chunk.channel(), 0L) - chunk.offset();
        if (skip >= 0 && skip < chunk.bytes().size()) {
            OutputStream out = streams.of(chunk.channel());
            out.write(chunk.bytes().substring((int) skip).toByteArray());
            out.flush();
            printed.put(chunk.channel(), chunk.offset() + chunk.bytes().size());
        }
    }

    /// Prints the standard output and standard error of an outcome.
    ///
    /// @param skip how many bytes of each were printed before
    static void print(ContentStore content, Outcome outcome, Streams streams, Map<OutputSink.Channel, Long> skip)
            throws IOException {
        for (OutputSink.Channel channel : OutputSink.Channel.values()) {
            Optional<String> path = channel.of(outcome).map(ContentTrees::path);
            long from = skip.getOrDefault(channel, 0L);
            if (path.isPresent()
                    && (from == 0 || from < content.stat(path.get()).bytes())) {
                try (InputStream in = content.open(path.get())) {
                    in.skipNBytes(from);
                    in.transferTo(streams.of(channel));
                    streams.of(channel).flush();
                }
            }
        }
    }
}
