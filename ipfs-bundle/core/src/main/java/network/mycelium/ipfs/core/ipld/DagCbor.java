package network.mycelium.ipfs.core.ipld;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.core.ipld.Ipld.Bool;
import network.mycelium.ipfs.core.ipld.Ipld.Bytes;
import network.mycelium.ipfs.core.ipld.Ipld.Fields;
import network.mycelium.ipfs.core.ipld.Ipld.Int;
import network.mycelium.ipfs.core.ipld.Ipld.Items;
import network.mycelium.ipfs.core.ipld.Ipld.Link;
import network.mycelium.ipfs.core.ipld.Ipld.Null;
import network.mycelium.ipfs.core.ipld.Ipld.Real;
import network.mycelium.ipfs.core.ipld.Ipld.Text;
import network.mycelium.libp2p.multiformats.Cid;

/// CBOR with one canonical form for each value (ipld: dag-cbor), so that equal values have equal CIDs: the shortest
/// numbers, floats of 64 bits, keys by length and then by bytes, no indefinite lengths, and no tag but 42 for links.
public final class DagCbor {
    /// How deep values may be in each other.
    public static final int MAX_DEPTH = 1_000;

    private static final int LINK = 42;

    private DagCbor() {}

    private static int compareKeys(byte[] one, byte[] other) {
        return one.length != other.length
                ? Integer.compare(one.length, other.length)
                : Arrays.compareUnsigned(one, other);
    }

    // Writing.

    /// @throws IllegalArgumentException if a text is no Unicode
    public static byte[] encode(Ipld value) {
        var out = new ByteArrayOutputStream();
        write(value, out);
        return out.toByteArray();
    }

    private static void write(Ipld value, ByteArrayOutputStream out) {
        switch (value) {
            case Null() -> out.write(0xf6);
            case Bool(boolean yes) -> out.write(yes ? 0xf5 : 0xf4);
            case Int(BigInteger number)
            when number.signum() < 0 -> head(1, number.not().longValue(), out);
            case Int(BigInteger number) -> head(0, number.longValue(), out);
            case Real(double number) -> {
                out.write(0xfb);
                out.writeBytes(ByteBuffer.allocate(Double.BYTES)
                        .putDouble(number == 0 ? 0 : number)
                        .array());
            }
            case Text(String text) -> write(3, utf8(text), out);
            case Bytes(byte[] bytes) -> write(2, bytes, out);
            case Items(List<Ipld> items) -> {
                head(4, items.size(), out);
                items.forEach(item -> write(item, out));
            }
            case Fields(Map<String, Ipld> fields) -> {
                head(5, fields.size(), out);
                fields.entrySet().stream()
                        .map(field -> Map.entry(utf8(field.getKey()), field.getValue()))
                        .sorted((one, other) -> compareKeys(one.getKey(), other.getKey()))
                        .forEach(field -> {
                            write(3, field.getKey(), out);
                            write(field.getValue(), out);
                        });
            }
            case Link(Cid cid) -> {
                head(6, LINK, out);
                byte[] name = cid.bytes();
                head(2, name.length + 1L, out);
                // Once it stood for a binary multibase.
                out.write(0);
                out.writeBytes(name);
            }
        }
    }

    private static void write(int kind, byte[] bytes, ByteArrayOutputStream out) {
        head(kind, bytes.length, out);
        out.writeBytes(bytes);
    }

