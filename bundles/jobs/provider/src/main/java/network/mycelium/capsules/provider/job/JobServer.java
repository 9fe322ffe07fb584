package network.mycelium.capsules.provider.job;

import com.google.protobuf.ByteString;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.capsules.core.job.FailureKind;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.core.job.wire.JobMessage;
import network.mycelium.capsules.core.job.wire.JobReply;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.Execution;
import network.mycelium.capsules.provider.task.Guests;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.JobSettings;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.capsules.provider.task.OutputSink;
import network.mycelium.capsules.provider.task.RunnerDirectory;
import network.mycelium.capsules.provider.task.TaskExecutor;
import network.mycelium.capsules.provider.task.TaskFailure;
import network.mycelium.capsules.provider.task.TaskOrder;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.capsules.provider.task.Workers;
import network.mycelium.identity.Presence;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CallerSlots;

/// The side of `/mycelium/job/1` that runs other members' tasks and answers from the cache. Thread-safe.
final class JobServer implements AutoCloseable {
    private static final Logger LOG = System.getLogger(JobServer.class.getName());
    /// Of one submitter.
    private static final int MAX_TASKS = 512;

    private final JobMembers members;
    private final Capsules capsules;
    private final InstantSource clock;
    private final Supplier<JobSettings> settings;
    private final Supplier<Optional<Presence>> presence;
    private final Supplier<Optional<ContentSharing>> sharing;
    private final RunnerDirectory directory;
    private final TaskExecutor executor;
    private final ResultCache cache;
    private final Workers workers;
    private final Runnable opened;
    private final CallerSlots slots = new CallerSlots(2048, MAX_TASKS, 0);
    private final Map<Key, SubmitterLink> tasks = new ConcurrentHashMap<>();

    /// @param attempt as the submitter sent it; otherwise the task's only stream
    private record Key(PeerId submitter, Object attempt) {}

    /// @param opened called when a later [#sweep] has something to check
    JobServer(
            JobMembers members,
            Capsules capsules,
            InstantSource clock,
            Supplier<JobSettings> settings,
            Supplier<Optional<Presence>> presence,
            Supplier<Optional<ContentSharing>> sharing,
            RunnerDirectory directory,
            TaskExecutor executor,
            ResultCache cache,
            Workers workers,
            Runnable opened) {
        this.members = members;
        this.capsules = capsules;
        this.clock = clock;
        this.settings = settings;
        this.presence = presence;
        this.sharing = sharing;
        this.directory = directory;
        this.executor = executor;
        this.cache = cache;
        this.workers = workers;
        this.opened = opened;
    }

