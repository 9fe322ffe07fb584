package network.mycelium.kubernetes.core.stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/// The server's side of a WebSocket (RFC 6455), without extensions. It streams messages and buffers none. One thread
/// reads, and any number may send.
public final class WebSocket {
    public static final int NORMAL_CLOSURE = 1000;
    public static final int PROTOCOL_ERROR = 1002;
    /// The limit of the Kubernetes API server.
    static final int MAX_FRAME = 32 << 20;

    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int CONTINUATION = 0;
    private static final int TEXT = 1;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;
    private static final int RESERVED = 0x70;
    private static final int MAX_CONTROL = 125;
    private static final int LENGTH_16 = 126;
    private static final int LENGTH_64 = 127;

    private final DataInputStream in;
    private final OutputStream out;
    private final InputStream message = new Payload(false);
    private final byte[] mask = new byte[4];
    private int maskOffset;
    private int unread;
    private boolean isLastFrame = true;
    private boolean closeReceived;
    private boolean closeSent;

    public WebSocket(InputStream in, OutputStream out) {
        this.in = new DataInputStream(in);
        this.out = out;
    }

    /// The value of `Sec-WebSocket-Accept` for a client's key.
    public static String acceptance(String key) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-1").digest((key + KEY_SUFFIX).getBytes(US_ASCII)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java runtime has SHA-1", e);
        }
    }

    /// Skips the rest of the current message, and waits for the next one. Pings are answered meanwhile.
    ///
    /// @return false once the client has sent its close frame
    /// @throws ProtocolException for an invalid frame
    public boolean next() throws IOException {
        if (unread > 0 || !isLastFrame) {
            message.transferTo(OutputStream.nullOutputStream());
        }
        return nextFrame();
    }

    /// The payload of the current message.
    public InputStream message() {
        return message;
    }

    /// The payloads of all messages as one stream, which ends with the client's close frame.
    public InputStream tunnel() {
        return new Payload(true);
    }

    private boolean nextFrame() throws IOException {
        while (!closeReceived) {
            int first = in.readUnsignedByte();
            int second = in.readUnsignedByte();
            require((first & RESERVED) == 0, "reserved bits");
            require((second & MASKED) != 0, "no mask");
            int length = length(second & ~MASKED);
            in.readFully(mask);
            maskOffset = 0;
            int opcode = first & 0xf;
            if (opcode < CLOSE) {
                require(isLastFrame ? opcode == TEXT || opcode == BINARY : opcode == CONTINUATION, "a wrong opcode");
                isLastFrame = (first & FINAL) != 0;
                unread = length;
                return true;
            }
            require(opcode <= PONG && (first & FINAL) != 0 && length <= MAX_CONTROL, "an invalid control header");
            byte[] payload = new byte[length];
            in.readFully(payload);
            unmask(payload, 0, length);
            closeReceived = opcode == CLOSE;
            if (opcode == PING) {
                sendControl(PONG, payload);
            }
        }
        return false;
    }

    private int length(int given) throws IOException {
        long length = given == LENGTH_64 ? in.readLong() : given == LENGTH_16 ? in.readUnsignedShort() : given;
        require(length >= 0 && length <= MAX_FRAME, "more than " + MAX_FRAME + " bytes");
        return (int) length;
    }

    private static void require(boolean valid, String fault) throws ProtocolException {
        if (!valid) {
            throw new ProtocolException("The client sent a WebSocket frame with " + fault);
        }
    }

    private void unmask(byte[] bytes, int offset, int length) {
        for (int i = 0; i < length; i++) {
            bytes[offset + i] ^= mask[maskOffset++ & 3];
        }
    }

    /// Sends one binary message, which consists of the prefix and the range.
    ///
    /// @throws IOException also after [#close]
    public void send(byte[] prefix, byte[] bytes, int offset, int length) throws IOException {
        sendMessage(frame(BINARY, prefix.length + length).put(prefix).put(bytes, offset, length));
    }

    /// Sends one text message.
    ///
    /// @throws IOException also after [#close]
    public void sendText(String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        sendMessage(frame(TEXT, bytes.length).put(bytes));
    }

    private synchronized void sendMessage(ByteBuffer frame) throws IOException {
        if (closeSent) {
            throw new IOException("The WebSocket is closed");
        }
        write(frame);
    }

    /// Sends a pong that no ping asked for. It keeps the client waiting, and fails if the client is gone.
    public void heartbeat() throws IOException {
        sendControl(PONG, new byte[0]);
    }

    /// Sends the close frame, unless it was sent before.
    public synchronized void close(int code) throws IOException {
        sendControl(CLOSE, ByteBuffer.allocate(2).putShort((short) code).array());
        closeSent = true;
    }

    private synchronized void sendControl(int opcode, byte[] payload) throws IOException {
        if (!closeSent) {
            write(frame(opcode, payload.length).put(payload));
        }
    }

    private static ByteBuffer frame(int opcode, int length) {
        ByteBuffer frame = ByteBuffer.allocate(2 + Long.BYTES + length).put((byte) (FINAL | opcode));
        if (length < LENGTH_16) {
            return frame.put((byte) length);
        }
        return length <= 0xffff
                ? frame.put((byte) LENGTH_16).putShort((short) length)
                : frame.put((byte) LENGTH_64).putLong(length);
    }

    private void write(ByteBuffer frame) throws IOException {
        out.write(frame.array(), frame.arrayOffset(), frame.position());
        out.flush();
    }

    private final class Payload extends InputStream {
        private final boolean spansMessages;

        Payload(boolean spansMessages) {
            this.spansMessages = spansMessages;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            while (unread == 0) {
                if (isLastFrame && !spansMessages || !nextFrame()) {
                    return -1;
                }
            }
            int count = in.read(bytes, offset, Math.min(length, unread));
            if (count < 0) {
                throw new EOFException("The connection ended within a WebSocket frame");
            }
            unmask(bytes, offset, count);
            unread -= count;
            return count;
        }
    }
}
