package network.mycelium.bft.core.message;

import static network.mycelium.bft.core.message.VoteCodec.block;
import static network.mycelium.bft.core.message.VoteCodec.certificate;
import static network.mycelium.bft.core.message.VoteCodec.toWire;
import static network.mycelium.bft.core.message.VoteCodec.vote;
import static network.mycelium.support.protobuf.ProtoValues.nonNegative;

import com.google.protobuf.ByteString;
import java.util.Optional;
import network.mycelium.bft.core.message.Message.Cast;
import network.mycelium.bft.core.message.Message.CatchUp;
import network.mycelium.bft.core.message.Message.Certified;
import network.mycelium.bft.core.message.Message.Decided;
import network.mycelium.bft.core.message.Message.Fetch;
import network.mycelium.bft.core.message.Message.Propose;
import network.mycelium.bft.core.message.Message.SnapshotPart;
import network.mycelium.bft.core.message.Message.Standing;
import network.mycelium.bft.core.proto.Wire;
import network.mycelium.support.protobuf.StrictParser;

/// Messages as bytes: `simplex.proto`.
public final class MessageCodec {
    private static final StrictParser<Wire.Message> PARSER =
            VoteCodec.parser(Wire.Message.getDescriptor(), Wire.Message.parser());

    private MessageCodec() {}

    public static byte[] encode(Message message) {
        var out = Wire.Message.newBuilder();
        switch (message) {
            case Propose m ->
                out.getProposeBuilder().setBlock(toWire(m.block())).setVote(toWire(m.vote()));
            case Cast m -> out.getCastBuilder().setVote(toWire(m.vote()));
            case Certified m -> {
                var body = out.getCertifiedBuilder().setCertificate(toWire(m.certificate()));
                m.block().ifPresent(block -> body.setBlock(toWire(block)));
            }
            case Standing m -> {
                var body = out.getStandingBuilder()
                        .setView(m.view())
                        .setDecided(m.decided())
                        .setAbstains(m.abstains());
                m.reminder().ifPresent(vote -> body.setReminder(toWire(vote)));
            }
            case Fetch m -> out.getFetchBuilder().setFirst(m.first()).setLast(m.last());
            case CatchUp m ->
                out.getCatchUpBuilder()
                        .setHeight(m.height())
                        .setSnapshot(m.snapshot())
                        .setOffset(m.offset());
            case Decided m -> {
                var body = out.getDecidedBuilder().setCertificate(toWire(m.finalization()));
                m.blocks().forEach(block -> body.addBlock(toWire(block)));
            }
            case SnapshotPart m ->
                out.getSnapshotPartBuilder()
                        .setBlock(toWire(m.block()))
                        .setCertificate(toWire(m.finalization()))
                        .setSize(m.size())
                        .setOffset(m.offset())
                        .setData(ByteString.copyFrom(m.data()));
        }
        return out.build().toByteArray();
    }

    /// @throws IllegalArgumentException if the bytes are no message
    public static Message decode(byte[] bytes) {
        Wire.Message in = PARSER.parse(bytes);
        return switch (in.getContentCase()) {
            case PROPOSE ->
                new Propose(
                        block(in.getPropose().getBlock()), vote(in.getPropose().getVote()));
            case CAST -> new Cast(vote(in.getCast().getVote()));
            case CERTIFIED -> {
                Wire.Certified m = in.getCertified();
                yield new Certified(
                        certificate(m.getCertificate()),
                        m.hasBlock() ? Optional.of(block(m.getBlock())) : Optional.empty());
            }
            case STANDING -> {
                Wire.Standing m = in.getStanding();
                yield new Standing(
                        nonNegative("view", m.getView()),
                        nonNegative("height", m.getDecided()),
                        m.getAbstains(),
                        m.hasReminder() ? Optional.of(vote(m.getReminder())) : Optional.empty());
            }
            case FETCH -> {
                Wire.Fetch m = in.getFetch();
                yield new Fetch(nonNegative("first view", m.getFirst()), nonNegative("last view", m.getLast()));
            }
            case CATCH_UP -> {
                Wire.CatchUp m = in.getCatchUp();
                yield new CatchUp(
                        nonNegative("height", m.getHeight()),
                        nonNegative("snapshot", m.getSnapshot()),
                        nonNegative("offset", m.getOffset()));
            }
            case DECIDED -> {
                Wire.Decided m = in.getDecided();
                yield new Decided(
                        m.getBlockList().stream().map(VoteCodec::block).toList(), certificate(m.getCertificate()));
            }
            case SNAPSHOT_PART -> {
                Wire.SnapshotPart m = in.getSnapshotPart();
                yield new SnapshotPart(
                        block(m.getBlock()),
                        certificate(m.getCertificate()),
                        nonNegative("size", m.getSize()),
                        nonNegative("offset", m.getOffset()),
                        m.getData().toByteArray());
            }
            case CONTENT_NOT_SET ->
                throw new IllegalArgumentException("a message of " + bytes.length + " bytes is of no known kind");
        };
    }
}
