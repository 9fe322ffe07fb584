package network.mycelium.kubernetes.core.stream;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Map;

/// The server's side of SPDY/3.1 inside a WebSocket, as kubectl uses it to forward ports. Like kubectl, it has no flow
/// control. One thread reads, accepts and closes; any number may send.
public final class SpdyConnection implements AutoCloseable {
    private static final int CONTROL_VERSION_3 = 0x8003;
    private static final int SYN_STREAM = 1;
    private static final int SYN_REPLY = 2;
    private static final int RST_STREAM = 3;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int HEADERS = 8;
    private static final int FIN = 1;
    private static final int REFUSED_STREAM = 3;
    private static final int STREAM_ID = 0x7fffffff;
    private static final int LENGTH = 0xffffff;
    private static final int CHUNK = 16 << 10;
    private static final byte[] NOTHING = {};

    private final WebSocket socket;
    private final DataInputStream in;
    private final SpdyHeaders headers = new SpdyHeaders();
    private final byte[] chunk = new byte[CHUNK];

    /// Receives what the client does. While a call blocks, nothing is read.
    public interface Listener {
        /// Answer it with [SpdyConnection#accept] or [SpdyConnection#refuse].
        ///
        /// @param headers by their names in lower case
        void opened(int stream, Map<String, String> headers) throws IOException;

        /// @param bytes reused after the call
        void received(int stream, byte[] bytes, int length) throws IOException;

        /// The client sends nothing more on the stream.
        void finished(int stream) throws IOException;

        /// The client has abandoned the stream.
        void reset(int stream) throws IOException;
    }

    public SpdyConnection(WebSocket socket) {
        this.socket = socket;
        this.in = new DataInputStream(socket.tunnel());
    }

    /// Reads until the client ends the connection.
    ///
    /// @throws ProtocolException for an invalid frame
    public void read(Listener listener) throws IOException {
        for (int start; (start = in.read()) >= 0; ) {
            int first = start << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
            int second = in.readInt();
            boolean isLast = (second >>> 24 & FIN) != 0;
            if (first >= 0) {
                readData(first, second & LENGTH, isLast, listener);
            } else if (first >>> 16 != CONTROL_VERSION_3 || (second & LENGTH) > SpdyHeaders.MAX_BLOCK) {
                throw new ProtocolException("The client sent a SPDY frame with a wrong version or length");
            } else if ((first & 0xffff) == GOAWAY) {
                return;
            } else {
                byte[] body = new byte[second & LENGTH];
                in.readFully(body);
                readControl(first & 0xffff, ByteBuffer.wrap(body), isLast, listener);
            }
        }
    }

    private void readData(int stream, int length, boolean isLast, Listener listener) throws IOException {
        for (int left = length; left > 0; left -= CHUNK) {
            in.readFully(chunk, 0, Math.min(left, CHUNK));
            listener.received(stream, chunk, Math.min(left, CHUNK));
        }
        if (isLast) {
            listener.finished(stream);
        }
    }

    private void readControl(int type, ByteBuffer body, boolean isLast, Listener listener) throws IOException {
        try {
            switch (type) {
                case SYN_STREAM -> {
                    int stream = body.getInt() & STREAM_ID;
                    // The associated stream, the priority and the slot.
                    body.get(new byte[6]);
                    listener.opened(stream, headers.read(body));
                    if (isLast) {
                        listener.finished(stream);
                    }
                }
                case RST_STREAM -> listener.reset(body.getInt() & STREAM_ID);
                case PING -> sendControl(PING, body.getInt(), NOTHING);
                case HEADERS -> {
                    // Later blocks depend on this one.
                    body.getInt();
                    headers.read(body);
                }
                default -> {
                    // Settings and window updates have no effect without flow control.
                }
            }
        } catch (BufferUnderflowException e) {
            throw new ProtocolException("The client sent a truncated SPDY frame of type " + type);
        }
    }

    public void accept(int stream) throws IOException {
        sendControl(SYN_REPLY, stream, headers.emptyBlock());
    }

    public void refuse(int stream) throws IOException {
        sendControl(
                RST_STREAM,
                stream,
                ByteBuffer.allocate(4).putInt(REFUSED_STREAM).array());
    }

    /// @param length less than 16 MiB
    public void send(int stream, byte[] bytes, int offset, int length) throws IOException {
        socket.send(ByteBuffer.allocate(8).putInt(stream).putInt(length).array(), bytes, offset, length);
    }

    /// Ends the sending direction of a stream.
    public void finish(int stream) throws IOException {
        socket.send(ByteBuffer.allocate(8).putInt(stream).putInt(FIN << 24).array(), NOTHING, 0, 0);
    }

    private void sendControl(int type, int id, byte[] rest) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(12)
                .putInt(CONTROL_VERSION_3 << 16 | type)
                .putInt(Integer.BYTES + rest.length)
                .putInt(id);
        socket.send(head.array(), rest, 0, rest.length);
    }

    /// Frees the memory of zlib. It leaves the WebSocket open.
    @Override
    public void close() {
        headers.close();
    }
}
