package network.mycelium.ram.core.message;

import network.mycelium.libp2p.PeerId;
import network.mycelium.ram.core.message.Opening.Begin;
import network.mycelium.ram.core.message.Opening.Join;
import network.mycelium.ram.core.message.Opening.Questions;
import network.mycelium.ram.core.message.Opening.Relay;
import network.mycelium.ram.core.message.Reply.Checked;
import network.mycelium.ram.core.message.Reply.Commit;
import network.mycelium.ram.core.message.Reply.Failure;
import network.mycelium.ram.core.message.Reply.Received;
import network.mycelium.ram.core.pair.Answer;
import network.mycelium.ram.core.pair.Answer.Standing;
import network.mycelium.ram.core.pair.Ask;
import network.mycelium.ram.core.pair.Ask.Wish;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The small messages as bytes. What is read throws [IllegalArgumentException] if it is none.
public final class Codec {
    private static final byte[] NONE = {};

    private Codec() {}

    public static byte[] encode(Opening opening) {
        var out = new ProtoWriter();
        switch (opening) {
            case Begin m ->
                out.message(
                        1,
                        new ProtoWriter()
                                .text(1, m.guest())
                                .varint(2, m.session())
                                .varint(3, m.memory())
                                .bytes(4, m.description())
                                .bytes(5, m.key()));
            case Join m -> out.message(2, join(m));
            case Questions m -> out.message(3, new ProtoWriter().varint(1, m.session()));
            case Relay m ->
                out.message(4, new ProtoWriter().bytes(1, m.to().bytes()).message(2, join(m.join())));
        }
        return out.toBytes();
    }

    private static ProtoWriter join(Join join) {
        return new ProtoWriter().varint(1, join.session()).bytes(2, join.salt());
    }

    public static Opening opening(byte[] message) {
        return oneOf(new ProtoReader(message), (kind, in) -> switch (kind) {
            case 1 -> begin(in.message());
            case 2 -> join(in.message());
            case 3 -> new Questions(numbers(in.message()).first());
            case 4 -> relay(in.message());
            default -> null;
        });
    }

    private static Join join(ProtoReader in) {
        long session = 0;
        byte[] salt = NONE;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> session = in.varint();
                case 2 -> salt = in.bytes();
                default -> {}
            }
        }
        return new Join(session, salt);
    }

    private static Relay relay(ProtoReader in) {
        byte[] to = NONE;
        var join = new Join(0, NONE);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> to = in.bytes();
                case 2 -> join = join(in.message());
                default -> {}
            }
        }
        return new Relay(PeerId.parse(to), join);
    }

    private static Begin begin(ProtoReader in) {
        String guest = "";
        long session = 0;
        long memory = 0;
        byte[] description = NONE;
        byte[] key = NONE;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> guest = in.utf8();
                case 2 -> session = in.varint();
                case 3 -> memory = in.varint();
                case 4 -> description = in.bytes();
                case 5 -> key = in.bytes();
                default -> {}
            }
        }
        return new Begin(guest, session, memory, description, key);
    }

    /// @param refusal empty if the copy is kept
    public static byte[] begun(String refusal) {
        return new ProtoWriter().text(1, refusal).toBytes();
    }

    /// @return why the copy is not kept; empty if it is
    public static String refusal(byte[] message) {
        var in = new ProtoReader(message);
        String refusal = "";
        for (int field; (field = in.next()) != 0; ) {
            refusal = field == 1 ? in.utf8() : refusal;
        }
        return refusal;
    }

    public static byte[] encode(Ask ask) {
        return numbers(ask.number(), ask.wish().ordinal()).toBytes();
    }

    public static Ask ask(byte[] message) {
        Numbers read = numbers(new ProtoReader(message));
        return new Ask(read.first(), value(Wish.values(), read.second()));
    }

    public static byte[] encode(Answer answer) {
        return numbers(answer.number(), answer.standing().ordinal()).toBytes();
    }

    public static Answer answer(byte[] message) {
        Numbers read = numbers(new ProtoReader(message));
        return new Answer(read.first(), value(Standing.values(), read.second()));
    }

    public static byte[] encode(Reply reply) {
        return switch (reply) {
            case Received m ->
                new ProtoWriter().message(1, numbers(m.epoch(), m.number())).toBytes();
            case Commit m ->
                new ProtoWriter()
                        .message(
                                2,
                                new ProtoWriter()
                                        .varint(1, m.commit().epoch())
                                        .bytes(2, m.commit().proof()))
                        .toBytes();
            case Failure m -> new ProtoWriter().text(3, m.why()).toBytes();
            case Checked m -> new ProtoWriter().varint(4, m.number()).toBytes();
        };
    }

    public static Reply reply(byte[] message) {
        return oneOf(new ProtoReader(message), (kind, in) -> switch (kind) {
            case 1 -> {
                Numbers read = numbers(in.message());
                yield new Received(read.first(), (int) read.second());
            }
            case 2 -> new Commit(commit(in.message()));
            case 3 -> new Failure(in.utf8());
            case 4 -> new Checked(in.varint());
            default -> null;
        });
    }

    private static network.mycelium.ram.core.epoch.Commit commit(ProtoReader in) {
        long epoch = 0;
        byte[] proof = NONE;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> epoch = in.varint();
                case 2 -> proof = in.bytes();
                default -> {}
            }
        }
        return new network.mycelium.ram.core.epoch.Commit(epoch, proof);
    }

    /// Reads a field of a message that has one of them.
    ///
    /// @param <T> what it is
    interface Field<T> {
        /// @return null if the field is unknown
        T read(int number, ProtoReader in);
    }

    /// The last known field counts.
    static <T> T oneOf(ProtoReader in, Field<T> fields) {
        T value = null;
        for (int field; (field = in.next()) != 0; ) {
            T read = fields.read(field, in);
            value = read == null ? value : read;
        }
        if (value == null) {
            throw new IllegalArgumentException("unknown message type");
        }
        return value;
    }

    private record Numbers(long first, long second) {}

    private static ProtoWriter numbers(long first, long second) {
        return new ProtoWriter().varint(1, first).varint(2, second & 0xffffffffL);
    }

    private static Numbers numbers(ProtoReader in) {
        long first = 0;
        long second = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> first = in.varint();
                case 2 -> second = in.varint();
                default -> {}
            }
        }
        return new Numbers(first, second);
    }

    static <E> E value(E[] values, long number) {
        if (number < 0 || number >= values.length) {
            throw new IllegalArgumentException("a message has the unknown value " + number);
        }
        return values[(int) number];
    }
}
