package network.mycelium.spores.provider.client;

import com.google.protobuf.UnsafeByteOperations;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.spores.Coordination.View;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.core.raft.MemberProgress;
import network.mycelium.spores.core.store.StoreCodec;
import network.mycelium.spores.core.wire.Fields;
import network.mycelium.spores.provider.client.Answer.Batched;
import network.mycelium.spores.provider.client.Answer.Changed;
import network.mycelium.spores.provider.client.Answer.Changes;
import network.mycelium.spores.provider.client.Answer.Elsewhere;
import network.mycelium.spores.provider.client.Answer.Found;
import network.mycelium.spores.provider.client.Answer.Inspected;
import network.mycelium.spores.provider.client.Answer.Refusal;
import network.mycelium.spores.provider.client.GroupAdmin.GroupState;
import network.mycelium.spores.provider.client.GroupAdmin.MemberState;
import network.mycelium.spores.provider.client.Request.Batch;
import network.mycelium.spores.provider.client.Request.Inspect;
import network.mycelium.spores.provider.client.Request.Poll;
import network.mycelium.spores.provider.client.Request.Read;
import network.mycelium.spores.provider.client.Request.Submit;
import network.mycelium.spores.provider.client.Request.Transfer;
import network.mycelium.spores.provider.proto.CoordinationProto;
import network.mycelium.spores.provider.proto.CoordinationProto.Cause;
import network.mycelium.spores.provider.proto.StoreProto;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.wire.ProtoWriter;

/// Maps requests and responses to the generated messages of `coordination.proto`. The decoders throw an
/// IllegalArgumentException for an invalid message.
///
/// Commands and results bypass the generated classes. They have the format of the Raft log and of snapshots, which
/// only [StoreCodec] reads and writes.
final class Messages {
    private static final int COMMAND = CoordinationProto.Request.COMMAND_FIELD_NUMBER;
    private static final int RESULT = CoordinationProto.Answer.RESULT_FIELD_NUMBER;

    private static final int BATCH = CoordinationProto.Request.BATCH_FIELD_NUMBER;
    private static final int BATCHED = CoordinationProto.Answer.BATCHED_FIELD_NUMBER;

    /// The only field of `Batch` and of `Batched`.
    private static final int ITEM = 1;

    private static final StrictParser<CoordinationProto.Request> REQUESTS =
            new StrictParser<>(CoordinationProto.Request.getDescriptor(), CoordinationProto.Request.parser());
    private static final StrictParser<CoordinationProto.Answer> ANSWERS =
            new StrictParser<>(CoordinationProto.Answer.getDescriptor(), CoordinationProto.Answer.parser());

    private Messages() {}

    // Requests.

    static byte[] encode(Request request) {
        var out = CoordinationProto.Request.newBuilder();
        switch (request) {
            case Submit submit -> {
                return wrap(COMMAND, StoreCodec.encode(submit.command()));
            }
            case Batch batch -> {
                return wrapAll(
                        BATCH, batch.commands().stream().map(StoreCodec::encode).toList());
            }
            case Read read ->
                out.setRead(CoordinationProto.Read.newBuilder()
                        .setRange(message(read.range()))
                        .setLimit(read.limit())
                        .setStale(read.stale())
                        .setSession(read.session()));
            case Poll poll ->
                out.setPoll(CoordinationProto.Poll.newBuilder()
                        .setRange(message(poll.range()))
                        .setAfter(poll.after())
                        .setMillis(poll.millis()));
            case Inspect inspect ->
                out.setInspect(CoordinationProto.Inspect.newBuilder().setOfLeader(inspect.ofLeader()));
            case Transfer transfer ->
                out.setTransfer(CoordinationProto.Transfer.newBuilder().setTo(transfer.to()));
        }
        return out.build().toByteArray();
    }

