package network.mycelium.support.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.support.loop.ControlLoop;

/// A server on one address, with a virtual thread for each request. A slow client blocks only its own thread, and only
/// until a timeout. Thread-safe.
public final class WebServer implements AutoCloseable {
    /// Serves one request.
    public interface Handler {
        /// @throws HttpException for an answer that tells an error
        /// @throws IOException if the answer cannot be completed: it is cut off
        void handle(HttpRequest request) throws IOException;
    }

    private static final Logger LOG = System.getLogger(WebServer.class.getName());
    private static final String NO_DELAY = "sun.net.httpserver.nodelay";
    private static final Duration TICK = Duration.ofSeconds(1);

    static {
        // The JDK's server reads it once, before the first server of this process. Without it the end of a longer
        // answer waits until the client has acknowledged what came before, up to 40 ms.
        if (System.getProperty(NO_DELAY) == null) {
            System.setProperty(NO_DELAY, "true");
        }
    }

    private final HttpServer server;
    private final HttpLimits limits;
    private final Handler handler;
    private final String name;
    private final Map<Thread, ClientWatch> threads = new ConcurrentHashMap<>();
    private final AtomicInteger serving = new AtomicInteger();
    private final ControlLoop watch;

    private WebServer(String name, InetSocketAddress address, HttpLimits limits, Handler handler) throws IOException {
        this.name = name;
        this.limits = limits;
        this.handler = handler;
        this.server = HttpServer.create(address, 0);
        server.createContext("/", this::serve);
        server.setExecutor(this::execute);
        this.watch = ControlLoop.every(name + "-watch", TICK, this::watch).delayed();
    }

    /// Listens from now on.
    ///
    /// @param name of its threads
    /// @param address port 0 for any that is free
    /// @throws IOException if the address is taken, or is none of this machine
    public static WebServer start(String name, InetSocketAddress address, HttpLimits limits, Handler handler)
            throws IOException {
        try {
            var started = new WebServer(name, address, limits, handler);
            started.watch.start();
            started.server.start();
            return started;
        } catch (IOException e) {
            throw new IOException("%s cannot listen on %s: %s".formatted(name, address, e.getMessage()), e);
        }
    }

    /// With the port that it has.
    public InetSocketAddress address() {
        return server.getAddress();
    }

    /// Of the JDK's server, once for each request; it closes the connection if this throws.
    private void execute(Runnable exchange) {
        if (watch.isClosed() || threads.size() >= 2 * limits.requests()) {
            throw new RejectedExecutionException("%s has too many connections".formatted(name));
        }
        Thread thread = Thread.ofVirtual().name(name).unstarted(() -> {
            try {
                exchange.run();
            } finally {
                threads.remove(Thread.currentThread());
            }
        });
        threads.put(thread, new ClientWatch(thread, limits.head()));
        thread.start();
    }

    private void serve(HttpExchange exchange) throws IOException {
        ClientWatch client = threads.get(Thread.currentThread());
        client.done();
        try {
            var request = new HttpRequest(exchange, client, limits.stall());
            serve(request, exchange.getRequestURI().toString().length());
            request.finish();
        } catch (HttpException e) {
            // The path or the query could not be read, so there is no request.
            exchange.sendResponseHeaders(e.status(), -1);
        } finally {
            // What the client still sends is read, up to a bound, before its next request.
            client.await(limits.head());
        }
    }

    private void serve(HttpRequest request, int url) throws IOException {
        try {
            if (serving.incrementAndGet() > limits.requests()) {
                throw new HttpException(
                        429,
                        "This node serves %d requests at once; try again in a second".formatted(limits.requests()),
                        Map.of("Retry-After", "1"));
            }
            if (url > limits.url()) {
                throw new HttpException(414, "A URL has %d characters at most".formatted(limits.url()));
            }
            handler.handle(request);
        } catch (HttpException e) {
            if (request.isAnswered()) {
                throw new IOException(e.getMessage(), e);
            }
            request.answer(e);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "%s could not serve %s".formatted(name, request.path()), e);
            if (request.isAnswered()) {
                throw e;
            }
            request.answer(new HttpException(500, "This node failed to serve that; its log says why"));
        } finally {
            serving.decrementAndGet();
        }
    }

    private void watch() {
        long now = System.nanoTime();
        threads.values().forEach(client -> client.check(now));
    }

    /// Cuts off all that is being served, and waits for its threads.
    @Override
    public void close() {
        watch.close();
        server.stop(0);
        boolean interrupted = false;
        for (Thread thread : threads.keySet()) {
            thread.interrupt();
        }
        for (Thread thread : threads.keySet()) {
            interrupted |= !join(thread);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean join(Thread thread) {
        try {
            if (!thread.join(Duration.ofSeconds(10))) {
                LOG.log(Level.WARNING, "A request is still running after its server was closed: {0}", thread);
            }
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }
}
