package network.mycelium.capsules.provider.job;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.capsules.core.job.FailureKind;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.core.job.wire.JobMessage;
import network.mycelium.capsules.core.job.wire.JobReply;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CallerSlots;

/// The side of `/mycelium/job/1` that runs other members' tasks and answers from the cache. Thread-safe.
final class JobServer implements AutoCloseable {
    private static final Logger LOG = System.getLogger(JobServer.class.getName());

    private final JobServices services;
    private final RunnerDirectory directory;
    private final TaskExecutor executor;
    private final ResultCache cache;
    private final Workers workers;
    private final Runnable opened;
    private final CallerSlots slots = new CallerSlots(2048, 512, 0);
    private final Set<Stream> tasks = ConcurrentHashMap.newKeySet();

    /// @param opened called when a later [#sweep] has something to check
    JobServer(
            JobServices services,
            RunnerDirectory directory,
            TaskExecutor executor,
            ResultCache cache,
            Workers workers,
            Runnable opened) {
        this.services = services;
        this.directory = directory;
        this.executor = executor;
        this.cache = cache;
        this.workers = workers;
        this.opened = opened;
    }

    void handle(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        services.identity().require(peer, Access.STANDARD);
        try (CallerSlots.Slot _ = slots.take(peer.toString(), false)
                .orElseThrow(() -> new IOException(peer + " has too many open job streams"))) {
            stream.timeout(JobWire.TIMEOUT);
            JobMessage message = JobWire.readMessage(stream);
            var cached = JobReply.newBuilder().setType(JobReply.Type.CACHED);
            switch (message.getType()) {
                case RUN -> run(stream, message);
                case LOOKUP ->
                    JobWire.write(stream, cached.addAllResults(cache.serve(JobWire.cids(message.getIdsList()))));
                case STORE -> {
                    cache.store(peer, message.getResultsList());
                    JobWire.write(stream, cached);
                }
                default -> throw new IOException("%s began a job stream with %s".formatted(peer, message.getType()));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("Invalid job message from %s: %s".formatted(peer, e.getMessage()), e);
        }
    }

    /// A worker runs the task, while this thread reads: the end of the stream is the request to stop.
    private void run(Stream stream, JobMessage message) {
        var reveal = new CountDownLatch(message.getSealed() ? 1 : 0);
        stream.timeout(Duration.ZERO);
        // Closing the protocol need not wait for a task that can take hours.
        stream.idle(true);
        tasks.add(stream);
        opened.run();
        Thread worker = workers.start("job-task", () -> work(stream, message, reveal));
        try {
            while (JobWire.readMessage(stream).getType() == JobMessage.Type.REVEAL && reveal.getCount() > 0) {
                reveal.countDown();
            }
        } catch (IOException e) {
            LOG.log(Level.TRACE, "the stream of a task ended", e);
        } finally {
            tasks.remove(stream);
            worker.interrupt();
        }
    }

    private void work(Stream stream, JobMessage message, CountDownLatch reveal) {
        OutputSink live = (channel, bytes) -> JobWire.write(
                stream,
                JobReply.newBuilder()
                        .setType(channel == OutputSink.Channel.STDOUT ? JobReply.Type.STDOUT : JobReply.Type.STDERR)
                        .setData(ByteString.copyFrom(bytes)));
        try (Execution execution =
                executor.execute(admit(stream.peer(), message), message.getLive() ? live : OutputSink.NONE)) {
            JobWire.write(
                    stream,
                    JobReply.newBuilder()
                            .setType(JobReply.Type.COMMITMENT)
                            .setData(ByteString.copyFrom(
                                    execution.commitment().hash().digest())));
            reveal.await();
            Execution.Reveal revealed = execution.reveal();
            JobWire.write(
                    stream,
                    JobReply.newBuilder()
                            .setType(JobReply.Type.RESULT)
                            .setData(revealed.salt())
                            .addResults(ByteString.copyFrom(revealed.result().encoded()))
                            .setHostDependent(revealed.hostDependent()));
            // The output stays pinned until the submitter has closed the stream.
            new CountDownLatch(1).await();
        } catch (TaskFailure e) {
            refuse(stream, e.kind(), e.getMessage());
        } catch (IOException e) {
            refuse(stream, FailureKind.TRANSIENT, Texts.sentence(e));
        } catch (InterruptedException _) {
            refuse(stream, FailureKind.TRANSIENT, "Its grant ended, or its component stopped.");
        } finally {
            stream.close();
        }
    }

    private void refuse(Stream stream, FailureKind kind, String reason) {
        JobReply.Type type = switch (kind) {
            case TRANSIENT -> JobReply.Type.FAILED;
            case DECLINED -> JobReply.Type.DECLINED;
            case REFUSED -> JobReply.Type.REFUSED;
        };
        try {
            if (tasks.contains(stream)) {
                stream.timeout(JobWire.TIMEOUT);
                JobWire.write(stream, JobReply.newBuilder().setType(type).setReason(reason));
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the submitter did not receive: " + reason, e);
        }
    }

    /// Verifies the job and its submitter before anything is stored or run.
    private TaskOrder admit(PeerId peer, JobMessage message) throws TaskFailure {
        try {
            Capsule job = services.capsules().verify(message.getJob().toByteArray());
            Action action = BodyCodec.decodeAction(message.getAction().toByteArray());
            if (!job.signer().equals(peer) || !(job.body() instanceof JobBody body && body.permits(action))) {
                throw new TaskFailure(FailureKind.DECLINED, "The task is not part of a job that its sender signed.");
            }
            if (message.getGrant().isEmpty() || message.getTask().length() > JobPlanner.MAX_TASK_NAME) {
                throw new TaskFailure(FailureKind.DECLINED, "The task has no grant, or its name is too long.");
            }
            Access required = Actions.isImage(action) ? services.settings().imageAccess() : Access.STANDARD;
            if (!services.hasAccess(peer, required)) {
                throw new TaskFailure(
                        FailureKind.DECLINED,
                        "It runs this kind of program only for members with %s access.".formatted(required.text()));
            }
            if (!directory.isTrusted(peer)) {
                throw new TaskFailure(FailureKind.DECLINED, "The submitter's trust score is too low there.");
            }
            services.capsules().add(job.encoded(), List.of(peer));
            List<Cid> parents = JobWire.cids(message.getIdsList());
            for (Cid parent : parents) {
                services.capsules().fetch(parent, List.of(peer));
            }
            return new TaskOrder(
                    job,
                    TaskSpec.of(message.getTask(), action),
                    parents,
                    message.getGrant(),
                    message.getSealed(),
                    message.getItem());
        } catch (CapsuleException e) {
            throw new TaskFailure(
                    e.reason() == CapsuleException.Reason.INVALID ? FailureKind.DECLINED : FailureKind.TRANSIENT, e);
        } catch (IllegalArgumentException e) {
            throw new TaskFailure(FailureKind.DECLINED, e);
        }
    }

    /// Stops the tasks of submitters that have been unreachable for a while.
    ///
    /// @return whether a task is left
    boolean sweep() {
        services.current()
                .presence()
                .ifPresent(presence -> tasks.stream()
                        .filter(stream -> presence.state(stream.peer()).compareTo(Presence.State.RELEASED) >= 0)
                        .forEach(Stream::reset));
        return !tasks.isEmpty();
    }

    @Override
    public void close() {
        tasks.forEach(Stream::reset);
    }
}
