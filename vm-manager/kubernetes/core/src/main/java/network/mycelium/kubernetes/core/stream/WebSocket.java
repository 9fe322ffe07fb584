package network.mycelium.kubernetes.core.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Optional;
import network.mycelium.support.websocket.WebSocketCodec;

/// The server's side of a WebSocket (RFC 6455), without extensions. It streams messages and buffers none. One thread
/// reads, and any number may send.
public final class WebSocket {
    /// The limit of the Kubernetes API server.
    static final int MAX_FRAME = 32 << 20;

    private final WebSocketCodec codec;
    private final OutputStream out;
    private final InputStream message = new Payload(false);
    private boolean closeReceived;
    private boolean closeSent;

    public WebSocket(InputStream in, OutputStream out) {
        this.codec = new WebSocketCodec(in, Optional.empty(), MAX_FRAME);
        this.out = out;
    }

    /// Skips the rest of the current message, and waits for the next one. Pings are answered meanwhile.
    ///
    /// @return false once the client has sent its close frame
    /// @throws ProtocolException for an invalid frame
    public boolean next() throws IOException {
        if (codec.remaining() > 0 || codec.isFragmented()) {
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
            int opcode = codec.next();
            if (opcode < 0) {
                throw new EOFException("The connection ended without a WebSocket close frame");
            }
            if (opcode < WebSocketCodec.CLOSE) {
                return true;
            }
            byte[] payload = codec.readControl();
            closeReceived = opcode == WebSocketCodec.CLOSE;
            if (opcode == WebSocketCodec.PING) {
                sendControl(codec.encode(WebSocketCodec.PONG, ByteBuffer.wrap(payload)));
            }
        }
        return false;
    }

    /// Sends one binary message, which consists of the prefix and the range.
    ///
    /// @throws IOException also after [#close]
    public void send(byte[] prefix, byte[] bytes, int offset, int length) throws IOException {
        sendMessage(
                codec.encode(WebSocketCodec.BINARY, ByteBuffer.wrap(prefix), ByteBuffer.wrap(bytes, offset, length)));
    }

    /// Sends one text message.
    ///
    /// @throws IOException also after [#close]
    public void sendText(String text) throws IOException {
        sendMessage(codec.encode(WebSocketCodec.TEXT, ByteBuffer.wrap(text.getBytes(UTF_8))));
    }

    private synchronized void sendMessage(byte[] frame) throws IOException {
        if (closeSent) {
            throw new IOException("The WebSocket is closed");
        }
        write(frame);
    }

    /// Sends a pong that no ping asked for. It keeps the client waiting, and fails if the client is gone.
    public void heartbeat() throws IOException {
        sendControl(codec.encode(WebSocketCodec.PONG));
    }

    /// Sends the close frame, unless it was sent before.
    public synchronized void close(int code) throws IOException {
        sendControl(codec.encodeClose(code));
        closeSent = true;
    }

    private synchronized void sendControl(byte[] frame) throws IOException {
        if (!closeSent) {
            write(frame);
        }
    }

    private void write(byte[] frame) throws IOException {
        out.write(frame);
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
            while (codec.remaining() == 0) {
                if (!codec.isFragmented() && !spansMessages || !nextFrame()) {
                    return -1;
                }
            }
            return codec.read(bytes, offset, length);
        }
    }
}
