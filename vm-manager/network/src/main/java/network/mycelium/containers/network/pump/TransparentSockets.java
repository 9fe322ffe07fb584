package network.mycelium.containers.network.pump;

import java.io.File;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Optional;

/// Sockets that take traffic for other addresses than their own. Java has no option for that.
public final class TransparentSockets {
    private static final Logger LOG = System.getLogger(TransparentSockets.class.getName());
    private static final int STREAM = 1;
    private static final int DATAGRAM = 2;
    private static final int IP_TRANSPARENT = 19;
    private static final int IP_RECVORIGDSTADDR = 20;

    private TransparentSockets() {}

    /// Lets this process's TCP listener at an address accept diverted connections. Their local address is then the one
    /// that the client connected to.
    public static void acceptAnyDestination(InetSocketAddress listener) throws IOException {
        enable(listener, STREAM, IP_TRANSPARENT);
    }

    /// @return the socket's file descriptor
    private static int enable(InetSocketAddress address, int type, int... options) throws IOException {
        try (var kernel = new Kernel()) {
            String[] files = new File("/proc/self/fd").list();
            for (String name : files == null ? new String[0] : files) {
                int file = Integer.parseInt(name);
                if (kernel.isBound(file, address, type)) {
                    for (int option : options) {
                        kernel.enableIpOption(file, option);
                    }
                    return file;
                }
            }
        } catch (LinkageError e) {
            throw new IOException("This Java runtime does not allow native calls: " + e, e);
        }
        throw new IOException("The socket at %s is not listed in /proc/self/fd".formatted(address));
    }

    /// Handles a diverted datagram.
    public interface Handler {
        void receive(InetSocketAddress from, InetSocketAddress to, byte[] datagram);
    }

    /// Receives diverted IPv4 datagrams on a thread of its own.
    public static final class Receiver implements AutoCloseable {
        private final DatagramChannel channel;
        private final Selector selector;
        private final int port;
        private final Thread thread;

        public Receiver(InetAddress address, Handler handler) throws IOException {
            channel = DatagramChannel.open(StandardProtocolFamily.INET);
            try {
                var own = (InetSocketAddress)
                        channel.bind(new InetSocketAddress(address, 0)).getLocalAddress();
                port = own.getPort();
                int file = enable(own, DATAGRAM, IP_TRANSPARENT, IP_RECVORIGDSTADDR);
                selector = Selector.open();
                channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                thread = Thread.ofVirtual().name("endpoint-any-udp").start(() -> receive(file, handler));
            } catch (IOException e) {
                Closing.quietly(channel);
                throw e;
            }
        }

        public int port() {
            return port;
        }

        /// This thread closes the channel, so the descriptor is never another file's while it reads.
        private void receive(int file, Handler handler) {
            try (var kernel = new Kernel();
                    channel) {
                while (selector.isOpen()) {
                    Optional<Kernel.Diverted> next = kernel.receive(file);
                    if (next.isPresent()) {
                        handler.receive(
                                next.get().from(),
                                next.get().to(),
                                next.get().data().array());
                    } else {
                        selector.select(_ -> {});
                    }
                }
            } catch (ClosedSelectorException e) {
                LOG.log(Level.DEBUG, "Stopped receiving datagrams for undeclared ports");
            } catch (IOException e) {
                LOG.log(Level.WARNING, "Undeclared UDP ports are unreachable from this node: {0}", e.getMessage());
            }
        }

        @Override
        public void close() {
            Closing.quietly(selector);
            Closing.await(thread);
        }
    }
}
