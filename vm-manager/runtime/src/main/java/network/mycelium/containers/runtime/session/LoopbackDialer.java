package network.mycelium.containers.runtime.session;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import network.mycelium.containers.runtime.namespace.NamespaceThread;

/// Connects to the loopback interface of a container, which is unreachable from outside its network namespace.
public final class LoopbackDialer {
    private static final int TIMEOUT_MILLIS = 10_000;

    private LoopbackDialer() {}

    /// Tries IPv4, and then IPv6.
    ///
    /// @param namespace the file of a network namespace
    /// @return a blocking channel
    public static SocketChannel connect(Path namespace, int port) throws IOException {
        try {
            return connect(namespace, "127.0.0.1", port);
        } catch (IOException first) {
            try {
                return connect(namespace, "::1", port);
            } catch (IOException second) {
                first.addSuppressed(second);
                throw first;
            }
        }
    }

    private static SocketChannel connect(Path namespace, String address, int port) throws IOException {
        // A socket stays in the namespace of the thread that created it.
        SocketChannel channel = NamespaceThread.run(namespace, SocketChannel::open);
        try {
            channel.socket().setTcpNoDelay(true);
            channel.socket().connect(new InetSocketAddress(InetAddress.ofLiteral(address), port), TIMEOUT_MILLIS);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }
}
