package network.mycelium.spores.core.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.wire.ProtoReader;

/// The fields of one message of protocol buffers, by number. What is absent is zero or empty, what is unknown is
/// passed over.
///
/// Each method throws an IllegalArgumentException if the bytes are no message, or the field is of another type.
public final class Fields {
    private final byte[] message;

    public Fields(byte[] message) {
        this.message = message;
    }

    private <T> Optional<T> one(int field, Function<ProtoReader, T> read) {
        Optional<T> found = Optional.empty();
        var in = new ProtoReader(message);
        for (int next = in.next(); next != 0; next = in.next()) {
            if (next == field) {
                // Others would put two messages together, or take the last one: no writer in good order asks for that.
                if (found.isPresent()) {
                    throw new IllegalArgumentException("field " + field + " is there twice");
                }
                found = Optional.of(read.apply(in));
            }
        }
        return found;
    }

    /// @return 0 if it is absent
    public long number(int field) {
        return one(field, ProtoReader::varint).orElse(0L);
    }

    /// A number that is never so large that its sign would change.
    public long positive(int field) {
        long number = number(field);
        if (number < 0) {
            throw new IllegalArgumentException("field " + field + " is larger than any that is allowed");
        }
        return number;
    }

    public boolean flag(int field) {
        return number(field) != 0;
    }

    public boolean has(int field) {
        return one(field, in -> field).isPresent();
    }

    public byte[] bytes(int field) {
        return one(field, ProtoReader::bytes).orElseGet(() -> new byte[0]);
    }

    public String text(int field) {
        return one(field, ProtoReader::utf8).orElse("");
    }

    /// Each value of a repeated field, in order.
    public <T> List<T> all(int field, Function<byte[], T> read) {
        List<T> values = new ArrayList<>();
        var in = new ProtoReader(message);
        for (int next = in.next(); next != 0; next = in.next()) {
            if (next == field) {
                values.add(read.apply(in.bytes()));
            }
        }
        return values;
    }

    /// Which of the fields up to a number is there, of which one must be, once.
    ///
    /// @param what the message is, for people
    public int only(String what, int first, int last) {
        int found = 0;
        var in = new ProtoReader(message);
        for (int next = in.next(); next != 0; next = in.next()) {
            if (next >= first && next <= last) {
                if (found != 0) {
                    throw new IllegalArgumentException(what + " is of two kinds");
                }
                found = next;
            }
        }
        if (found == 0) {
            throw new IllegalArgumentException(what + " is of no known kind");
        }
        return found;
    }
}