    static Request request(byte[] bytes) {
        var fields = new Fields(bytes);
        int kind = fields.only("a request", COMMAND, BATCH);
        if (kind == COMMAND) {
            return new Submit(StoreCodec.decodeCommand(fields.bytes(COMMAND)));
        }
        if (kind == BATCH) {
            return new Batch(items(fields.bytes(BATCH), StoreCodec::decodeCommand));
        }
        var in = REQUESTS.parse(bytes);
        return switch (in.getKindCase()) {
            case READ -> {
                var read = in.getRead();
                yield new Read(range(read.getRange()), read.getLimit(), read.getStale(), read.getSession());
            }
            case POLL -> {
                var poll = in.getPoll();
                yield new Poll(range(poll.getRange()), poll.getAfter(), poll.getMillis());
            }
            case INSPECT -> new Inspect(in.getInspect().getOfLeader());
            case TRANSFER -> new Transfer(in.getTransfer().getTo());
            case COMMAND, BATCH, KIND_NOT_SET -> throw new IllegalArgumentException("the request has no known kind");
        };
    }

    /// A [Batch] of encoded [Submit] requests. The command has the same field number in both messages.
    static byte[] batch(List<byte[]> requests) {
        var out = new ByteArrayOutputStream();
        requests.forEach(out::writeBytes);
        return wrap(BATCH, out.toByteArray());
    }

    private static <T> List<T> items(byte[] message, Function<byte[], T> decoder) {
        int[] count = {0};
        return new Fields(message).all(ITEM, item -> {
            if (++count[0] > Server.MAX_BATCH) {
                throw new IllegalArgumentException("a batch has at most %d transactions".formatted(Server.MAX_BATCH));
            }
            return decoder.apply(item);
        });
    }

    private static byte[] wrapAll(int field, List<byte[]> items) {
        var out = new ProtoWriter();
        items.forEach(item -> out.bytes(ITEM, item));
        return wrap(field, out.toBytes());
    }

    private static byte[] wrap(int field, byte[] message) {
        return new ProtoWriter().bytes(field, message).toBytes();
    }

    private static StoreProto.Range message(Range range) {
        return StoreProto.Range.newBuilder()
                .setFrom(range.from())
                .setTo(range.to())
                .build();
    }

    private static Range range(StoreProto.Range in) {
        return new Range(in.getFrom(), in.getTo());
    }

    // Responses.

    static byte[] encode(Answer answer) {
        var out = CoordinationProto.Answer.newBuilder();
        switch (answer) {
            case Changed changed -> {
                return wrap(RESULT, StoreCodec.encode(changed.result()));
            }
            case Batched batched -> {
                return wrapAll(
                        BATCHED,
                        batched.answers().stream().map(Messages::encode).toList());
            }
            case Found found -> out.setView(message(found));
            case Changes changes -> out.setChanges(message(changes));
            case Inspected inspected -> out.setState(message(inspected.state()));
            case Elsewhere elsewhere ->
                out.setElsewhere(CoordinationProto.Elsewhere.newBuilder()
                        .setLeader(elsewhere.leader())
                        .setWhy(elsewhere.why())
                        .setNothingDone(elsewhere.nothingDone()));
            case Refusal refusal ->
                out.setRefusal(CoordinationProto.Refusal.newBuilder()
                        .setCause(refusal.kind() == Kind.DENIED ? Cause.DENIED : Cause.MALFORMED)
                        .setMessage(refusal.message()));
        }
        return out.build().toByteArray();
    }

    private static CoordinationProto.View message(Found found) {
        View view = found.view();
        var out = CoordinationProto.View.newBuilder();
        view.keys().forEach(key -> out.addKeys(message(key)));
        return out.setRevision(view.revision())
                .setMore(view.more())
                .setAgePlusOne(view.age().map(age -> age.toMillis() + 1).orElse(0L))
                .setSessionMillis(found.sessionMillis())
                .build();
    }

    private static CoordinationProto.Changes message(Changes changes) {
        var out = CoordinationProto.Changes.newBuilder();
        for (Event event : changes.events()) {
            var changed = CoordinationProto.Event.newBuilder()
                    .setRevision(event.revision())
                    .setKey(event.key());
            event.value().ifPresent(value -> changed.setValue(message(value)));
            out.addEvents(changed);
        }
        return out.setRevision(changes.revision())
                .setCompacted(changes.compacted())
                .build();
    }

    private static StoreProto.KeyValue message(KeyValue key) {
        return StoreProto.KeyValue.newBuilder()
                .setKey(key.key())
                // No copy: the message is serialised at once, and a response can have megabytes of values.
                .setValue(UnsafeByteOperations.unsafeWrap(key.value()))
                .setCreated(key.created())
                .setModified(key.modified())
                .setSession(key.session())
                .build();
    }

