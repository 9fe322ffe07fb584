package network.mycelium.http.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import network.mycelium.http.access.BearerCheck;
import network.mycelium.https.Exchange;
import network.mycelium.https.TokenGrant;
import network.mycelium.support.loop.ControlLoop;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.URIUtil;

/// One request of an [HttpsListener]. The handler's thread creates it.
final class JettyExchange implements Exchange {
    private final Request request;
    private final Response response;
    private final Callback callback;
    private final BearerCheck bearers;
    private final EndPoint endPoint;
    private final String authorization;
    private final Optional<TokenGrant> grant;
    private final Thread worker = Thread.currentThread();
    private Fields query;
    private State state = State.PLAIN;

    private enum State {
        PLAIN,
        STREAMING,
        UPGRADED,
        FINISHED
    }

    JettyExchange(Request request, Response response, Callback callback, BearerCheck bearers) {
        this.request = request;
        this.response = response;
        this.callback = callback;
        this.bearers = bearers;
        endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
        authorization = request.getHeaders().get(HttpHeader.AUTHORIZATION);
        grant = bearers.grant(authorization);
        if (authorization != null && grant.isEmpty()) {
            bearers.refused(Request.getRemoteAddr(request));
        }
        // Jetty asks only while no read or write is pending.
        request.addIdleTimeoutListener(_ -> false);
        response.getHeaders()
                .put("X-Content-Type-Options", "nosniff")
                .put(HttpHeader.CACHE_CONTROL, "no-cache, private");
    }

    @Override
    public String method() {
        return request.getMethod();
    }

    @Override
    public String path() {
        return URIUtil.decodePath(request.getHttpURI().getCanonicalPath());
    }

    @Override
    public List<String> parameters(String name) {
        if (query == null) {
            try {
                query = Request.extractQueryParameters(request);
            } catch (RuntimeException e) {
                throw new IllegalArgumentException("The query has an invalid escape sequence.", e);
            }
        }
        return query.getValuesOrEmpty(name);
    }

    @Override
    public List<String> headers(String name) {
        return request.getHeaders().getValuesList(name);
    }

    @Override
    public Optional<TokenGrant> grant() {
        return grant;
    }

    @Override
    public InputStream body() {
        return Content.Source.asInputStream(request);
    }

    @Override
    public void addHeader(String name, String value) {
        response.getHeaders().add(name, value);
    }

    @Override
    public void send(int status, String contentType, byte[] body) throws IOException {
        // A connection with an unread body is closed, and the client has to know that before it sends another request.
        if (!request.consumeAvailable()) {
            response.getHeaders().put(HttpHeader.CONNECTION, "close");
        }
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
        write(true, ByteBuffer.wrap(body));
    }

    private void write(boolean last, ByteBuffer content) throws IOException {
        var written = new Callback.Completable();
        response.write(last, content, written);
        UpgradedConnection.await(written, endPoint, ControlLoop.UNTIL_WOKEN);
    }

    @Override
    public OutputStream stream(int status, String contentType) throws IOException {
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
        write(false, ByteBuffer.allocate(0));
        enter(State.STREAMING);
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                JettyExchange.this.write(false, ByteBuffer.wrap(bytes, offset, length));
            }
        };
    }

    @Override
    public Upgraded upgrade() throws IOException {
        var connection =
                new UpgradedConnection(endPoint, request.getComponents().getExecutor());
        request.setAttribute(HttpStream.UPGRADE_CONNECTION_ATTRIBUTE, connection);
        response.setStatus(101);
        enter(State.UPGRADED);
        response.write(true, null, callback);
        return connection.awaitOpen();
    }

    private synchronized State enter(State next) {
        State before = state;
        state = next;
        return before;
    }

    /// Ends a long response whose client has gone, or whose token is no longer valid.
    synchronized void endIfAbandoned() {
        if (state == State.PLAIN || state == State.FINISHED) {
            return;
        }
        if (!endPoint.isOpen()
                || state == State.STREAMING && hasInput()
                || !bearers.grant(authorization).equals(grant)) {
            endPoint.close();
            worker.interrupt();
        }
    }

    /// Jetty reads nothing during a response. A client sends nothing either, until it closes the connection.
    private boolean hasInput() {
        var channel = (SocketChannel) ((EndPoint.Wrapper) endPoint).unwrap().getTransport();
        try {
            return channel.read(ByteBuffer.allocate(1)) != 0;
        } catch (IOException e) {
            return true;
        }
    }

    /// @param failure null if the handler returned
    void finish(Throwable failure) {
        State last = enter(State.FINISHED);
        Thread.interrupted();
        if (last == State.UPGRADED) {
            endPoint.close();
        } else if (failure == null) {
            callback.succeeded();
        } else {
            callback.failed(failure);
        }
    }
}
