package network.mycelium.http.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.https.Exchange;
import network.mycelium.support.loop.ControlLoop;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/// Blocking streams over a connection that has left HTTP.
final class UpgradedConnection extends AbstractConnection implements Connection.UpgradeTo {
    private static final int CHUNK_BYTES = 16 << 10;
    private static final Duration WRITE_TIMEOUT = Duration.ofMillis(WebServer.IDLE_MILLIS);

    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final ReentrantLock writing = new ReentrantLock();
    private ByteBuffer input = BufferUtil.allocate(CHUNK_BYTES);

    UpgradedConnection(EndPoint endPoint, Executor executor) {
        super(endPoint, executor);
    }

    @Override
    public void onUpgradeTo(ByteBuffer early) {
        input = BufferUtil.allocate(Math.max(CHUNK_BYTES, early.remaining()));
        BufferUtil.append(input, early);
    }

    @Override
    public void onOpen() {
        super.onOpen();
        opened.complete(null);
    }

    @Override
    public void onFillable() {
        // A reader registers its own callback.
    }

    @Override
    public boolean onIdleExpired(TimeoutException timeout) {
        return false;
    }

    Exchange.Upgraded awaitOpen() throws IOException {
        await(opened, getEndPoint(), WRITE_TIMEOUT);
        return new Exchange.Upgraded(new Input(), new Output());
    }

    /// Closes the connection unless the operation succeeds, because Jetty cannot cancel it.
    static void await(CompletableFuture<Void> operation, EndPoint endPoint, Duration timeout) throws IOException {
        try {
            operation.get(timeout.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            endPoint.close(e);
            throw new IOException("The client has disconnected or stalled.", e);
        } catch (InterruptedException e) {
            endPoint.close(e);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The request was cancelled.");
        }
    }

    private final class Input extends InputStream {
        @Override
        public int read() throws IOException {
            return fill() ? input.get() & 0xff : -1;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (!fill()) {
                return -1;
            }
            int count = Math.min(length, input.remaining());
            input.get(bytes, offset, count);
            return count;
        }

        private boolean fill() throws IOException {
            while (!input.hasRemaining()) {
                BufferUtil.clear(input);
                int filled = getEndPoint().fill(input);
                if (filled < 0) {
                    return false;
                }
                if (filled == 0) {
                    var readable = new Callback.Completable();
                    getEndPoint().fillInterested(readable);
                    await(readable, getEndPoint(), ControlLoop.UNTIL_WOKEN);
                }
            }
            return true;
        }

        @Override
        public void close() {
            getEndPoint().close();
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            writing.lock();
            try {
                for (int done = 0; done < length; done += CHUNK_BYTES) {
                    var written = new Callback.Completable();
                    getEndPoint()
                            .write(
                                    written,
                                    ByteBuffer.wrap(bytes, offset + done, Math.min(CHUNK_BYTES, length - done)));
                    await(written, getEndPoint(), WRITE_TIMEOUT);
                }
            } finally {
                writing.unlock();
            }
        }

        @Override
        public void close() {
            getEndPoint().close();
        }
    }
}