    void handle(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        boolean isGuest = members.isGuest(peer);
        if (!isGuest) {
            members.identity().require(peer, Access.STANDARD);
        }
        try (CallerSlots.Slot _ = slots.take(peer.toString(), false)
                .orElseThrow(() -> new IOException(peer + " has too many open job streams"))) {
            stream.timeout(JobWire.TIMEOUT);
            JobMessage message = JobWire.readMessage(stream);
            if (isGuest && message.getType() != JobMessage.Type.RUN && message.getType() != JobMessage.Type.RESUME) {
                throw new IOException("%s is a guest, and may not use the cache".formatted(peer));
            }
            var cached = JobReply.newBuilder().setType(JobReply.Type.CACHED);
            switch (message.getType()) {
                case RUN -> run(stream, message);
                case RESUME -> resume(stream, message);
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

    private void run(Stream stream, JobMessage message) throws IOException {
        boolean isResumable = message.getAttempt().size() == JobWire.ATTEMPT_BYTES;
        var key = new Key(stream.peer(), isResumable ? message.getAttempt() : stream);
        var link = new SubmitterLink(stream, message.getSealed(), clock);
        // A task without a stream takes none of the caller's slots.
        if (tasks.keySet().stream()
                                .filter(other -> other.submitter().equals(key.submitter()))
                                .count()
                        >= MAX_TASKS
                || tasks.putIfAbsent(key, link) != null) {
            throw new IOException(key.submitter() + " has too many tasks here, or has sent one twice");
        }
        stream.timeout(Duration.ZERO);
        opened.run();
        link.runsOn(workers.start("job-task", () -> work(key, message, link)));
        if (isResumable) {
            workers.start("job-heartbeat", link::beat);
        }
        follow(stream, link, isResumable);
    }

    private void resume(Stream stream, JobMessage message) throws IOException {
        SubmitterLink link = tasks.get(new Key(stream.peer(), message.getAttempt()));
        if (link == null) {
            JobWire.write(stream, refusal(FailureKind.TRANSIENT, "It has restarted, or has ended the task meanwhile."));
            return;
        }
        stream.timeout(Duration.ZERO);
        link.resume(stream);
        // The task may have ended without seeing this stream.
        if (!link.hasEnded()) {
            follow(stream, link, true);
        }
    }

    /// Reads while a worker runs the task. A stream that the submitter closes is the request to stop.
    private static void follow(Stream stream, SubmitterLink link, boolean isResumable) {
        // Closing the protocol need not wait for a task that can take hours.
        stream.idle(true);
        try {
            while (JobWire.readMessage(stream).getType() == JobMessage.Type.REVEAL) {
                link.reveal.countDown();
            }
        } catch (IOException e) {
            LOG.log(Level.TRACE, "the stream of a task ended", e);
            if (isResumable && !(e instanceof EOFException)) {
                link.detach(stream);
                // Closing it would tell the submitter that the task has ended.
                stream.reset();
                return;
            }
        }
        link.end();
    }

    private void work(Key key, JobMessage message, SubmitterLink link) {
        try (Execution execution =
                executor.execute(admit(key.submitter(), message), message.getLive() ? link::output : OutputSink.NONE)) {
            link.send(JobReply.newBuilder()
                    .setType(JobReply.Type.COMMITMENT)
                    .setData(ByteString.copyFrom(execution.commitment().hash().digest())));
            link.reveal.await();
            Execution.Reveal revealed = execution.reveal();
            Outcome outcome =
                    revealed.result().body(ResultBody.class).orElseThrow().outcome();
            try (Guests.Shown _ = Guests.show(members, sharing, key.submitter(), Actions.content(outcome))) {
                link.send(JobReply.newBuilder()
                        .setType(JobReply.Type.RESULT)
                        .setData(revealed.salt())
                        .addResults(ByteString.copyFrom(revealed.result().encoded()))
                        .setHostDependent(revealed.hostDependent()));
                // The output stays pinned until the submitter has closed the stream.
                new CountDownLatch(1).await();
            }
        } catch (TaskFailure e) {
            link.refuse(refusal(e.kind(), e.getMessage()));
        } catch (IOException e) {
            link.refuse(refusal(FailureKind.TRANSIENT, Texts.sentence(e)));
        } catch (InterruptedException _) {
            link.refuse(refusal(FailureKind.PREEMPTED, JobWire.PREEMPTED));
        } finally {
            tasks.remove(key);
            link.close();
        }
    }

    private static JobReply.Builder refusal(FailureKind kind, String reason) {
        JobReply.Type type = switch (kind) {
            case TRANSIENT, PREEMPTED -> JobReply.Type.FAILED;
            case DECLINED -> JobReply.Type.DECLINED;
            case REFUSED -> JobReply.Type.REFUSED;
        };
        return JobReply.newBuilder().setType(type).setReason(reason);
    }

    /// Verifies the job and its submitter before anything is stored or run.
    private TaskOrder admit(PeerId peer, JobMessage message) throws TaskFailure {
        try {
            Capsule job = capsules.verify(message.getJob().toByteArray());
            Action action = BodyCodec.decodeAction(message.getAction().toByteArray());
            if (!job.signer().equals(peer) || !(job.body() instanceof JobBody body && body.permits(action))) {
                throw new TaskFailure(FailureKind.DECLINED, "The task is not part of a job that its sender signed.");
            }
            if (message.getGrant().isEmpty() || message.getTask().length() > JobPlanner.MAX_TASK_NAME) {
                throw new TaskFailure(FailureKind.DECLINED, "The task has no grant, or its name is too long.");
            }
            Access required = Actions.isImage(action) ? settings.get().imageAccess() : Access.STANDARD;
            boolean hasAccess = members.hasAccess(peer, required);
            if (!hasAccess && !(members.isGuest(peer) && Actions.isWasm(action))) {
                throw new TaskFailure(
                        FailureKind.DECLINED,
                        "It runs this kind of program only for members with %s access.".formatted(required.text()));
            }
            if (!directory.isTrusted(peer)) {
                throw new TaskFailure(FailureKind.DECLINED, "The submitter's trust score is too low there.");
            }
            capsules.add(job.encoded(), List.of(peer));
            List<Cid> parents = JobWire.cids(message.getIdsList());
            for (Cid parent : parents) {
                capsules.fetch(parent, List.of(peer));
            }
            return new TaskOrder(
                    job,
                    TaskSpec.of(message.getTask(), action),
                    parents,
                    Optional.of(message.getGrant()),
                    message.getSealed(),
                    message.getItem(),
                    Optional.of(message.getPossession()).filter(_ -> !hasAccess));
        } catch (CapsuleException e) {
            throw new TaskFailure(
                    e.reason() == CapsuleException.Reason.INVALID ? FailureKind.DECLINED : FailureKind.TRANSIENT, e);
        } catch (IllegalArgumentException e) {
            throw new TaskFailure(FailureKind.DECLINED, e);
        }
    }

    /// Stops the tasks of submitters that are revoked, or have been unreachable for longer than these tasks had run.
    ///
    /// @return whether a task is left
    boolean sweep() {
        Optional<Presence> current = presence.get();
        tasks.forEach((key, link) -> {
            Presence.State state =
                    current.map(known -> known.state(key.submitter())).orElse(Presence.State.ALIVE);
            if (members.isCutOff(key.submitter()) || link.isAbandoned(state.compareTo(Presence.State.RELEASED) < 0)) {
                link.abort();
            }
        });

        return !tasks.isEmpty();
    }

    @Override
    public void close() {
        tasks.values().forEach(SubmitterLink::abort);
    }
}
