package network.mycelium.spores.core.raft.message;

import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.Message.Append;
import network.mycelium.spores.core.raft.message.Message.AppendResponse;
import network.mycelium.spores.core.raft.message.Message.Heartbeat;
import network.mycelium.spores.core.raft.message.Message.HeartbeatResponse;
import network.mycelium.spores.core.raft.message.Message.Removed;
import network.mycelium.spores.core.raft.message.Message.SnapshotChunk;
import network.mycelium.spores.core.raft.message.Message.SnapshotResponse;
import network.mycelium.spores.core.raft.message.Message.TimeoutNow;
import network.mycelium.spores.core.raft.message.Message.VoteRequest;
import network.mycelium.spores.core.raft.message.Message.VoteResponse;
import network.mycelium.spores.core.wire.Fields;
import network.mycelium.wire.ProtoWriter;

/// Messages as bytes: `raft.proto`.
public final class MessageCodec {
    private MessageCodec() {}

    public static byte[] encode(Message message) {
        var out = new ProtoWriter();
        ProtoWriter body = switch (message) {
            case VoteRequest m ->
                out.message(1, numbers(m.term(), m.lastIndex(), m.lastTerm(), bit(m.pre()), bit(m.transfer())));
            case VoteResponse m ->
                out.message(
                        2,
                        numbers(
                                m.term(),
                                bit(m.pre()),
                                bit(m.granted()),
                                bit(m.restarted()),
                                m.lastIndex(),
                                m.lastTerm()));
            case Heartbeat m -> out.message(3, numbers(m.term(), m.commit(), m.round(), m.leaderCommit(), m.timeout()));
            case HeartbeatResponse m -> out.message(4, numbers(m.term(), m.round(), m.next(), m.lastTerm()));
            case Append m -> {
                ProtoWriter append = numbers(m.term(), m.previousIndex(), m.previousTerm(), m.commit());
                m.entries().forEach(entry -> append.message(5, entry(entry)));
                yield out.message(5, append);
            }
            case AppendResponse m ->
                out.message(6, numbers(m.term(), bit(m.accepted()), m.index(), m.hintIndex(), m.hintTerm()));
            case SnapshotChunk m ->
                out.message(
                        7,
                        numbers(m.term(), m.index(), m.lastTerm(), m.size(), m.checksum(), m.offset())
                                .bytes(7, m.configuration().encode())
                                .bytes(8, m.data()));
            case SnapshotResponse m -> out.message(8, numbers(m.term(), m.index(), m.next()));
            case TimeoutNow m -> out.message(9, numbers(m.term()));
            case Removed m -> out.message(10, numbers(m.term(), m.index()));
        };
        return body.toBytes();
    }

    /// Fields 1, 2, 3 and so on.
    static ProtoWriter numbers(long... values) {
        var out = new ProtoWriter();
        for (int i = 0; i < values.length; i++) {
            out.varint(i + 1, values[i]);
        }
        return out;
    }

    private static long bit(boolean value) {
        return value ? 1 : 0;
    }

    static ProtoWriter entry(Entry entry) {
        return numbers(entry.index(), entry.term(), entry.kind().ordinal()).bytes(4, entry.data());
    }

    static Entry entry(byte[] bytes) {
        var in = new Fields(bytes);
        long kind = in.number(3);
        if (kind < 0 || kind >= Kind.values().length) {
            throw new IllegalArgumentException("an entry is of the unknown kind " + kind);
        }
        if (kind == Kind.CONFIGURATION.ordinal()) {
            Configuration.decode(in.bytes(4));
        }
        return new Entry(in.positive(1), in.positive(2), Kind.values()[(int) kind], in.bytes(4));
    }

    /// @throws IllegalArgumentException if the bytes are no message
    public static Message decode(byte[] bytes) {
        var message = new Fields(bytes);
        int kind = message.only("a message", 1, 10);
        var in = new Fields(message.bytes(kind));
        long term = in.positive(1);
        return switch (kind) {
            case 1 -> new VoteRequest(term, in.positive(2), in.positive(3), in.flag(4), in.flag(5));
            case 2 -> new VoteResponse(term, in.flag(2), in.flag(3), in.flag(4), in.positive(5), in.positive(6));
            case 3 -> new Heartbeat(term, in.positive(2), in.positive(3), in.positive(4), in.positive(5));
            case 4 -> new HeartbeatResponse(term, in.positive(2), in.positive(3), in.positive(4));
            case 5 -> new Append(term, in.positive(2), in.positive(3), in.all(5, MessageCodec::entry), in.positive(4));
            case 6 -> new AppendResponse(term, in.flag(2), in.positive(3), in.positive(4), in.positive(5));
            case 7 ->
                new SnapshotChunk(
                        term,
                        in.positive(2),
                        in.positive(3),
                        Configuration.decode(in.bytes(7)),
                        in.positive(4),
                        in.positive(5),
                        place(in, 6),
                        in.bytes(8));
            case 8 -> new SnapshotResponse(term, in.positive(2), place(in, 3));
            case 9 -> new TimeoutNow(term);
            default -> new Removed(term, in.positive(2));
        };
    }

    /// Where in a snapshot.
    private static int place(Fields in, int field) {
        long place = in.number(field);
        if (place != (int) place || place < 0) {
            throw new IllegalArgumentException("no snapshot has a byte " + Long.toUnsignedString(place));
        }
        return (int) place;
    }
}
