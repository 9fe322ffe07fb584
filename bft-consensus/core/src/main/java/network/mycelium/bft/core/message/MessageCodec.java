package network.mycelium.bft.core.message;

import static network.mycelium.bft.core.message.VoteCodec.present;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.message.Message.Cast;
import network.mycelium.bft.core.message.Message.CatchUp;
import network.mycelium.bft.core.message.Message.Certified;
import network.mycelium.bft.core.message.Message.Decided;
import network.mycelium.bft.core.message.Message.Fetch;
import network.mycelium.bft.core.message.Message.Propose;
import network.mycelium.bft.core.message.Message.SnapshotPart;
import network.mycelium.bft.core.message.Message.Standing;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Vote;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Messages as bytes: `simplex.proto`. Every message has the same field numbers for the same things, so one
/// reader collects the parts and the kind says which of them belong.
public final class MessageCodec {
    private static final int KINDS = 8;

    private MessageCodec() {}

    public static byte[] encode(Message message) {
        var out = new ProtoWriter();
        ProtoWriter whole = switch (message) {
            case Propose m ->
                out.message(
                        1,
                        new ProtoWriter().message(1, VoteCodec.block(m.block())).message(2, VoteCodec.vote(m.vote())));
            case Cast m -> out.message(2, new ProtoWriter().message(2, VoteCodec.vote(m.vote())));
            case Certified m -> {
                var body = new ProtoWriter();
                m.block().ifPresent(block -> body.message(1, VoteCodec.block(block)));
                yield out.message(3, body.message(3, VoteCodec.certificate(m.certificate())));
            }
            case Standing m -> {
                var body = new ProtoWriter();
                m.reminder().ifPresent(vote -> body.message(2, VoteCodec.vote(vote)));
                yield out.message(4, numbers(body, m.view(), m.decided(), m.abstains() ? 1 : 0));
            }
            case Fetch m -> out.message(5, numbers(new ProtoWriter(), m.first(), m.last(), 0));
            case CatchUp m -> out.message(6, numbers(new ProtoWriter(), m.height(), m.snapshot(), m.offset()));
            case Decided m -> {
                var body = new ProtoWriter();
                m.blocks().forEach(block -> body.message(1, VoteCodec.block(block)));
                yield out.message(7, body.message(3, VoteCodec.certificate(m.finalization())));
            }
            case SnapshotPart m -> {
                ProtoWriter body = new ProtoWriter()
                        .message(1, VoteCodec.block(m.block()))
                        .message(3, VoteCodec.certificate(m.finalization()));
                Fields.put(body, 5, m.size());
                Fields.put(body, 6, m.offset());
                Fields.put(body, 7, m.data());
                yield out.message(8, body);
            }
        };
        return whole.toBytes();
    }

    private static ProtoWriter numbers(ProtoWriter out, long first, long second, long third) {
        Fields.put(out, 4, first);
        Fields.put(out, 5, second);
        Fields.put(out, 6, third);
        return out;
    }

    /// @throws IllegalArgumentException if the bytes are no message
    public static Message decode(byte[] bytes) {
        var in = new ProtoReader(bytes);
        Message message = null;
        for (int field; (field = in.next()) != 0; ) {
            if (field <= KINDS) {
                message = new Parts(in.message()).message(field);
            }
        }
        if (message == null) {
            throw new IllegalArgumentException("a message of " + bytes.length + " bytes is of no known kind");
        }
        return message;
    }

    private static final class Parts {
        private final List<Block> blocks = new ArrayList<>();
        private Vote vote;
        private Certificate certificate;
        private long first;
        private long second;
        private int third;
        private byte[] data = {};

        Parts(ProtoReader in) {
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> blocks.add(VoteCodec.block(in.message()));
                    case 2 -> vote = VoteCodec.vote(in.message());
                    case 3 -> certificate = VoteCodec.certificate(in.message());
                    case 4 -> first = Fields.time(in);
                    case 5 -> second = Fields.time(in);
                    case 6 -> third = Fields.number(in);
                    case 7 -> data = in.bytes();
                    default -> {}
                }
            }
        }

        private Block block() {
            return present(blocks.isEmpty() ? null : blocks.getLast(), "message", "block");
        }

        private Certificate certificate() {
            return present(certificate, "message", "certificate");
        }

        private int size() {
            if (second > Integer.MAX_VALUE) {
                throw new IllegalArgumentException("a snapshot has less than 2 GiB, not " + second + " bytes");
            }
            return (int) second;
        }

        private Vote vote() {
            return present(vote, "message", "vote");
        }

        Message message(int kind) {
            return switch (kind) {
                case 1 -> new Propose(block(), vote());
                case 2 -> new Cast(vote());
                case 3 -> new Certified(certificate(), blocks.isEmpty() ? Optional.empty() : Optional.of(block()));
                case 4 -> new Standing(first, second, third != 0, Optional.ofNullable(vote));
                case 5 -> new Fetch(first, second);
                case 6 -> new CatchUp(first, second, third);
                case 7 -> new Decided(blocks, certificate());
                default -> new SnapshotPart(block(), certificate(), size(), third, data);
            };
        }
    }
}