    /// @param value without a sign
    private static void head(int kind, long value, ByteArrayOutputStream out) {
        int bytes = value >>> 32 != 0 ? 8 : value >>> 16 != 0 ? 4 : value >>> 8 != 0 ? 2 : value >= 24 ? 1 : 0;
        int size = bytes == 0 ? (int) value : 24 + Integer.numberOfTrailingZeros(bytes);
        out.write(kind << 5 | size);
        for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
            out.write((int) (value >>> shift));
        }
    }

    private static byte[] utf8(String text) {
        try {
            ByteBuffer bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] utf8 = new byte[bytes.remaining()];
            bytes.get(utf8);
            return utf8;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("A string has an unpaired surrogate", e);
        }
    }

    // Reading.

    /// @throws IllegalArgumentException if the bytes are not exactly one value in its one form
    public static Ipld decode(byte[] bytes) {
        return decode(bytes, true);
    }

    /// Also reads what older encoders wrote, as the specification's "Decode strictness" allows: keys in any order,
    /// longer integers, shorter floats, negative zero, and strings that are not UTF-8 (see [NameBytes]).
    ///
    /// @throws IllegalArgumentException if the bytes are not exactly one value
    public static Ipld decodeLoose(byte[] bytes) {
        return decode(bytes, false);
    }

    private static Ipld decode(byte[] bytes, boolean strict) {
        var in = new Input(bytes, strict);
        Ipld value = in.value(0);
        if (in.at < bytes.length) {
            throw in.wrong("%d bytes follow the value".formatted(bytes.length - in.at));
        }
        return value;
    }

    private static final class Input {
        private final byte[] bytes;
        private final boolean strict;
        private int at;

        Input(byte[] bytes, boolean strict) {
            this.strict = strict;
            this.bytes = bytes;
        }

        IllegalArgumentException wrong(String what) {
            return new IllegalArgumentException("Invalid dag-cbor at byte %d: %s".formatted(at, what));
        }

        private int next() {
            if (at == bytes.length) {
                throw wrong("it is truncated");
            }
            return bytes[at++] & 0xff;
        }

        Ipld value(int depth) {
            if (depth > MAX_DEPTH) {
                throw wrong("values are nested more than %d deep".formatted(MAX_DEPTH));
            }
            int head = next();
            int kind = head >>> 5;
            if (kind == 7) {
                return simple(head);
            }
            long value = number(head & 31);
            return switch (kind) {
                case 0 -> new Int(unsigned(value));
                case 1 -> new Int(unsigned(value).not());
                case 2 -> new Bytes(take(value));
                case 3 -> new Text(text(take(value)));
                case 4 -> items(count(value, 1), depth);
                case 5 -> fields(count(value, 2), depth);
                default -> link(value);
            };
        }

        private static BigInteger unsigned(long value) {
            return value >= 0 ? BigInteger.valueOf(value) : new BigInteger(Long.toUnsignedString(value));
        }

        private long number(int size) {
            if (size < 24) {
                return size;
            }
            if (size > 27) {
                throw wrong("indefinite lengths are not allowed");
            }
            int count = 1 << size - 24;
            long value = 0;
            for (int i = 0; i < count; i++) {
                value = value << 8 | next();
            }
            boolean isShortest = count == 1 ? value >= 24 : value >>> 4 * count != 0;
            if (strict && !isShortest) {
                throw wrong("a number is not in its shortest form");
            }
            return value;
        }

        private Ipld simple(int head) {
            if (strict && (head == 0xf9 || head == 0xfa)) {
                throw wrong("unsupported value %#x".formatted(head));
            }
            return switch (head) {
                case 0xf4 -> new Bool(false);
                case 0xf5 -> new Bool(true);
                case 0xf6 -> new Null();
                case 0xf9 ->
                    new Real(Float.float16ToFloat(
                            ByteBuffer.wrap(take(Short.BYTES)).getShort()));
                case 0xfa -> new Real(ByteBuffer.wrap(take(Float.BYTES)).getFloat());
                case 0xfb -> real(ByteBuffer.wrap(take(Double.BYTES)).getLong());
                default -> throw wrong("unsupported value %#x".formatted(head));
            };
        }

        private Ipld real(long bits) {
            if (strict && bits == Long.MIN_VALUE) {
                throw wrong("negative zero is not allowed");
            }
            return new Real(Double.longBitsToDouble(bits));
        }

        /// Before memory is taken for them, there must be bytes for so many.
        private int count(long value, int least) {
            if (value < 0 || value > (bytes.length - at) / least) {
                throw wrong("it is too short for %s values".formatted(Long.toUnsignedString(value)));
            }
            return (int) value;
        }

        private byte[] take(long length) {
            int size = count(length, 1);
            at += size;
            return Arrays.copyOfRange(bytes, at - size, at);
        }

        private String text(byte[] utf8) {
            if (!strict) {
                return NameBytes.decode(utf8);
            }
            try {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(utf8))
                        .toString();
            } catch (CharacterCodingException e) {
                throw wrong("a string is not UTF-8");
            }
        }

        private Ipld items(int count, int depth) {
            List<Ipld> items = new ArrayList<>(Math.min(count, 1_024));
            for (int i = 0; i < count; i++) {
                items.add(value(depth + 1));
            }
            return new Items(items);
        }

        private Ipld fields(int count, int depth) {
            Map<String, Ipld> fields = new LinkedHashMap<>();
            byte[] before = null;
            for (int i = 0; i < count; i++) {
                int head = next();
                if (head >>> 5 != 3) {
                    throw wrong("a key is not a string");
                }
                byte[] key = take(number(head & 31));
                if (strict && before != null && compareKeys(before, key) >= 0) {
                    throw wrong("keys are out of order or duplicated");
                }
                before = key;
                if (fields.put(text(key), value(depth + 1)) != null) {
                    throw wrong("keys are duplicated");
                }
            }
            return new Fields(fields);
        }

        private Ipld link(long tag) {
            int head = next();
            if (tag != LINK || head >>> 5 != 2) {
                throw wrong("it has a tag that is not a link");
            }
            byte[] name = take(number(head & 31));
            if (name.length == 0 || name[0] != 0) {
                throw wrong("a link does not begin with 0");
            }
            return new Link(Cid.parse(Arrays.copyOfRange(name, 1, name.length)));
        }
    }
}
