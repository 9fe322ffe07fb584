package network.mycelium.libp2p.websocket;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.libp2p.ByteStream;
import network.mycelium.libp2p.Multiaddr;

/// A WebSocket on a TCP socket. The first read or write runs the handshake. The host's gates, limits and timeout
/// therefore apply to an inbound socket before it costs a TLS handshake.
final class WebSocketStream implements ByteStream {
    private static final Logger LOG = System.getLogger(WebSocketStream.class.getName());

    /// TLS and the HTTP upgrade.
    @FunctionalInterface
    interface Handshake {
        Frames run(WebSocketStream stream) throws IOException;
    }

    private final Socket socket;
    private final boolean tls;
    private final Handshake handshake;
    private final Multiaddr local;
    private volatile Multiaddr remote;
    private volatile Frames frames;

    /// @param socket connected
    WebSocketStream(Socket socket, boolean tls, Handshake handshake) {
        this.socket = socket;
        this.tls = tls;
        this.handshake = handshake;
        this.local = WebSocketAddress.ofSocket(socket.getLocalSocketAddress(), tls);
        this.remote = WebSocketAddress.ofSocket(socket.getRemoteSocketAddress(), tls);
    }

    /// Runs the handshake now, and closes the socket unless it succeeds in time.
    void open(Duration timeout) throws IOException {
        var done = new CountDownLatch(1);
        var late = new AtomicBoolean();
        Thread.ofVirtual().name("websocket-handshake").start(() -> {
            try {
                late.set(!done.await(timeout.toNanos(), TimeUnit.NANOSECONDS));
            } catch (InterruptedException e) {
                late.set(true);
            }
            if (late.get()) {
                close();
            }
        });
        try {
            frames();
        } catch (IOException | RuntimeException e) {
            close();
            if (late.get()) {
                throw new SocketTimeoutException("the WebSocket handshake timed out");
            }
            throw e;
        } finally {
            done.countDown();
        }
    }

    private Frames frames() throws IOException {
        Frames open = frames;
        if (open != null) {
            return open;
        }
        synchronized (this) {
            if (frames == null) {
                socket.setTcpNoDelay(true);
                frames = handshake.run(this);
            }
            return frames;
        }
    }

    /// The socket belongs to a proxy that forwards this client.
    void forwardedFor(InetAddress client) {
        remote = WebSocketAddress.ofSocket(new InetSocketAddress(client, socket.getPort()), tls);
    }

    @Override
    public Multiaddr local() {
        return local;
    }

    @Override
    public Multiaddr remote() {
        return remote;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        return frames().read(buffer, offset, length);
    }

    @Override
    public boolean readable() throws IOException {
        return frames != null && frames.readable();
    }

    @Override
    public void write(byte[] buffer, int offset, int length) throws IOException {
        frames().write(buffer, offset, length);
    }

    /// Closes the TCP socket itself, because closing TLS waits for a blocked writer.
    @Override
    public void close() {
        if (frames != null) {
            frames.close();
        }
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a socket did not close", e);
        }
    }
}
