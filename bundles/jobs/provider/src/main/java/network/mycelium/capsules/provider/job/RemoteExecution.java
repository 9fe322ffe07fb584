package network.mycelium.capsules.provider.job;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.capsules.core.job.Commitment;
import network.mycelium.capsules.core.job.FailureKind;
import network.mycelium.capsules.core.job.wire.JobMessage;
import network.mycelium.capsules.core.job.wire.JobReply;
import network.mycelium.capsules.core.lineage.CapsuleLinks;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.Execution;
import network.mycelium.capsules.provider.task.Guests;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.capsules.provider.task.OutputSink;
import network.mycelium.capsules.provider.task.TaskFailure;
import network.mycelium.capsules.provider.task.TaskOrder;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.identity.Presence;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// The submitter's side of one task on another member.
final class RemoteExecution implements Execution {
    private final RunnerLink link;
    private final Capsules capsules;
    private final TaskOrder order;
    private Commitment commitment;
    private Guests.Shown inputs = Guests.Shown.NONE;

    private RemoteExecution(RunnerLink link, Capsules capsules, TaskOrder order) {
        this.link = link;
        this.capsules = capsules;
        this.order = order;
    }

    /// Starts tasks on other members.
    static final class Starter {
        private final Host host;
        private final JobMembers members;
        private final Capsules capsules;
        private final ContentStore content;
        private final InstantSource clock;
        private final Supplier<Optional<Presence>> presence;
        private final Supplier<Optional<ContentSharing>> sharing;

        Starter(
                Host host,
                JobMembers members,
                Capsules capsules,
                ContentStore content,
                InstantSource clock,
                Supplier<Optional<Presence>> presence,
                Supplier<Optional<ContentSharing>> sharing) {
            this.host = host;
            this.members = members;
            this.capsules = capsules;
            this.content = content;
            this.clock = clock;
            this.presence = presence;
            this.sharing = sharing;
        }

        /// Returns once the runner has committed. The scheduler limits the time, and interrupts the calling thread.
        Execution execute(
                PeerId runner, TaskOrder order, ContentPins.Holding holding, OutputSink sink, Consumer<String> notes)
                throws TaskFailure, IOException, InterruptedException {
            var execution =
                    new RemoteExecution(new RunnerLink(host, members, clock, presence, runner, notes), capsules, order);
            try {
                if (members.isGuest(runner)) {
                    execution.inputs = show(runner, order, holding);
                }
                execution.run(
                        sink,
                        members.isGuest(members.self())
                                ? Guests.possession(content, members.self(), order)
                                : new byte[0]);
                return execution;
            } finally {
                if (execution.commitment == null) {
                    execution.close();
                }
            }
        }

        private Guests.Shown show(PeerId runner, TaskOrder order, ContentPins.Holding holding)
                throws TaskFailure, InterruptedException {
            try {
                // A guest can download only from this node, which need not store what other members replicate.
                for (Cid root : CapsuleLinks.content(order.job().body())) {
                    holding.pin(root);
                }
                return Guests.show(members, sharing, runner, Guests.inputs(order));
            } catch (IOException e) {
                throw new TaskFailure(FailureKind.DECLINED, e);
            }
        }
    }

    private void run(OutputSink sink, byte[] possession) throws TaskFailure, IOException, InterruptedException {
        Action action = order.task().action();
        link.run(JobMessage.newBuilder()
                .setType(JobMessage.Type.RUN)
                .setJob(ByteString.copyFrom(order.job().encoded()))
                .setTask(order.task().name())
                .setAction(ByteString.copyFrom(BodyCodec.encode(action)))
                .setGrant(order.grant().orElse(""))
                .addAllIds(JobWire.bytes(order.parents()))
                .setSealed(order.sealed())
                .setItem(order.item())
                .setPossession(ByteString.copyFrom(possession))
                .setLive(sink != OutputSink.NONE));
        long left = Actions.limits(action).outputBytes();
        JobReply reply = next();
        for (; reply.getType() == JobReply.Type.STDOUT || reply.getType() == JobReply.Type.STDERR; reply = next()) {
            left -= Math.max(1, reply.getData().size());
            if (left < 0 || reply.getData().size() > JobWire.CHUNK_BYTES) {
                throw new TaskFailure(FailureKind.DECLINED, "It sent more output than the limit allows.");
            }
            sink.write(
                    reply.getType() == JobReply.Type.STDOUT ? OutputSink.Channel.STDOUT : OutputSink.Channel.STDERR,
                    reply.getData().toByteArray());
        }
        try {
            commitment = Commitment.parse(
                    expect(reply, JobReply.Type.COMMITMENT).getData().toByteArray());
        } catch (IllegalArgumentException e) {
            throw new TaskFailure(FailureKind.DECLINED, e);
        }
    }

    private JobReply next() throws TaskFailure, IOException, InterruptedException {
        JobReply reply = link.next();
        while (commitment != null && reply.getType() == JobReply.Type.COMMITMENT) {
            reply = link.next();
        }
        FailureKind kind = switch (reply.getType()) {
            case FAILED -> reply.getReason().equals(JobWire.PREEMPTED) ? FailureKind.PREEMPTED : FailureKind.TRANSIENT;
            case DECLINED -> FailureKind.DECLINED;
            case REFUSED -> FailureKind.REFUSED;
            default -> null;
        };
        if (kind != null) {
            throw new TaskFailure(kind, Texts.foreign(reply.getReason()));
        }
        return reply;
    }

    private static JobReply expect(JobReply reply, JobReply.Type type) throws TaskFailure {
        if (reply.getType() != type) {
            throw new TaskFailure(FailureKind.DECLINED, "It sent %s in place of %s.".formatted(reply.getType(), type));
        }
        return reply;
    }

    @Override
    public Commitment commitment() {
        return commitment;
    }

    @Override
    public Reveal reveal() throws TaskFailure, IOException, InterruptedException {
        if (order.sealed()) {
            link.askToReveal();
        }
        JobReply reply = expect(next(), JobReply.Type.RESULT);
        byte[] encoded = reply.getResultsCount() == 1 ? reply.getResults(0).toByteArray() : new byte[0];
        try {
            if (!isOfThisTask(capsules.verify(encoded))) {
                throw new TaskFailure(FailureKind.DECLINED, "It sent a result of another task or signer.");
            }
            return new Reveal(capsules.add(encoded, List.of()), reply.getData(), reply.getHostDependent());
        } catch (CapsuleException e) {
            throw new TaskFailure(
                    e.reason() == CapsuleException.Reason.STORAGE ? FailureKind.TRANSIENT : FailureKind.DECLINED, e);
        }
    }

    private boolean isOfThisTask(Capsule capsule) {
        Set<Cid> parents = new HashSet<>(order.parents());
        parents.add(order.job().id());
        return capsule.signer().equals(link.runner)
                && capsule.body() instanceof ResultBody result
                && result.job().equals(order.job().id())
                && result.task().equals(order.task().name())
                && result.action().equals(order.task().action())
                && parents.equals(Set.copyOf(capsule.parents()));
    }

    @Override
    public void close() {
        link.close();
        inputs.close();
    }
}
