package network.mycelium.libp2p.websocket;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import network.mycelium.libp2p.ByteStream;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.node.metrics.Counter;

/// Accepts WebSockets on one port, and passes them to the host.
final class WebSocketListener implements AutoCloseable {
    private static final Logger LOG = System.getLogger(WebSocketListener.class.getName());
    private static final int BACKLOG = 512;
    /// Requests of a proxy that have not named their client yet. A proxy sends its whole request at once.
    static final int MAX_PROXY_HANDSHAKES = 64;

    private static final Duration PROXY_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ACCEPT_PAUSE = Duration.ofMillis(100);

    private final ServerSocket server = new ServerSocket();
    private final Optional<ServerCertificate> certificate;
    private final Set<InetAddress> proxies;
    private final Consumer<ByteStream> host;
    private final Counter failures;
    private final Set<WebSocketStream> proxied = ConcurrentHashMap.newKeySet();
    private final Thread acceptor;

    /// @param certificate present for TLS
    /// @param proxies whose `X-Forwarded-For` header is trusted
    WebSocketListener(
            InetSocketAddress address,
            Optional<ServerCertificate> certificate,
            Set<InetAddress> proxies,
            Consumer<ByteStream> host,
            Counter failures)
            throws IOException {
        this.certificate = certificate;
        this.proxies = proxies;
        this.host = host;
        this.failures = failures;
        try {
            server.setReuseAddress(true);
            server.bind(address, BACKLOG);
        } catch (IOException e) {
            server.close();
            throw e;
        }
        this.acceptor = Thread.ofVirtual().name("websocket-listen " + address).start(this::acceptAll);
    }

    /// With the real port.
    Multiaddr address() {
        return WebSocketAddress.ofSocket(server.getLocalSocketAddress(), certificate.isPresent());
    }

    /// The same under one of the IP addresses that the socket serves.
    Multiaddr address(InetAddress ip) {
        return WebSocketAddress.ofSocket(new InetSocketAddress(ip, server.getLocalPort()), certificate.isPresent());
    }

    private void acceptAll() {
        while (!server.isClosed()) {
            try {
                accept(server.accept());
            } catch (IOException | RuntimeException e) {
                if (!server.isClosed()) {
                    LOG.log(Level.WARNING, "a connection to " + address() + " could not be accepted", e);
                    // Without free file descriptors, accepting fails at once.
                    LockSupport.parkNanos(ACCEPT_PAUSE.toNanos());
                }
            }
        }
    }

    private void accept(Socket socket) {
        var stream = new WebSocketStream(socket, certificate.isPresent(), opening -> upgrade(socket, opening));
        if (!proxies.contains(socket.getInetAddress())) {
            host.accept(stream);
        } else if (proxied.size() < MAX_PROXY_HANDSHAKES) {
            proxied.add(stream);
            Thread.ofVirtual().name("websocket-proxied").start(() -> acceptProxied(stream));
        } else {
            failures.add();
            stream.close();
        }
    }

    /// The host counts by the client's address, so the request is read first.
    private void acceptProxied(WebSocketStream stream) {
        try {
            stream.open(PROXY_TIMEOUT);
            host.accept(stream);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a request of {0} is refused: {1}", stream.remote(), e.getMessage());
        } finally {
            proxied.remove(stream);
        }
    }

    private Frames upgrade(Socket socket, WebSocketStream stream) throws IOException {
        try {
            Socket channel = certificate.isPresent() ? certificate.get().secure(socket) : socket;
            var in = new BufferedInputStream(channel.getInputStream());
            HttpUpgrade.Head request = HttpUpgrade.respond(in, channel.getOutputStream());
            if (proxies.contains(socket.getInetAddress())) {
                client(request.header("x-forwarded-for"), proxies).ifPresent(stream::forwardedFor);
            }
            return new Frames(in, channel.getOutputStream(), Optional.empty());
        } catch (IOException e) {
            failures.add();
            throw e;
        }
    }

    /// The last address that is not a trusted proxy. The client itself may have written those before it.
    static Optional<InetAddress> client(String forwardedFor, Set<InetAddress> proxies) {
        for (String hop : List.of(forwardedFor.split(",")).reversed()) {
            try {
                InetAddress address = InetAddress.ofLiteral(hop.strip());
                if (!proxies.contains(address)) {
                    return Optional.of(address);
                }
            } catch (IllegalArgumentException e) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    /// Returns when the port is free.
    @Override
    public void close() throws IOException, InterruptedException {
        server.close();
        acceptor.join();
        proxied.forEach(WebSocketStream::close);
    }
}
