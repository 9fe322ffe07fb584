package network.mycelium.support.websocket;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Optional;
import java.util.Random;

/// Reads and encodes the frames of one WebSocket (RFC 6455, section 5), without extensions. Payloads pass through
/// without being collected. The caller answers control frames. One thread reads, and any number may encode.
public final class WebSocketCodec {
    public static final int CONTINUATION = 0;
    public static final int TEXT = 1;
    public static final int BINARY = 2;
    public static final int CLOSE = 8;
    public static final int PING = 9;
    public static final int PONG = 10;
    public static final int NORMAL_CLOSURE = 1000;
    public static final int PROTOCOL_ERROR = 1002;

    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int FINAL = 0x80;
    private static final int RESERVED = 0x70;
    private static final int MASKED = 0x80;
    private static final int MAX_SHORT = 125;
    private static final int LENGTH_16 = 126;
    private static final int LENGTH_64 = 127;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final DataInputStream in;
    private final Optional<Random> masks;
    private final long maxFrame;
    private long remaining;
    private int mask;
    private boolean fragmented;

    /// @param masks present on the client, which masks what it sends
    /// @param maxFrame the longest payload to accept, in bytes
    public WebSocketCodec(InputStream in, Optional<Random> masks, long maxFrame) {
        this.in = new DataInputStream(in);
        this.masks = masks;
        this.maxFrame = maxFrame;
    }

    /// The value of `Sec-WebSocket-Accept` for a client's key.
    public static String acceptance(String key) {
        try {
            byte[] text = (key + KEY_SUFFIX).getBytes(StandardCharsets.US_ASCII);
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-1").digest(text));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java runtime has SHA-1", e);
        }
    }

    /// Reads the header of the next frame, after the caller has read the whole payload of the previous one.
    ///
    /// @return the opcode, or -1 if the stream has ended between two frames
    /// @throws ProtocolException for an invalid frame
    public int next() throws IOException {
        int first = in.read();
        if (first < 0) {
            return -1;
        }
        int second = in.readUnsignedByte();
        boolean masked = (second & MASKED) != 0;
        require((first & RESERVED) == 0, "a reserved bit is set");
        require(masked == masks.isEmpty(), "only the client masks its frames, and all of them");
        long length = switch (second & ~MASKED) {
            case LENGTH_16 -> in.readUnsignedShort();
            case LENGTH_64 -> in.readLong();
            default -> second & ~MASKED;
        };
        require(length >= 0, "the length is negative");
        if (length > maxFrame) {
            throw invalid("it has more than %d bytes".formatted(maxFrame));
        }
        mask = masked ? in.readInt() : 0;
        int opcode = first & 0x0f;
        boolean last = (first & FINAL) != 0;
        if (opcode >= CLOSE) {
            require(
                    opcode <= PONG && last && length <= MAX_SHORT,
                    "a control frame is unknown, fragmented or too long");
        } else if (fragmented ? opcode == CONTINUATION : opcode == TEXT || opcode == BINARY) {
            fragmented = !last;
        } else {
            throw invalid("unexpected opcode " + opcode);
        }
        remaining = length;
        return opcode;
    }

    private static void require(boolean valid, String problem) throws ProtocolException {
        if (!valid) {
            throw invalid(problem);
        }
    }

    private static ProtocolException invalid(String problem) {
        return new ProtocolException("Invalid WebSocket frame: " + problem);
    }

    /// The unread bytes of the current frame.
    public long remaining() {
        return remaining;
    }

    /// Whether the current message continues in another frame.
    public boolean isFragmented() {
        return fragmented;
    }

    /// Whether [#read] would return data without blocking.
    public boolean isReadable() throws IOException {
        return remaining > 0 && in.available() > 0;
    }

    /// Reads from the payload of the current frame, while some [remains][#remaining].
    ///
    /// @return the number of bytes read
    /// @throws EOFException if the stream ends inside the frame
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = in.read(buffer, offset, (int) Math.min(length, remaining));
        if (count < 0) {
            throw new EOFException("The connection ended inside a WebSocket frame");
        }
        mask = applyMask(mask, buffer, offset, count);
        remaining -= count;
        return count;
    }

    /// Reads the whole payload of a control frame.
    public byte[] readControl() throws IOException {
        byte[] payload = new byte[(int) remaining];
        while (remaining > 0) {
            read(payload, payload.length - (int) remaining, (int) remaining);
        }
        return payload;
    }

    /// Encodes an unfragmented frame, whose payload consists of the remaining bytes of the parts.
    public byte[] encode(int opcode, ByteBuffer... parts) {
        int length = 0;
        for (ByteBuffer part : parts) {
            length += part.remaining();
        }
        int lengthBytes = length <= MAX_SHORT ? 0 : length <= 0xffff ? Short.BYTES : Long.BYTES;
        int header = 2 + lengthBytes + (masks.isPresent() ? Integer.BYTES : 0);
        int masked = masks.isPresent() ? MASKED : 0;
        ByteBuffer frame = ByteBuffer.allocate(header + length).put((byte) (FINAL | opcode));
        switch (lengthBytes) {
            case 0 -> frame.put((byte) (masked | length));
            case Short.BYTES -> frame.put((byte) (masked | LENGTH_16)).putShort((short) length);
            default -> frame.put((byte) (masked | LENGTH_64)).putLong(length);
        }
        int key = masks.map(Random::nextInt).orElse(0);
        if (masks.isPresent()) {
            frame.putInt(key);
        }
        for (ByteBuffer part : parts) {
            frame.put(part);
        }
        applyMask(key, frame.array(), header, length);
        return frame.array();
    }

    /// Encodes a close frame with a status such as [#NORMAL_CLOSURE].
    public byte[] encodeClose(int status) {
        return encode(CLOSE, ByteBuffer.allocate(Short.BYTES).putShort(0, (short) status));
    }

    /// @return the key for the bytes that follow
    private static int applyMask(int key, byte[] bytes, int offset, int length) {
        if (key == 0) {
            return 0;
        }
        long twice = (long) key << Integer.SIZE | key & 0xffffffffL;
        int end = offset + length;
        int at = offset;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            LONGS.set(bytes, at, (long) LONGS.get(bytes, at) ^ twice);
        }
        int next = key;
        for (; at < end; at++) {
            next = Integer.rotateLeft(next, Byte.SIZE);
            bytes[at] ^= (byte) next;
        }
        return next;
    }
}
