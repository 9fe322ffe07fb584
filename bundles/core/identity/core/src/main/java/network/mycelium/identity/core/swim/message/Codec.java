package network.mycelium.identity.core.swim.message;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import network.mycelium.identity.core.swim.message.Message.Beat;
import network.mycelium.identity.core.swim.message.Message.Entry;
import network.mycelium.identity.core.swim.message.Message.Held;
import network.mycelium.identity.core.swim.message.Message.News;
import network.mycelium.identity.core.swim.message.Message.Pace;
import network.mycelium.identity.core.swim.message.Message.Want;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The bytes of messages, as `swim.proto` of the api says. Signatures are signed envelopes: who signed and what is read
/// from them here, and whether it is genuine is asked later, if it is news at all.
public final class Codec {
    /// Of a whole message; what is longer is of no honest node.
    public static final int MAX_SIZE = 1 << 20;

    /// Of a key, a signature and a few numbers.
    private static final int MAX_ENVELOPE = 1024;

    private Codec() {}

    public static byte[] encode(Message message) {
        var out = new ProtoWriter();
        switch (message) {
            case Beat(long sum, Pace pace) -> {
                if (sum != 0) {
                    out.varint(1, sum);
                }
                if (pace != Pace.NORMAL) {
                    out.varint(10, pace == Pace.ECO ? 1 : 2);
                }
            }
            case News(List<Alive> alive, List<Suspicion> suspected) -> {
                alive.forEach(one -> out.message(2, write(one)));
                suspected.forEach(one -> out.message(3, write(one)));
            }
            case Want(List<Long> words, List<Long> doubts) -> {
                write(out, 4, words);
                write(out, 5, doubts);
            }
            case Message.Ask(long place) -> out.varint(6, place);
            case Message.Heard(long place, long millis) ->
                out.message(7, new ProtoWriter().varint(1, place).varint(2, millis));
            case Message.Sums(long[] sums) ->
                write(out, 8, LongStream.of(sums).boxed().toList());
            case Held held -> out.message(9, write(held));
        }
        return out.toBytes();
    }

    private static void write(ProtoWriter out, int field, List<Long> numbers) {
        if (!numbers.isEmpty()) {
            ByteBuffer bytes = ByteBuffer.allocate(numbers.size() * Long.BYTES);
            numbers.forEach(bytes::putLong);
            out.bytes(field, bytes.array());
        }
    }

    private static ProtoWriter write(Alive alive) {
        var out = new ProtoWriter().bytes(1, alive.signature());
        alive.report().ifPresent(report -> out.bytes(2, report));
        return out;
    }

    private static ProtoWriter write(Suspicion suspicion) {
        var out = new ProtoWriter()
                .varint(1, suspicion.place())
                .varint(2, suspicion.version().run())
                .varint(3, suspicion.version().incarnation());
        suspicion.confirmations().values().forEach(envelope -> out.bytes(4, envelope));
        return out;
    }

    private static ProtoWriter write(Held held) {
        var out = new ProtoWriter().varint(1, held.parts());
        for (Entry entry : held.entries()) {
            var one = new ProtoWriter()
                    .varint(1, entry.place())
                    .varint(2, entry.version().run())
                    .varint(3, entry.version().incarnation());
            if (entry.suspected()) {
                one.varint(4, 1);
            }
            out.message(2, one);
        }
        return out;
    }

