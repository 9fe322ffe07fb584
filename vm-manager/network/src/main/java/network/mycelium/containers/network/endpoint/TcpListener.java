package network.mycelium.containers.network.endpoint;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.pump.ChannelEnd;
import network.mycelium.containers.network.pump.Closing;
import network.mycelium.containers.network.pump.End;
import network.mycelium.containers.network.pump.Pump;

/// Takes connections at one address and port of a service. A virtual thread waits for them, and each has one.
final class TcpListener implements AutoCloseable {
    private static final Logger LOG = System.getLogger(TcpListener.class.getName());
    /// Connections that wait to be taken: the system keeps no more than `net.core.somaxconn`.
    private static final int BACKLOG = 4_096;
    /// After an error such as too many open files.
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(50);

    private final Common common;
    private final Entrance.Lookup entrances;
    private final ServerSocketChannel server;
    private final InetSocketAddress address;
    private final Thread acceptor;

    TcpListener(Common common, InetSocketAddress wanted, Entrance.Lookup entrances) throws IOException {
        this.common = common;
        this.entrances = entrances;
        server = wanted.getAddress() instanceof Inet4Address
                ? ServerSocketChannel.open(StandardProtocolFamily.INET)
                : ServerSocketChannel.open();
        try {
            address = (InetSocketAddress) server.bind(wanted, BACKLOG).getLocalAddress();
        } catch (IOException e) {
            Closing.quietly(server);
            throw e;
        }
        acceptor = Thread.ofVirtual().name("endpoint-" + address.getPort()).start(this::accept);
    }

    private void accept() {
        while (server.isOpen()) {
            try {
                SocketChannel client = server.accept();
                if (!common.slots().tryAcquire()) {
                    new ChannelEnd(client).reset();
                    continue;
                }
                Thread.ofVirtual().name("endpoint").start(() -> serve(client));
            } catch (ClosedChannelException e) {
                return;
            } catch (IOException e) {
                LOG.log(Level.WARNING, "Cannot accept a connection to {0}: {1}", address, e.getMessage());
                LockSupport.parkNanos(PAUSE);
            }
        }
    }

    private void serve(SocketChannel channel) {
        try {
            End client = ChannelEnd.of(channel);
            var from = (InetSocketAddress) channel.getRemoteAddress();
            var to = (InetSocketAddress) channel.getLocalAddress();
            Entrance entrance = entrances.of(from);
            ServiceEndpoint endpoint = entrance.endpoint();
            ClientRequest request = entrance.request(common, Protocol.TCP, from, to.getAddress());
            Reached<End> reached = endpoint.reach(request, common.dialer()::connection);
            End end = reached.end();
            endpoint.carry(
                    reached.replica(),
                    () -> Pump.reset(client, end),
                    () -> common.pump().join(client, end));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "A connection to {0} ended: {1}", address, e.getMessage());
            new ChannelEnd(channel).reset();
        } finally {
            Closing.quietly(channel);
            common.slots().release();
        }
    }

    @Override
    public void close() {
        Closing.quietly(server);
        // Only then the address is free for another one.
        Closing.await(acceptor);
    }
}