    private static CoordinationProto.GroupState message(GroupState state) {
        var out = CoordinationProto.GroupState.newBuilder();
        for (MemberState member : state.members()) {
            MemberProgress progress = member.progress();
            out.addMembers(CoordinationProto.MemberState.newBuilder()
                    .setName(progress.member())
                    .setIndex(progress.index())
                    .setSilentMillis(progress.silentMillis())
                    .setStalledMillis(progress.stalledMillis())
                    .setOutdated(progress.outdated())
                    .setCloned(member.cloned()));
        }
        return out.setLeader(state.leader())
                .addAllVoters(state.voters())
                .addAllLearners(state.learners())
                .setTerm(state.term())
                .setRevision(state.revision())
                .setBytes(state.bytes())
                .setLimit(state.limit())
                .setTime(state.time())
                .build();
    }

    static Answer answer(byte[] bytes) {
        var fields = new Fields(bytes);
        return fields.only("a response", RESULT, BATCHED) == BATCHED
                ? new Batched(items(fields.bytes(BATCHED), Messages::single))
                : single(bytes);
    }

    private static Answer single(byte[] bytes) {
        var fields = new Fields(bytes);
        int kind = fields.only("a response", RESULT, BATCHED);
        if (kind == BATCHED) {
            throw new IllegalArgumentException("a batch contains another batch");
        }
        if (kind == RESULT) {
            return new Changed(StoreCodec.decodeResult(fields.bytes(RESULT)));
        }
        var in = ANSWERS.parse(bytes);
        return switch (in.getKindCase()) {
            case VIEW -> new Found(view(in.getView()), in.getView().getSessionMillis());
            case CHANGES -> changes(in.getChanges());
            case STATE -> new Inspected(state(in.getState()));
            case ELSEWHERE -> {
                var elsewhere = in.getElsewhere();
                yield new Elsewhere(elsewhere.getLeader(), elsewhere.getWhy(), elsewhere.getNothingDone());
            }
            case REFUSAL -> new Refusal(kind(in.getRefusal()), in.getRefusal().getMessage());
            case RESULT, BATCHED, KIND_NOT_SET -> throw new IllegalArgumentException("the response has no known kind");
        };
    }

    private static View view(CoordinationProto.View in) {
        long age = in.getAgePlusOne();
        if (age < 0) {
            throw new IllegalArgumentException("the age of a view is out of range");
        }
        return new View(
                in.getKeysList().stream().map(Messages::key).toList(),
                in.getRevision(),
                in.getMore(),
                age == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(age - 1)));
    }

    private static Changes changes(CoordinationProto.Changes in) {
        return new Changes(
                in.getEventsList().stream().map(Messages::event).toList(), in.getRevision(), in.getCompacted());
    }

    private static Event event(CoordinationProto.Event in) {
        return new Event(
                in.getRevision(), in.getKey(), in.hasValue() ? Optional.of(key(in.getValue())) : Optional.empty());
    }

    private static KeyValue key(StoreProto.KeyValue in) {
        return new KeyValue(
                in.getKey(), in.getValue().toByteArray(), in.getCreated(), in.getModified(), in.getSession());
    }

    private static GroupState state(CoordinationProto.GroupState in) {
        return new GroupState(
                in.getLeader(),
                List.copyOf(in.getVotersList()),
                List.copyOf(in.getLearnersList()),
                in.getTerm(),
                in.getRevision(),
                in.getBytes(),
                in.getLimit(),
                in.getMembersList().stream().map(Messages::member).toList(),
                in.getTime());
    }

    private static MemberState member(CoordinationProto.MemberState in) {
        var progress = new MemberProgress(
                in.getName(), in.getIndex(), in.getSilentMillis(), in.getStalledMillis(), in.getOutdated());
        return new MemberState(progress, in.getCloned());
    }

    private static Kind kind(CoordinationProto.Refusal in) {
        return switch (in.getCause()) {
            case MALFORMED -> Kind.INVALID;
            case DENIED -> Kind.DENIED;
            case UNRECOGNIZED ->
                throw new IllegalArgumentException("a refusal has the unknown cause " + in.getCauseValue());
        };
    }
}
