package network.mycelium.http.server;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import network.mycelium.http.access.BearerCheck;
import network.mycelium.https.HttpsServers;
import network.mycelium.support.loop.ControlLoop;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;

/// A TLS port of another component: Jetty without servlets.
public final class HttpsListener implements HttpsServers.Listener {
    private static final Logger LOG = System.getLogger(HttpsListener.class.getName());
    private static final int MAX_CONNECTIONS = 1024;
    /// A query can hold the command line of a remote process.
    private static final int HEADER_BYTES = 32 << 10;
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Certificates certificates;
    private final BearerCheck bearers;
    private final HttpsServers.Handler handler;
    private final ExecutorService requests = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("https request ", 1).factory());
    private final RequestDeadline deadline = new RequestDeadline(System::nanoTime);
    private final Set<JettyExchange> open = ConcurrentHashMap.newKeySet();
    private final ControlLoop checks =
            ControlLoop.every("https clients", CHECK_INTERVAL, () -> open.forEach(JettyExchange::endIfAbandoned));
    private final ServerConnector connector;

    /// Listens.
    ///
    /// @param certificates closed with this listener
    public HttpsListener(
            InetAddress host, int port, Certificates certificates, BearerCheck bearers, HttpsServers.Handler handler)
            throws IOException {
        this.certificates = certificates;
        this.bearers = bearers;
        this.handler = handler;
        connector = WebServer.connector(
                requests,
                host,
                port,
                WebServer.factories(Optional.of(certificates.factory()), HEADER_BYTES),
                MAX_CONNECTIONS);
        connector.addBean(deadline);
        connector.getServer().setHandler(deadline.around(new Handler.Wrapper() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                // Jetty completes an upgrade only after this method has returned.
                requests.execute(() -> serve(request, response, callback));
                return true;
            }
        }));
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(HttpsListener.class.getClassLoader());
        try {
            connector.getServer().start();
        } catch (Exception e) {
            close();
            throw new IOException(e.getMessage() == null ? e.toString() : WebServer.words(e), e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        checks.start();
    }

    private void serve(Request request, Response response, Callback callback) {
        var exchange = new JettyExchange(request, response, callback, bearers);
        open.add(exchange);
        Throwable failure = null;
        try {
            handler.handle(exchange);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a response was cut off: {0}", e.toString());
            failure = new EofException(e);
        } catch (RuntimeException | Error e) {
            LOG.log(Level.WARNING, "a request failed", e);
            failure = e;
        } finally {
            open.remove(exchange);
            exchange.finish(failure);
        }
    }

    @Override
    public int port() {
        return connector.getLocalPort();
    }

    @Override
    public String certificate() {
        return certificates.chainPem();
    }

    @Override
    public void close() {
        checks.cancel();
        deadline.close();
        certificates.close();
        try {
            connector.setShutdownIdleTimeout(1);
            connector.stop();
            WebServer.awaitRequests(requests);
            connector.getServer().stop();
        } catch (Exception e) {
            throw new IllegalStateException("Jetty does not stop", e);
        } finally {
            connector.getServer().destroy();
        }
    }
}