    /// @throws IllegalArgumentException if the bytes are no message, or it has more than it may
    public static Message decode(byte[] bytes) {
        var in = new ProtoReader(bytes);
        long sum = 0;
        Pace pace = Pace.NORMAL;
        List<Alive> alive = new ArrayList<>();
        List<Suspicion> suspected = new ArrayList<>();
        List<Long> words = List.of();
        List<Long> doubts = List.of();
        List<Message> others = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> sum = in.varint();
                case 2 -> add(alive, alive(in.message()), Message.MAX_NEWS);
                case 3 -> add(suspected, suspicion(in.message()), Message.MAX_NEWS);
                case 4 -> words = numbers(in.bytes(), Message.MAX_NEWS);
                case 5 -> doubts = numbers(in.bytes(), Message.MAX_NEWS);
                case 6 -> add(others, new Message.Ask(in.varint()), 1);
                case 7 -> add(others, heard(in.message()), 1);
                case 8 -> add(others, sums(in.bytes()), 1);
                case 9 -> add(others, held(in.message()), 1);
                case 10 -> pace = pace(in.varint());
                default -> {}
            }
        }
        if (!words.isEmpty() || !doubts.isEmpty()) {
            others.add(new Want(words, doubts));
        }
        if (!alive.isEmpty() || !suspected.isEmpty()) {
            others.add(new News(alive, suspected));
        }
        if (others.isEmpty()) {
            return new Beat(sum, pace);
        }
        if (others.size() > 1 || sum != 0 || pace != Pace.NORMAL) {
            throw new IllegalArgumentException("A message is of more than one kind");
        }
        return others.getFirst();
    }

    private static Pace pace(long value) {
        if (value < 0 || value > 2) {
            throw new IllegalArgumentException("There is no pace " + value);
        }
        return value == 1 ? Pace.ECO : value == 2 ? Pace.ACCEPTED : Pace.NORMAL;
    }

    private static Message sums(byte[] bytes) {
        List<Long> sums = numbers(bytes, Message.PARTS);
        if (sums.size() != Message.PARTS) {
            throw new IllegalArgumentException("%d sums where %d belong".formatted(sums.size(), Message.PARTS));
        }
        return new Message.Sums(sums.stream().mapToLong(Long::longValue).toArray());
    }

    private static List<Long> numbers(byte[] bytes, int limit) {
        if (bytes.length % Long.BYTES != 0 || bytes.length / Long.BYTES > limit) {
            throw new IllegalArgumentException(
                    "%d bytes where at most %d numbers of 8 bytes belong".formatted(bytes.length, limit));
        }
        LongBuffer numbers = ByteBuffer.wrap(bytes).asLongBuffer();
        return LongStream.generate(numbers::get)
                .limit(numbers.remaining())
                .boxed()
                .toList();
    }

    private static byte[] bytes(ProtoReader in, int limit) {
        byte[] bytes = in.bytes();
        if (bytes.length > limit) {
            throw new IllegalArgumentException("%d bytes where at most %d belong".formatted(bytes.length, limit));
        }
        return bytes;
    }

    private static <T> void add(List<T> to, T one, int limit) {
        if (to.size() == limit) {
            throw new IllegalArgumentException("A message tells of more than " + limit);
        }
        to.add(one);
    }

    /// A signed envelope, read and not verified.
    private record Sealed(long signer, ProtoReader payload) {
        static Sealed read(byte[] envelope) {
            var in = new ProtoReader(envelope);
            byte[] key = {};
            var payload = new ProtoReader(key);
            for (int field; (field = in.next()) != 0; ) {
                if (field == 1) {
                    key = in.bytes();
                } else if (field == 3) {
                    payload = in.message();
                }
            }
            return new Sealed(RingPosition.of(PeerId.ofPublicKey(key)), payload);
        }
    }

    private static Alive alive(ProtoReader in) {
        byte[] envelope = {};
        Optional<byte[]> report = Optional.empty();
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                envelope = bytes(in, MAX_ENVELOPE);
            } else if (field == 2) {
                report = Optional.of(bytes(in, Alive.MAX_REPORT));
            }
        }
        Sealed sealed = Sealed.read(envelope);
        long run = 0;
        long incarnation = 0;
        byte[] hash = {};
        ProtoReader payload = sealed.payload;
        for (int field; (field = payload.next()) != 0; ) {
            switch (field) {
                case 1 -> run = payload.varint();
                case 2 -> incarnation = payload.varint();
                case 3 -> hash = payload.bytes();
                default -> {}
            }
        }
        return new Alive(sealed.signer, new Version(run, incarnation), hash, report, envelope);
    }

    private static Suspicion suspicion(ProtoReader in) {
        long place = 0;
        long run = 0;
        long incarnation = 0;
        Map<Long, byte[]> confirmations = new LinkedHashMap<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> place = in.varint();
                case 2 -> run = in.varint();
                case 3 -> incarnation = in.varint();
                case 4 -> {
                    byte[] envelope = bytes(in, MAX_ENVELOPE);
                    confirmations.put(Sealed.read(envelope).signer, envelope);
                    if (confirmations.size() > Suspicion.MAX) {
                        throw new IllegalArgumentException(
                                "A suspicion has more than %d confirmations".formatted(Suspicion.MAX));
                    }
                }
                default -> {}
            }
        }
        return new Suspicion(place, new Version(run, incarnation), confirmations);
    }

    private static Message heard(ProtoReader in) {
        long place = 0;
        long millis = 0;
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                place = in.varint();
            } else if (field == 2) {
                millis = in.varint();
            }
        }
        return new Message.Heard(place, millis);
    }

    private static Held held(ProtoReader in) {
        long parts = 0;
        List<Entry> entries = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                parts = in.varint();
            } else if (field == 2) {
                add(entries, entry(in.message()), Message.MAX_HELD);
            }
        }
        return new Held(parts, entries);
    }

    private static Entry entry(ProtoReader in) {
        long place = 0;
        long run = 0;
        long incarnation = 0;
        boolean suspected = false;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> place = in.varint();
                case 2 -> run = in.varint();
                case 3 -> incarnation = in.varint();
                case 4 -> suspected = in.varint() != 0;
                default -> {}
            }
        }
        return new Entry(place, new Version(run, incarnation), suspected);
    }
}
