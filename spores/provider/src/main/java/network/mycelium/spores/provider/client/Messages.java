package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.util.Optional;
import network.mycelium.libp2p.core.wire.ProtoWriter;
import network.mycelium.spores.Coordination.View;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Event;
import network.mycelium.spores.core.raft.MemberProgress;
import network.mycelium.spores.core.store.KeyCodec;
import network.mycelium.spores.core.store.StoreCodec;
import network.mycelium.spores.core.wire.Fields;
import network.mycelium.spores.provider.client.Answer.Changed;
import network.mycelium.spores.provider.client.Answer.Changes;
import network.mycelium.spores.provider.client.Answer.Elsewhere;
import network.mycelium.spores.provider.client.Answer.Found;
import network.mycelium.spores.provider.client.Answer.Inspected;
import network.mycelium.spores.provider.client.Answer.Refusal;
import network.mycelium.spores.provider.client.GroupAdmin.GroupState;
import network.mycelium.spores.provider.client.GroupAdmin.MemberState;
import network.mycelium.spores.provider.client.Request.Inspect;
import network.mycelium.spores.provider.client.Request.Poll;
import network.mycelium.spores.provider.client.Request.Read;
import network.mycelium.spores.provider.client.Request.Submit;
import network.mycelium.spores.provider.client.Request.Transfer;

/// Requests and answers as bytes: `coordination.proto`. What reads throws an IllegalArgumentException if the
/// bytes are something else.
final class Messages {
    private Messages() {}

    private static long bit(boolean value) {
        return value ? 1 : 0;
    }

    // Requests.

    static byte[] encode(Request request) {
        var out = new ProtoWriter();
        ProtoWriter message = switch (request) {
            case Submit submit -> out.bytes(1, StoreCodec.encode(submit.command()));
            case Read read ->
                out.message(
                        2,
                        new ProtoWriter()
                                .message(1, KeyCodec.encode(read.range()))
                                .varint(2, read.limit())
                                .varint(3, bit(read.stale())));
            case Poll poll ->
                out.message(
                        3,
                        new ProtoWriter()
                                .message(1, KeyCodec.encode(poll.range()))
                                .varint(2, poll.after())
                                .varint(3, poll.millis()));
            case Inspect inspect -> out.message(4, new ProtoWriter().varint(1, bit(inspect.ofLeader())));
            case Transfer transfer -> out.message(5, new ProtoWriter().text(1, transfer.to()));
        };
        return message.toBytes();
    }

    static Request request(byte[] bytes) {
        var in = new Fields(bytes);
        int kind = in.only("a request", 1, 5);
        var body = new Fields(in.bytes(kind));
        return switch (kind) {
            case 1 -> new Submit(StoreCodec.decodeCommand(in.bytes(1)));
            case 2 -> new Read(KeyCodec.range(body.bytes(1)), (int) body.number(2), body.flag(3));
            case 3 -> new Poll(KeyCodec.range(body.bytes(1)), body.number(2), (int) body.number(3));
            case 4 -> new Inspect(body.flag(1));
            default -> new Transfer(body.text(1));
        };
    }

    // Answers.

    static byte[] encode(Answer answer) {
        var out = new ProtoWriter();
        ProtoWriter message = switch (answer) {
            case Changed changed -> out.bytes(1, StoreCodec.encode(changed.result()));
            case Found found -> out.message(2, encode(found.view()));
            case Changes changes -> {
                var body = new ProtoWriter();
                changes.events().forEach(event -> body.message(1, encode(event)));
                yield out.message(3, body.varint(2, changes.revision()).varint(3, bit(changes.compacted())));
            }
            case Inspected inspected -> out.message(4, encode(inspected.state()));
            case Elsewhere elsewhere ->
                out.message(
                        5,
                        new ProtoWriter()
                                .text(1, elsewhere.leader())
                                .text(2, elsewhere.why())
                                .varint(3, bit(elsewhere.nothingDone())));
            case Refusal refusal ->
                out.message(
                        6,
                        new ProtoWriter()
                                .varint(1, bit(refusal.kind() == Kind.DENIED))
                                .text(2, refusal.message()));
        };
        return message.toBytes();
    }

    private static ProtoWriter encode(GroupState state) {
        ProtoWriter out = new ProtoWriter().text(1, state.leader());
        state.voters().forEach(voter -> out.text(2, voter));
        state.learners().forEach(learner -> out.text(3, learner));
        out.varint(4, state.term())
                .varint(5, state.revision())
                .varint(6, state.bytes())
                .varint(7, state.limit());
        for (MemberState member : state.members()) {
            MemberProgress progress = member.progress();
            out.message(
                    8,
                    new ProtoWriter()
                            .text(1, progress.member())
                            .varint(2, progress.index())
                            .varint(3, progress.silentMillis())
                            .varint(4, progress.stalledMillis())
                            .varint(5, bit(progress.outdated()))
                            .varint(6, bit(member.cloned())));
        }
        return out.varint(9, state.time());
    }

    private static MemberState member(byte[] bytes) {
        var in = new Fields(bytes);
        return new MemberState(
                new MemberProgress(in.text(1), in.number(2), in.number(3), in.number(4), in.flag(5)), in.flag(6));
    }

    private static ProtoWriter encode(View view) {
        var out = new ProtoWriter();
        view.keys().forEach(key -> out.message(1, KeyCodec.encode(key)));
        return out.varint(2, view.revision())
                .varint(3, bit(view.more()))
                .varint(4, view.age().map(age -> age.toMillis() + 1).orElse(0L));
    }

    private static ProtoWriter encode(Event event) {
        ProtoWriter out = new ProtoWriter().varint(1, event.revision()).text(2, event.key());
        event.value().ifPresent(value -> out.message(3, KeyCodec.encode(value)));
        return out;
    }

    static Answer answer(byte[] bytes) {
        var in = new Fields(bytes);
        int kind = in.only("an answer", 1, 6);
        var body = new Fields(in.bytes(kind));
        return switch (kind) {
            case 1 -> new Changed(StoreCodec.decodeResult(in.bytes(1)));
            case 2 -> new Found(view(body));
            case 3 -> new Changes(body.all(1, Messages::event), body.number(2), body.flag(3));
            case 4 ->
                new Inspected(new GroupState(
                        body.text(1),
                        body.texts(2),
                        body.texts(3),
                        body.number(4),
                        body.number(5),
                        body.number(6),
                        body.number(7),
                        body.all(8, Messages::member),
                        body.number(9)));
            case 5 -> new Elsewhere(body.text(1), body.text(2), body.flag(3));
            default -> new Refusal(refused(body.number(1)), body.text(2));
        };
    }

    private static Kind refused(long cause) {
        return switch ((int) cause) {
            case 0 -> Kind.INVALID;
            case 1 -> Kind.DENIED;
            default -> throw new IllegalArgumentException("a refusal has the unknown cause " + cause);
        };
    }

    private static View view(Fields in) {
        long age = in.positive(4);
        return new View(
                in.all(1, KeyCodec::key),
                in.number(2),
                in.flag(3),
                age == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(age - 1)));
    }

    private static Event event(byte[] bytes) {
        var in = new Fields(bytes);
        return new Event(
                in.number(1), in.text(2), in.has(3) ? Optional.of(KeyCodec.key(in.bytes(3))) : Optional.empty());
    }
}
