package network.mycelium.http.server;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import java.io.IOException;
import java.net.InetAddress;
import java.util.EnumSet;
import java.util.Hashtable;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.felix.http.base.internal.HttpServiceController;
import org.eclipse.jetty.ee10.servlet.FilterHolder;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.server.handler.SizeLimitHandler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.osgi.framework.BundleContext;

/// Jetty, which speaks HTTP/1.1, and Felix's dispatcher, which brings requests to the servlets of all bundles. Requests
/// run on virtual threads of this server. Its limits are here.
public final class WebServer implements AutoCloseable {
    /// A connection on which nothing moves for so long is closed; also one whose reader takes nothing.
    static final int IDLE_MILLIS = 30_000;
    /// The same while there are as many connections as there may be.
    private static final int CROWDED_IDLE_MILLIS = 1_000;

    static final int HEADER_BYTES = 8 << 10;
    /// For what other bundles' servlets take; the API itself takes less.
    static final long BODY_BYTES = 16 << 20;
    private static final int OUTPUT_BYTES = 16 << 10;
    private static final int THREADS = 8;
    private static final int MAX_POOLED = 4 << 20;
    private static final int STOP_MILLIS = 1_000;
    private static final int END_SECONDS = 10;
    private static final System.Logger LOG = System.getLogger(WebServer.class.getName());
    /// Jetty tells of each start in several lines. Held, so that the level stays.
    private static final Logger JETTY = Logger.getLogger("org.eclipse.jetty");

    private final Server server;
    private final ServerConnector connector;
    private final HttpServiceController controller;
    private final ExecutorService requests;
    private final RequestDeadline deadline;

    /// Listens.
    ///
    /// @param tls empty: plain HTTP
    /// @param access what every request passes
    /// @throws IOException if it cannot, saying why
    public WebServer(
            BundleContext context,
            InetAddress host,
            int port,
            Optional<SslContextFactory.Server> tls,
            int maxConnections,
            Filter access)
            throws IOException {
        requests = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("http request ", 1).factory());
        connector = connector(requests, host, port, factories(tls, HEADER_BYTES), maxConnections);
        server = connector.getServer();
        deadline = new RequestDeadline(System::nanoTime);
        connector.addBean(deadline);

        controller = new HttpServiceController(context);
        var servlets = new ServletContextHandler("/", ServletContextHandler.NO_SESSIONS);
        servlets.setErrorHandler(new JsonErrors());
        servlets.addFilter(new FilterHolder(access), "/*", EnumSet.of(DispatcherType.REQUEST));
        for (String path : RetryWhileAbsent.PATHS) {
            servlets.addFilter(new FilterHolder(new RetryWhileAbsent()), path, EnumSet.of(DispatcherType.REQUEST));
        }
        controller.getEventDispatcher().setActive(true);
        servlets.addEventListener(controller.getEventDispatcher());
        var dispatcher = new ServletHolder(controller.createDispatcherServlet());
        dispatcher.setAsyncSupported(true);
        servlets.addServlet(dispatcher, "/*");
        server.setHandler(deadline.around(new SizeLimitHandler(BODY_BYTES, -1)));
        server.getTail().setHandler(servlets);
        start(servlets);
    }

    /// The only connector of a new server that has not started.
    static ServerConnector connector(
            Executor requests, InetAddress host, int port, ConnectionFactory[] factories, int maxConnections) {
        JETTY.setLevel(Level.WARNING);
        var threads = new QueuedThreadPool(THREADS, 2);
        threads.setName("http");
        threads.setDaemon(true);
        threads.setVirtualThreadsExecutor(requests);
        var server = new Server(threads, null, new ArrayByteBufferPool(0, 4096, 64 << 10, 256, MAX_POOLED, MAX_POOLED));
        server.setStopTimeout(STOP_MILLIS);
        server.setErrorHandler(new JsonErrors());
        var connector = new ServerConnector(server, 1, 1, factories);
        connector.setHost(host.getHostAddress());
        connector.setPort(port);
        connector.setIdleTimeout(IDLE_MILLIS);
        connector.setReuseAddress(true);
        server.addConnector(connector);
        var limit = new NetworkConnectionLimit(maxConnections, server);
        limit.setEndPointIdleTimeout(CROWDED_IDLE_MILLIS);
        server.addBean(limit);
        return connector;
    }

    static ConnectionFactory[] factories(Optional<SslContextFactory.Server> tls, int headerBytes) {
        var configuration = new HttpConfiguration();
        configuration.setRequestHeaderSize(headerBytes);
        configuration.setResponseHeaderSize(HEADER_BYTES);
        configuration.setOutputBufferSize(OUTPUT_BYTES);
        configuration.setSendServerVersion(false);
        configuration.setSendXPoweredBy(false);
        // Encoded slashes, dots that climb, and what else may be read in two ways is refused.
        configuration.setUriCompliance(UriCompliance.RFC3986);
        var http = new HttpConnectionFactory(configuration);
        if (tls.isEmpty()) {
            return new ConnectionFactory[] {http};
        }
        configuration.addCustomizer(new SecureRequestCustomizer(false));
        return new ConnectionFactory[] {new SslConnectionFactory(tls.get(), HttpVersion.HTTP_1_1.asString()), http};
    }

    private void start(ServletContextHandler servlets) throws IOException {
        // Jetty asks the context class loader for its parts.
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(WebServer.class.getClassLoader());
        try {
            // The servlets first, so that the first request finds them.
            server.start();
            controller.register(servlets.getServletContext(), new Hashtable<>());
        } catch (Exception | LinkageError e) {
            close();
            throw new IOException(e.getMessage() == null ? e.toString() : words(e), e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    static String words(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null || cause.getMessage() == null
                ? failure.getMessage()
                : failure.getMessage() + ": " + cause.getMessage();
    }

    public int port() {
        return connector.getLocalPort();
    }

    public int connections() {
        return connector.getConnectedEndPoints().size();
    }

    /// A servlet that does not heed its interrupt is left alone after a while: others wait for this server's end.
    static void awaitRequests(ExecutorService requests) {
        requests.shutdownNow();
        try {
            if (!requests.awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "a request is still running after the HTTP server stopped: its servlet ignores interrupts");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Ends all requests and connections.
    @Override
    public void close() {
        controller.getEventDispatcher().setActive(false);
        try {
            connector.stop();
            requests.shutdownNow();
            controller.unregister();
            server.stop();
        } catch (Exception e) {
            throw new IllegalStateException("Jetty does not stop", e);
        } finally {
            deadline.close();
            awaitRequests(requests);
            server.destroy();
        }
    }
}
