package network.mycelium.libp2p.websocket;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ProtocolException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.support.websocket.WebSocketCodec;

/// A byte stream in binary WebSocket frames (RFC 6455, section 5). Payloads pass through without being collected, so a
/// frame of any size takes no memory. One thread reads while others write.
final class Frames {
    static final int MAX_PAYLOAD = 64 << 10;

    /// For the close frame, if the peer does not read.
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(100);

    private static final Logger LOG = System.getLogger(Frames.class.getName());

    private final WebSocketCodec codec;
    private final OutputStream out;

    private final ReentrantLock writing = new ReentrantLock();
    private final AtomicReference<byte[]> pong = new AtomicReference<>();
    private final AtomicBoolean closing = new AtomicBoolean();
    private boolean ended;

    /// @param masks present on the client, which masks what it sends
    Frames(InputStream in, OutputStream out, Optional<Random> masks) {
        this.codec = new WebSocketCodec(in, masks, Long.MAX_VALUE);
        this.out = out;
    }

    /// @return -1 after a close frame, or at the end between two frames
    int read(byte[] buffer, int offset, int length) throws IOException {
        try {
            while (codec.remaining() == 0 && !ended) {
                nextFrame();
            }
        } catch (ProtocolException e) {
            close(WebSocketCodec.PROTOCOL_ERROR);
            throw e;
        }
        return ended ? -1 : codec.read(buffer, offset, length);
    }

    boolean readable() throws IOException {
        return codec.isReadable();
    }

    private void nextFrame() throws IOException {
        int opcode = codec.next();
        if (opcode < 0) {
            ended = true;
        } else if (opcode == WebSocketCodec.TEXT) {
            throw new ProtocolException("Invalid WebSocket frame: expected binary data, not opcode " + opcode);
        } else if (opcode >= WebSocketCodec.CLOSE) {
            answer(opcode, codec.readControl());
        }
    }

    private void answer(int opcode, byte[] payload) {
        if (opcode == WebSocketCodec.CLOSE) {
            ended = true;
            close();
        } else if (opcode == WebSocketCodec.PING && pong.getAndSet(payload) == null) {
            // The reader never waits for the peer to read. Pings that arrive meanwhile share one pong.
            Thread.startVirtualThread(this::sendPong);
        }
    }

    private void sendPong() {
        writing.lock();
        try {
            sendControl(codec.encode(WebSocketCodec.PONG, ByteBuffer.wrap(pong.getAndSet(null))), false);
        } finally {
            writing.unlock();
        }
    }

    void write(byte[] buffer, int offset, int length) throws IOException {
        for (int done = 0; done < length; done += MAX_PAYLOAD) {
            var payload = ByteBuffer.wrap(buffer, offset + done, Math.min(MAX_PAYLOAD, length - done));
            send(codec.encode(WebSocketCodec.BINARY, payload), false);
        }
    }

    private void send(byte[] frame, boolean isClose) throws IOException {
        writing.lock();
        try {
            if (closing.get() && !isClose) {
                throw new SocketException("The WebSocket is closed");
            }
            out.write(frame);
        } finally {
            writing.unlock();
        }
    }

    private void sendControl(byte[] frame, boolean isClose) {
        try {
            send(frame, isClose);
        } catch (IOException e) {
            LOG.log(Level.TRACE, "a control frame was not sent", e);
        }
    }

    /// Sends the close frame, once. The caller closes the socket.
    void close() {
        close(WebSocketCodec.NORMAL_CLOSURE);
    }

    private void close(int status) {
        if (closing.compareAndSet(false, true)) {
            try {
                Thread.startVirtualThread(() -> sendControl(codec.encodeClose(status), true))
                        .join(CLOSE_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
