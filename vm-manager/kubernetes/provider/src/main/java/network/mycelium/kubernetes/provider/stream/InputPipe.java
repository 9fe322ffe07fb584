package network.mycelium.kubernetes.provider.stream;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import network.mycelium.kubernetes.core.stream.WebSocket;

/// Carries a client's bytes from the thread that reads its connection to a container. While it is full, the connection
/// is not read. Thread-safe.
final class InputPipe extends InputStream {
    private static final int MAX_BYTES = 32 << 10;
    private static final int MAX_CHUNKS = 256;
    private static final long HEARTBEAT_MILLIS = 3_000;

    private final Deque<byte[]> chunks = new ArrayDeque<>();
    private int position;
    private int size;
    private boolean ended;

    /// Blocks while the pipe is full. Bytes after its end are dropped.
    ///
    /// @param client gets heartbeats meanwhile, because neither its pings nor its disconnection can be read
    void feed(byte[] bytes, int length, WebSocket client) throws IOException {
        while (!offer(bytes, length)) {
            client.heartbeat();
        }
    }

    private synchronized boolean offer(byte[] bytes, int length) throws InterruptedIOException {
        long deadline = System.nanoTime() + HEARTBEAT_MILLIS * 1_000_000;
        while (!ended && (size >= MAX_BYTES || chunks.size() >= MAX_CHUNKS)) {
            long left = (deadline - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return false;
            }
            await(left);
        }
        if (!ended && length > 0) {
            chunks.add(Arrays.copyOf(bytes, length));
            size += length;
            notifyAll();
        }
        return true;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public synchronized int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (chunks.isEmpty()) {
            if (ended) {
                return -1;
            }
            await(0);
        }
        byte[] chunk = chunks.getFirst();
        int count = Math.min(length, chunk.length - position);
        System.arraycopy(chunk, position, bytes, offset, count);
        position += count;
        size -= count;
        if (position == chunk.length) {
            chunks.removeFirst();
            position = 0;
        }
        notifyAll();
        return count;
    }

    @SuppressWarnings("WaitNotInLoop") // Both callers loop.
    private void await(long millis) throws InterruptedIOException {
        try {
            wait(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The stream was cancelled");
        }
    }

    /// Ends the input. The bytes in the pipe can still be read.
    @Override
    public synchronized void close() {
        ended = true;
        notifyAll();
    }
}
