package network.mycelium.http.server;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import network.mycelium.support.loop.ControlLoop;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;

/// Interrupts the thread that works for a client when that client goes. Jetty reads nothing while a request is served,
/// so nobody else would notice before the answer. What a client sends meanwhile is lost, and its connection ends with
/// the answer: it may send the next request again (RFC 9112, 9.3.2).
public final class ClientWatch implements AutoCloseable {
    private static final Duration LOOK = Duration.ofMillis(500);
    private static final String CHANNEL = ClientWatch.class.getName();

    private final SocketChannel channel;
    private final Thread worker = Thread.currentThread();
    private final ControlLoop loop =
            ControlLoop.every("http client", LOOK, this::look).delayed();
    private boolean spoke;

    /// @param request whose body was read to its end
    public ClientWatch(HttpServletRequest request) {
        channel = (SocketChannel) request.getAttribute(CHANNEL);
        loop.start();
    }

    /// Tells servlets by which channel a request came.
    static void prepare(Request request) {
        EndPoint end = request.getConnectionMetaData().getConnection().getEndPoint();
        request.setAttribute(CHANNEL, (end instanceof EndPoint.Wrapper tls ? tls.unwrap() : end).getTransport());
    }

    private synchronized void look() {
        if (!loop.isClosed() && hasGone()) {
            worker.interrupt();
            loop.close();
        }
    }

    private boolean hasGone() {
        try {
            int read = channel.read(ByteBuffer.allocate(256));
            spoke |= read > 0;
            return read < 0;
        } catch (IOException e) {
            return true;
        }
    }

    /// Whether the client sent something that was lost. Known for certain once this is closed.
    public synchronized boolean hasSpoken() {
        return spoke;
    }

    /// From here on nobody is interrupted.
    @Override
    public synchronized void close() {
        loop.close();
    }
}
