package network.mycelium.http.server;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import network.mycelium.support.loop.ControlLoop;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/// Closes connections whose request line and headers do not come as a whole within [#LIMIT]: each byte alone would keep
/// Jetty's own limit away, which is for connections on which nothing moves. The time begins when the connection is
/// there (so it is for the TLS handshake too), then with the first byte of each further request.
final class RequestDeadline implements Connection.Listener, AutoCloseable {
    private static final Logger LOG = System.getLogger(RequestDeadline.class.getName());
    static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final LongSupplier nanos;
    private final Map<Connection, Waiting> waiting = new ConcurrentHashMap<>();
    private final ControlLoop loop = ControlLoop.every("http deadline", LOOK, this::look)
            .on(Thread.ofPlatform().daemon())
            .delayed();

    /// @param bytes that had come when it began to wait; -1 for the first request
    private record Waiting(long since, long bytes) {}

    RequestDeadline(LongSupplier nanos) {
        this.nanos = nanos;
        loop.start();
    }

    @Override
    public void onOpened(Connection connection) {
        if (connection instanceof ConnectionMetaData) {
            waiting.put(connection, new Waiting(nanos.getAsLong(), -1));
        }
    }

    @Override
    public void onClosed(Connection connection) {
        waiting.remove(connection);
    }

    /// Tells of requests that have come.
    Handler.Wrapper around(Handler.Wrapper next) {
        return new Handler.Wrapper(next) {
            @Override
            public boolean handle(Request request, Response response, Callback callback) throws Exception {
                Connection connection = request.getConnectionMetaData().getConnection();
                waiting.remove(connection);
                ClientWatch.prepare(request);
                Request.addCompletionListener(request, failure -> {
                    if (connection.getEndPoint().isOpen()) {
                        waiting.put(connection, new Waiting(nanos.getAsLong(), connection.getBytesIn()));
                    }
                });
                return super.handle(request, response, callback);
            }
        };
    }

    void look() {
        long now = nanos.getAsLong();
        waiting.forEach((connection, state) -> {
            if (!connection.getEndPoint().isOpen()) {
                waiting.remove(connection);
            } else if (state.bytes() >= 0 && connection.getBytesIn() == state.bytes()) {
                // Nothing yet of the next request: it begins later.
                waiting.replace(connection, state, new Waiting(now, state.bytes()));
            } else if (now - state.since() > LIMIT.toNanos()) {
                LOG.log(
                        Level.INFO,
                        "closed a connection from {0}: its request did not arrive within {1} seconds",
                        connection.getEndPoint().getRemoteSocketAddress(),
                        LIMIT.toSeconds());
                waiting.remove(connection);
                connection.getEndPoint().close();
            }
        });
    }

    int waiting() {
        return waiting.size();
    }

    @Override
    public void close() {
        loop.cancel();
        waiting.clear();
    }
}
