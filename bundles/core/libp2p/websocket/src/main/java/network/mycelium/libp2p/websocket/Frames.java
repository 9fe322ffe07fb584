package network.mycelium.libp2p.websocket;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.ProtocolException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

/// A byte stream in binary WebSocket frames (RFC 6455, section 5). Payloads pass through without being collected, so a
/// frame of any size takes no memory. One thread reads while others write.
final class Frames {
    static final int MAX_PAYLOAD = 64 << 10;

    private static final int FINAL = 0x80;
    private static final int RESERVED = 0x70;
    private static final int MASKED = 0x80;
    private static final int CONTINUATION = 0;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int MAX_SHORT = 125;
    private static final int MAX_HEADER = 14;
    private static final int NORMAL_CLOSURE = 1000;
    private static final int PROTOCOL_ERROR = 1002;
    /// For the close frame, if the peer does not read.
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(100);

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final Logger LOG = System.getLogger(Frames.class.getName());

    private final DataInputStream in;
    private final OutputStream out;
    /// Present on the client, which masks what it sends.
    private final Optional<Random> masks;

    private final ReentrantLock writing = new ReentrantLock();
    private final AtomicReference<byte[]> pong = new AtomicReference<>();
    private final AtomicBoolean closing = new AtomicBoolean();
    // Of the frame that is being read.
    private long remaining;
    private int mask;
    private boolean fragmented;
    private boolean ended;

    Frames(InputStream in, OutputStream out, Optional<Random> masks) {
        this.in = new DataInputStream(in);
        this.out = out;
        this.masks = masks;
    }

    /// @return -1 after a close frame, or at the end between two frames
    int read(byte[] buffer, int offset, int length) throws IOException {
        while (remaining == 0 && !ended) {
            readHeader();
        }
        if (ended) {
            return -1;
        }
        int n = in.read(buffer, offset, (int) Math.min(length, remaining));
        if (n < 0) {
            throw new EOFException("The connection ended inside a WebSocket frame");
        }
        mask = applyMask(mask, buffer, offset, n);
        remaining -= n;
        return n;
    }

    boolean readable() throws IOException {
        return remaining > 0 && in.available() > 0;
    }

    private void readHeader() throws IOException {
        int first = in.read();
        if (first < 0) {
            ended = true;
            return;
        }
        int second = in.readUnsignedByte();
        boolean masked = (second & MASKED) != 0;
        check((first & RESERVED) == 0, "a reserved bit is set");
        check(masked == masks.isEmpty(), "only the client masks its frames, and all of them");
        long length = switch (second & ~MASKED) {
            case 126 -> in.readUnsignedShort();
            case 127 -> in.readLong();
            default -> second & ~MASKED;
        };
        check(length >= 0, "the length is negative");
        mask = masked ? in.readInt() : 0;
        int opcode = first & 0x0f;
        boolean last = (first & FINAL) != 0;
        if (opcode >= CLOSE) {
            check(opcode <= PONG && last && length <= MAX_SHORT, "a control frame is unknown, fragmented or too long");
            readControl(opcode, (int) length);
        } else {
            check(opcode == (fragmented ? CONTINUATION : BINARY), "expected binary data, not opcode " + opcode);
            fragmented = !last;
            remaining = length;
        }
    }

    private void readControl(int opcode, int length) throws IOException {
        byte[] payload = new byte[length];
        in.readFully(payload);
        applyMask(mask, payload, 0, length);
        if (opcode == CLOSE) {
            ended = true;
            close();
        } else if (opcode == PING && pong.getAndSet(payload) == null) {
            // The reader never waits for the peer to read. Pings that arrive meanwhile share one pong.
            Thread.startVirtualThread(this::sendPong);
        }
    }

    private void sendPong() {
        writing.lock();
        try {
            sendControl(PONG, pong.getAndSet(null));
        } finally {
            writing.unlock();
        }
    }

    private void check(boolean valid, String problem) throws ProtocolException {
        if (!valid) {
            close(PROTOCOL_ERROR);
            throw new ProtocolException("Invalid WebSocket frame: " + problem);
        }
    }

    void write(byte[] buffer, int offset, int length) throws IOException {
        for (int done = 0; done < length; done += MAX_PAYLOAD) {
            send(BINARY, buffer, offset + done, Math.min(MAX_PAYLOAD, length - done));
        }
    }

    private void send(int opcode, byte[] payload, int offset, int length) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(MAX_HEADER + length).put((byte) (FINAL | opcode));
        int masked = masks.isPresent() ? MASKED : 0;
        if (length <= MAX_SHORT) {
            frame.put((byte) (masked | length));
        } else if (length <= 0xffff) {
            frame.put((byte) (masked | 126)).putShort((short) length);
        } else {
            frame.put((byte) (masked | 127)).putLong(length);
        }
        int key = masks.map(Random::nextInt).orElse(0);
        if (masks.isPresent()) {
            frame.putInt(key);
        }
        frame.put(payload, offset, length);
        applyMask(key, frame.array(), frame.position() - length, length);
        writing.lock();
        try {
            if (closing.get() && opcode != CLOSE) {
                throw new SocketException("The WebSocket is closed");
            }
            out.write(frame.array(), 0, frame.position());
        } finally {
            writing.unlock();
        }
    }

    private void sendControl(int opcode, byte[] payload) {
        try {
            send(opcode, payload, 0, payload.length);
        } catch (IOException e) {
            LOG.log(Level.TRACE, "a control frame was not sent", e);
        }
    }

    /// Sends the close frame, once. The caller closes the socket.
    void close() {
        close(NORMAL_CLOSURE);
    }

    private void close(int status) {
        if (closing.compareAndSet(false, true)) {
            byte[] payload = {(byte) (status >> 8), (byte) status};
            try {
                Thread.startVirtualThread(() -> sendControl(CLOSE, payload)).join(CLOSE_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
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
