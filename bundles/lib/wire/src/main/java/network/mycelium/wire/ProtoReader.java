package network.mycelium.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Reads one message of protocol buffers within its bytes, so nothing can be larger than the message is. Unknown
/// fields are skipped; call [#next] until it says 0, and one of the value calls for each field that is known.
///
/// Stricter than protobuf's libraries in one thing: a known field of another wire type is an error, and no unknown
/// field.
public final class ProtoReader {
    private static final int GROUP = 3;
    private static final int GROUP_END = 4;
    /// Groups within groups, as protobuf's libraries take them.
    private static final int MAX_DEPTH = 100;

    private final byte[] buffer;
    private final int end;
    private int position;
    private int wireType;
    private int valueStart;

    public ProtoReader(byte[] message) {
        this(message, 0, message.length);
    }

    public ProtoReader(byte[] buffer, int offset, int length) {
        this.buffer = buffer;
        this.position = offset;
        this.end = offset + length;
    }

    /// Moves to the next field.
    ///
    /// @return its number, or 0 at the end
    /// @throws IllegalArgumentException if the bytes are no message
    public int next() {
        if (position == end) {
            return 0;
        }
        int key = key();
        wireType = key & 7;
        valueStart = position;
        skipValue(key, 0);
        return key >>> 3;
    }

    private int key() {
        long key = raw();
        long field = key >>> 3;
        if (field == 0 || field > 0x1fffffff) {
            throw new IllegalArgumentException("A message has the invalid field number " + field);
        }
        return (int) key;
    }

    private void skipValue(int key, int depth) {
        switch (key & 7) {
            case 0 -> raw();
            case 1 -> skip(8);
            case 2 -> skip(raw());
            case GROUP -> skipGroup(key, depth + 1);
            case 5 -> skip(4);
            default -> throw new IllegalArgumentException("A message has the unknown wire type " + (key & 7));
        }
    }

    /// Nothing writes groups any more, but an unknown field may be one.
    private void skipGroup(int start, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("A message has groups nested more than %d deep".formatted(MAX_DEPTH));
        }
        for (int key; (key = key()) != (start & ~7 | GROUP_END); ) {
            skipValue(key, depth);
        }
    }

    private void skip(long bytes) {
        if (bytes < 0 || bytes > end - position) {
            throw new IllegalArgumentException("A message is truncated");
        }
        position += (int) bytes;
    }

    private long raw() {
        long value = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            if (position == end) {
                throw new IllegalArgumentException("A message is truncated");
            }
            byte b = buffer[position++];
            value |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("A message has a varint of more than ten bytes");
    }

    private void need(int type) {
        if (wireType != type) {
            throw new IllegalArgumentException(
                    "A message has a field of wire type %d; expected %d".formatted(wireType, type));
        }
    }

    public long varint() {
        need(0);
        int after = position;
        position = valueStart;
        long value = raw();
        position = after;
        return value;
    }

    public int fixed32() {
        need(5);
        int value = 0;
        for (int i = 3; i >= 0; i--) {
            value = value << Byte.SIZE | buffer[valueStart + i] & 0xff;
        }
        return value;
    }

    public long fixed64() {
        need(1);
        long value = 0;
        for (int i = 7; i >= 0; i--) {
            value = value << Byte.SIZE | buffer[valueStart + i] & 0xff;
        }
        return value;
    }

    /// How many bytes the value of [#bytes()], [#text()] or [#message()] has: to refuse it before it is copied.
    public int length() {
        need(2);
        int after = position;
        position = valueStart;
        int length = (int) raw();
        position = after;
        return length;
    }

    public byte[] bytes() {
        need(2);
        int after = position;
        position = valueStart;
        int length = (int) raw();
        byte[] value = Arrays.copyOfRange(buffer, position, position + length);
        position = after;
        return value;
    }

    /// The value of [#bytes()] where it stands, for what is large. It changes with the buffer that is read.
    public ByteBuffer view() {
        need(2);
        int after = position;
        position = valueStart;
        int length = (int) raw();
        ByteBuffer value = ByteBuffer.wrap(buffer, position, length).slice();
        position = after;
        return value;
    }

    /// Text of a proto2 message, as libp2p's are: bytes that are no UTF-8 are replaced.
    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    /// Text of a proto3 message.
    ///
    /// @throws IllegalArgumentException if it is no UTF-8
    public String utf8() {
        byte[] bytes = bytes();
        var text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf('\ufffd') >= 0 && !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            throw new IllegalArgumentException("A message has a string that is not UTF-8");
        }
        return text;
    }

    public ProtoReader message() {
        need(2);
        int after = position;
        position = valueStart;
        int length = (int) raw();
        var message = new ProtoReader(buffer, position, length);
        position = after;
        return message;
    }
}
