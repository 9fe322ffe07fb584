package network.mycelium.containers.machines.disk;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/// Serves one disk by NBD on a socket of the file system. Its disk has the empty name.
///
/// It has threads of the system, not virtual ones: a disk that is slow would hold up all others of the node.
public final class DiskServer implements AutoCloseable {
    private static final Logger LOG = System.getLogger(DiskServer.class.getName());
    /// A virtual machine needs one. Further clients are turned away.
    private static final int CLIENTS = 8;

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Path socket;
    private final BlockDevice disk;
    private final ServerSocketChannel door;
    private final Set<SocketChannel> clients = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("disk-", 0).factory());

    private final ExecutorService acceptor = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("disk-door").factory());

    private DiskServer(Path socket, BlockDevice disk, ServerSocketChannel door) {
        this.socket = socket;
        this.disk = disk;
        this.door = door;
    }

    /// Begins to serve. What an ended process left at the socket's place is replaced.
    ///
    /// @param disk is not closed with this
    public static DiskServer start(Path socket, BlockDevice disk) throws IOException {
        Files.deleteIfExists(socket);
        ServerSocketChannel door = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            door.bind(UnixDomainSocketAddress.of(socket));
        } catch (IOException | RuntimeException e) {
            door.close();
            throw e;
        }
        var server = new DiskServer(socket, disk, door);
        server.acceptor.execute(server::accept);
        return server;
    }

    private void accept() {
        while (door.isOpen()) {
            try {
                SocketChannel client = door.accept();
                if (clients.size() < CLIENTS) {
                    clients.add(client);
                    threads.execute(() -> serve(client));
                } else {
                    client.close();
                }
            } catch (ClosedChannelException e) {
                LOG.log(Level.DEBUG, "The disk at {0} is no longer served", socket);
            } catch (IOException e) {
                // Such as too many open files: that passes.
                LOG.log(Level.WARNING, "The disk at {0} cannot accept a client: {1}", socket, e.getMessage());
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private void serve(SocketChannel client) {
        try {
            new NbdSession(client, disk, threads).run();
        } finally {
            clients.remove(client);
        }
    }

    /// Ends all connections, once what they asked for last is done. The disk stays as it is.
    @Override
    public void close() throws IOException {
        door.close();
        acceptor.close();
        for (SocketChannel client : clients) {
            client.close();
        }
        threads.close();
        Files.deleteIfExists(socket);
    }
}
