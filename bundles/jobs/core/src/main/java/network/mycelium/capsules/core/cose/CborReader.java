package network.mycelium.capsules.core.cose;

import java.util.Arrays;

/// Reads the plain CBOR of a COSE message, which has integer keys and tags that dag-cbor lacks. It refuses indefinite
/// lengths.
final class CborReader {
    static final int UNSIGNED = 0;
    static final int NEGATIVE = 1;
    static final int BYTES = 2;
    static final int TEXT = 3;
    static final int ARRAY = 4;
    static final int MAP = 5;
    static final int TAG = 6;
    static final int SIMPLE = 7;

    private static final int MAX_DEPTH = 16;

    private final byte[] bytes;
    private int at;

    CborReader(byte[] bytes) {
        this.bytes = bytes;
    }

    static IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException("Invalid COSE message: " + problem);
    }

    boolean atEnd() {
        return at == bytes.length;
    }

    private int peek() {
        if (atEnd()) {
            throw invalid("it is truncated");
        }
        return bytes[at] & 0xff;
    }

    /// The major type of the next item.
    int type() {
        return peek() >>> 5;
    }

    /// Consumes the next item if it is null.
    boolean takeNull() {
        boolean isNull = peek() == 0xf6;
        at += isNull ? 1 : 0;
        return isNull;
    }

    /// Reads the head of an item, and returns its value or length.
    long head(int expectedType) {
        if (type() != expectedType) {
            throw invalid("expected major type %d at byte %d".formatted(expectedType, at));
        }
        int size = bytes[at++] & 31;
        if (size < 24) {
            return size;
        }
        if (size > 27) {
            throw invalid("indefinite lengths are not supported");
        }
        long value = 0;
        for (int i = 0; i < 1 << (size - 24); i++) {
            value = value << 8 | peek();
            at++;
        }
        if (value < 0 && expectedType != SIMPLE) {
            throw invalid("a number exceeds 63 bits");
        }
        return value;
    }

    boolean atInteger() {
        return type() <= NEGATIVE;
    }

    long integer() {
        return type() == NEGATIVE ? ~head(NEGATIVE) : head(UNSIGNED);
    }

    byte[] string(int type) {
        long length = head(type);
        if (length > bytes.length - at) {
            throw invalid("it is truncated");
        }
        int from = at;
        at += (int) length;
        return Arrays.copyOfRange(bytes, from, at);
    }

    void skip() {
        skip(0);
    }

    private void skip(int depth) {
        if (depth > MAX_DEPTH) {
            throw invalid("a header is nested too deeply");
        }
        int type = type();
        if (type == BYTES || type == TEXT) {
            string(type);
            return;
        }
        long value = head(type);
        long entries = type == TAG ? 1 : type == ARRAY || type == MAP ? value : 0;
        for (long i = 0; i < entries; i++) {
            skip(depth + 1);
            if (type == MAP) {
                skip(depth + 1);
            }
        }
    }
}
