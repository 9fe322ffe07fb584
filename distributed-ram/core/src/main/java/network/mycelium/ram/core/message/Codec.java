package network.mycelium.ram.core.message;

import static network.mycelium.support.protobuf.ProtoValues.constant;

import com.google.protobuf.ByteString;
import network.mycelium.libp2p.PeerId;
import network.mycelium.ram.core.epoch.Commit;
import network.mycelium.ram.core.message.Opening.Begin;
import network.mycelium.ram.core.message.Opening.Join;
import network.mycelium.ram.core.message.Opening.Questions;
import network.mycelium.ram.core.message.Opening.Relay;
import network.mycelium.ram.core.message.Reply.Checked;
import network.mycelium.ram.core.message.Reply.Failure;
import network.mycelium.ram.core.message.Reply.Received;
import network.mycelium.ram.core.pair.Answer;
import network.mycelium.ram.core.pair.Answer.Standing;
import network.mycelium.ram.core.pair.Ask;
import network.mycelium.ram.core.pair.Ask.Wish;
import network.mycelium.ram.core.proto.Wire;
import network.mycelium.support.protobuf.StrictParser;

/// The small messages as bytes. What is read throws [IllegalArgumentException] if it is none.
public final class Codec {
    private static final StrictParser<Wire.Opening> OPENINGS =
            new StrictParser<>(Wire.Opening.getDescriptor(), Wire.Opening.parser());
    private static final StrictParser<Wire.Begun> BEGUN =
            new StrictParser<>(Wire.Begun.getDescriptor(), Wire.Begun.parser());
    private static final StrictParser<Wire.Ask> ASKS = new StrictParser<>(Wire.Ask.getDescriptor(), Wire.Ask.parser());
    private static final StrictParser<Wire.Answer> ANSWERS =
            new StrictParser<>(Wire.Answer.getDescriptor(), Wire.Answer.parser());
    private static final StrictParser<Wire.Reply> REPLIES =
            new StrictParser<>(Wire.Reply.getDescriptor(), Wire.Reply.parser());

    private Codec() {}

    public static byte[] encode(Opening opening) {
        var out = Wire.Opening.newBuilder();
        switch (opening) {
            case Begin m ->
                out.getBeginBuilder()
                        .setGuest(m.guest())
                        .setSession(m.session())
                        .setMemory(m.memory())
                        .setDescription(ByteString.copyFrom(m.description()))
                        .setKey(ByteString.copyFrom(m.key()));
            case Join m -> out.setJoin(toWire(m));
            case Questions m -> out.getQuestionsBuilder().setSession(m.session());
            case Relay m ->
                out.getRelayBuilder().setTo(ByteString.copyFrom(m.to().bytes())).setJoin(toWire(m.join()));
        }
        return out.build().toByteArray();
    }

    private static Wire.Join.Builder toWire(Join join) {
        return Wire.Join.newBuilder().setSession(join.session()).setSalt(ByteString.copyFrom(join.salt()));
    }

    public static Opening opening(byte[] message) {
        Wire.Opening in = OPENINGS.parse(message);
        return switch (in.getPurposeCase()) {
            case BEGIN -> begin(in.getBegin());
            case JOIN -> join(in.getJoin());
            case QUESTIONS -> new Questions(in.getQuestions().getSession());
            case RELAY -> relay(in.getRelay());
            case PURPOSE_NOT_SET -> throw unknownType();
        };
    }

    private static Begin begin(Wire.Begin in) {
        return new Begin(
                in.getGuest(),
                in.getSession(),
                in.getMemory(),
                in.getDescription().toByteArray(),
                in.getKey().toByteArray());
    }

    private static Join join(Wire.Join in) {
        return new Join(in.getSession(), in.getSalt().toByteArray());
    }

    private static Relay relay(Wire.Relay in) {
        return new Relay(PeerId.parse(in.getTo().toByteArray()), join(in.getJoin()));
    }

    /// @param refusal empty if the copy is kept
    public static byte[] begun(String refusal) {
        return Wire.Begun.newBuilder().setRefusal(refusal).build().toByteArray();
    }

    /// @return why the copy is not kept; empty if it is
    public static String refusal(byte[] message) {
        return BEGUN.parse(message).getRefusal();
    }

    public static byte[] encode(Ask ask) {
        return Wire.Ask.newBuilder()
                .setNumber(ask.number())
                .setWishValue(ask.wish().ordinal())
                .build()
                .toByteArray();
    }

    public static Ask ask(byte[] message) {
        Wire.Ask in = ASKS.parse(message);
        return new Ask(in.getNumber(), constant("wish", Wish.values(), in.getWishValue()));
    }

    public static byte[] encode(Answer answer) {
        return Wire.Answer.newBuilder()
                .setNumber(answer.number())
                .setStandingValue(answer.standing().ordinal())
                .build()
                .toByteArray();
    }

    public static Answer answer(byte[] message) {
        Wire.Answer in = ANSWERS.parse(message);
        return new Answer(in.getNumber(), constant("standing", Standing.values(), in.getStandingValue()));
    }

    public static byte[] encode(Reply reply) {
        var out = Wire.Reply.newBuilder();
        switch (reply) {
            case Received m -> out.getReceivedBuilder().setEpoch(m.epoch()).setNumber(m.number());
            case Reply.Commit(Commit m) ->
                out.getCommitBuilder().setEpoch(m.epoch()).setProof(ByteString.copyFrom(m.proof()));
            case Failure m -> out.setFailure(m.why());
            case Checked m -> out.setChecked(m.number());
        }
        return out.build().toByteArray();
    }

    public static Reply reply(byte[] message) {
        Wire.Reply in = REPLIES.parse(message);
        return switch (in.getKindCase()) {
            case RECEIVED ->
                new Received(in.getReceived().getEpoch(), in.getReceived().getNumber());
            case COMMIT ->
                new Reply.Commit(new Commit(
                        in.getCommit().getEpoch(), in.getCommit().getProof().toByteArray()));
            case FAILURE -> new Failure(in.getFailure());
            case CHECKED -> new Checked(in.getChecked());
            case KIND_NOT_SET -> throw unknownType();
        };
    }

    static IllegalArgumentException unknownType() {
        return new IllegalArgumentException("unknown message type");
    }
}
