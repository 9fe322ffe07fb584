package network.mycelium.telemetry.models;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.JobStatus;
import network.mycelium.capsules.job.Jobs;
import network.mycelium.ipfs.ContentHolder;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Histogram;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.text.TextFile;
import network.mycelium.telemetry.models.registry.ModelVersion;
import network.mycelium.telemetry.models.runner.OnnxRunner;

/// Runs a version of a model as a job, and waits for its output. Thread-safe.
final class Inference {
    /// The limit of an input and of an output. Both pass through the node's heap.
    static final int MAX_BYTES = 4 << 20;

    /// Beyond its time limit, a job may take this long to get capacity, its files and a worker.
    private static final Duration QUEUE_TIMEOUT = Duration.ofMinutes(5);

    private static final String HOLDERS = "models/input-";
    private static final String INPUT = "input";

    private final Jobs jobs;
    private final ContentStore content;
    private final Labelled<Counter> inferences;
    private final Labelled<Histogram> seconds;
    private final ReentrantLock recovering = new ReentrantLock();
    private boolean recovered;

    /// @param inputName for `lineage why`
    record Request(
            String model, ModelVersion version, byte[] input, String inputName, long memoryBytes, Duration timeout) {}

    record Result(Cid job, String json) {}

    Inference(Jobs jobs, ContentStore content, Metrics metrics) {
        this.jobs = jobs;
        this.content = content;
        inferences = metrics.counter(
                "mycelium_models_inferences_total",
                "Inferences that this node submitted.",
                "model",
                "version",
                "outcome");
        seconds = metrics.histogram(
                "mycelium_models_inference_seconds",
                "Time from the submission of a successful inference to its output.",
                new double[] {0.01, 0.03, 0.1, 0.3, 1, 3, 10, 60},
                "model",
                "version");
    }

    /// The job is cancelled if the thread is interrupted.
    ///
    /// @throws CommandException with the job's exit code, if it gave no output
    Result run(Request request) throws CommandException, InterruptedException {
        String version = Integer.toString(request.version().number());
        long start = System.nanoTime();
        String outcome = "failed";
        try {
            Cid job = submit(request);
            var result = new Result(job, output(await(job, request.timeout().plus(QUEUE_TIMEOUT))));
            seconds.with(request.model(), version).record(Duration.ofNanos(System.nanoTime() - start));
            outcome = "succeeded";
            return result;
        } catch (JobException | IOException e) {
            var failure = new CommandException(JobStatus.NOT_RUN, TerminalText.line(String.valueOf(e.getMessage())));
            failure.initCause(e);
            throw failure;
        } finally {
            inferences.with(request.model(), version, outcome).add();
        }
    }

    private Cid submit(Request request) throws IOException, JobException, InterruptedException {
        recover();
        long nonce = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        ContentHolder holder = content.holder(HOLDERS + nonce);
        Cid input = holder.add(new ByteArrayInputStream(request.input()));
        try {
            var action = new Action(
                    OnnxRunner.ONNX,
                    OnnxRunner.PROFILE,
                    new Action.Executable(request.version().content()),
                    List.of(),
                    Map.of(),
                    Map.of(INPUT, input),
                    new Action.Limits(
                            request.memoryBytes(),
                            0,
                            MAX_BYTES,
                            request.timeout().toMillis(),
                            0),
                    "");
            String name = request.model() + " v" + request.version().number();
            var body = JobBody.builder(action)
                    .nonce(nonce)
                    .name(name)
                    .inputNames(Map.of(INPUT, request.inputName()))
                    .build();
            return jobs.submit(new JobRequest(body, false, Optional.empty())).id();
        } finally {
            // The job has its own pin.
            holder.unpin(input);
        }
    }

    /// Releases the inputs that a crash left pinned.
    private void recover() throws IOException, InterruptedException {
        recovering.lockInterruptibly();
        try {
            if (!recovered) {
                for (String holder : content.holders(HOLDERS)) {
                    content.holder(holder).release();
                }
                recovered = true;
            }
        } finally {
            recovering.unlock();
        }
    }

    private JobStatus await(Cid job, Duration timeout) throws JobException, InterruptedException {
        JobStatus status;
        try {
            status = jobs.await(job, timeout);
        } catch (InterruptedException e) {
            jobs.cancel(job);
            throw e;
        }
        if (status.state().isOpen()) {
            jobs.cancel(job);
            throw new JobException("Job %s did not end within %d s, and was cancelled. %s"
                    .formatted(Capsules.brief(job), timeout.toSeconds(), status.reason())
                    .strip());
        }
        return status;
    }

    private String output(JobStatus status) throws CommandException, JobException, IOException {
        if (status.state() != JobState.SUCCEEDED) {
            throw new CommandException(status.exitCode().orElse(JobStatus.NOT_RUN), TerminalText.line(status.reason()));
        }
        Cid stdout = jobs.tasks(status.id()).stream()
                .flatMap(task -> task.outcome().flatMap(Outcome::stdout).stream())
                .findFirst()
                .orElseThrow(() -> new JobException("Job %s has no output.".formatted(Capsules.brief(status.id()))));
        try (InputStream in = content.open("/ipfs/" + stdout)) {
            return new String(TextFile.bytes(in, "The output", MAX_BYTES), UTF_8).strip();
        }
    }
}
