package network.mycelium.containers.images.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/// Relays loopback connections to an HTTP server, and refuses TLS handshakes at once. Docker, skopeo and crane try TLS
/// first. The JDK's server waits for the end of a request line in the handshake, so each of their commands would wait
/// for its handshake timeout of ten seconds.
final class PlainHttpRelay implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PlainHttpRelay.class.getName());
    /// The first byte of a TLS handshake record.
    private static final int HANDSHAKE = 0x16;
    /// Clients written in Go recognise this answer, and continue without TLS.
    private static final byte[] REFUSAL = "HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n".getBytes(US_ASCII);

    private final ServerSocket listener;
    private final InetSocketAddress server;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("registry-relay-", 0).factory());

    /// @param port 0 for any that is free
    PlainHttpRelay(int port, InetSocketAddress server) throws IOException {
        this.listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        this.server = server;
        threads.execute(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                try {
                    threads.execute(() -> relay(client));
                } catch (RejectedExecutionException e) {
                    client.close();
                }
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "The registry accepted no connection", e);
            }
        }
    }

    private void relay(Socket client) {
        try (client;
                var target = new Socket()) {
            InputStream in = client.getInputStream();
            int first = in.read();
            if (first == HANDSHAKE) {
                // Closing with unread bytes would reset the connection before the client reads the refusal.
                in.skipNBytes(in.available());
                client.getOutputStream().write(REFUSAL);
            } else if (first >= 0) {
                client.setTcpNoDelay(true);
                target.setTcpNoDelay(true);
                target.connect(server);
                target.getOutputStream().write(first);
                threads.execute(() -> upload(in, target));
                target.getInputStream().transferTo(client.getOutputStream());
            }
        } catch (IOException | RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "A connection to the registry broke", e);
        }
    }

    private static void upload(InputStream in, Socket target) {
        try {
            try {
                in.transferTo(target.getOutputStream());
            } finally {
                target.shutdownOutput();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "A request to the registry broke", e);
        }
    }

    /// Ends all connections: an interrupt closes the socket of a virtual thread.
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "The port of the registry cannot be closed", e);
        }
        threads.shutdownNow();
    }
}
