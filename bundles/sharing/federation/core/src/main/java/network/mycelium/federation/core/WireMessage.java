package network.mycelium.federation.core;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import network.mycelium.wire.ProtoReader;

/// Reads the fields of a Protobuf message by number. Unknown fields are ignored, and a missing one has its default.
/// Every method throws [IllegalArgumentException] for a malformed message.
public record WireMessage(byte[] encoded) {
    public String text(int field) {
        return last(field, ProtoReader::utf8, "");
    }

    public byte[] bytes(int field) {
        return last(field, ProtoReader::bytes, new byte[0]);
    }

    /// A number from 0 to `max`.
    public long number(int field, long max) {
        long value = last(field, ProtoReader::varint, 0L);
        if (value < 0 || value > max) {
            throw new IllegalArgumentException("Field %d is %d; expected 0 to %d".formatted(field, value, max));
        }
        return value;
    }

    public int integer(int field) {
        return (int) number(field, Integer.MAX_VALUE);
    }

    public boolean flag(int field) {
        return number(field, 1) == 1;
    }

    /// The values of a repeated field of bytes or messages.
    public <T> List<T> list(int field, int max, Function<byte[], T> parser) {
        return all(field, max, in -> parser.apply(in.bytes()));
    }

    public List<String> texts(int field, int max) {
        return all(field, max, ProtoReader::utf8);
    }

    private <T> List<T> all(int field, int max, Function<ProtoReader, T> value) {
        List<T> values = new ArrayList<>();
        var in = new ProtoReader(encoded);
        for (int next; (next = in.next()) != 0; ) {
            if (next == field) {
                if (values.size() == max) {
                    throw new IllegalArgumentException("Field %d has more than %d values".formatted(field, max));
                }
                values.add(value.apply(in));
            }
        }
        return List.copyOf(values);
    }

    private <T> T last(int field, Function<ProtoReader, T> value, T missing) {
        T found = missing;
        var in = new ProtoReader(encoded);
        for (int next; (next = in.next()) != 0; ) {
            if (next == field) {
                found = value.apply(in);
            }
        }
        return found;
    }
}
