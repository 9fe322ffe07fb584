package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.mycelium.ipfs.dht.Contact;
import network.mycelium.ipfs.dht.DhtMessage;
import network.mycelium.ipfs.dht.DhtNetwork;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;

/// Carries the requests of a DHT over libp2p streams. Its monitor guards that DHT, and callbacks run under it.
final class StreamNetwork implements DhtNetwork, AutoCloseable {
    private static final Logger LOG = System.getLogger(StreamNetwork.class.getName());
    private static final int MAX_REQUESTS = 48;

    private final Host host;
    private final DhtStreams streams;
    private final IdleConnections connections;
    private final Semaphore requests = new Semaphore(MAX_REQUESTS, true);
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("ipfs-public dht").factory());
    private volatile String lastFailure =
            "The bootstrap peers name no server whose address this node may dial. For a LAN, set dht=lan.";

    StreamNetwork(Host host, String protocol, IdleConnections connections) {
        this.host = host;
        this.streams = new DhtStreams(protocol);
        this.connections = connections;
    }

    private interface Task {
        void run() throws InterruptedException;
    }

    private void start(Task task) {
        try {
            threads.execute(() -> {
                try {
                    task.run();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "The DHT has stopped");
        }
    }

    @Override
    public void send(Contact to, DhtMessage request, Consumer<Optional<Response>> callback) {
        start(() -> {
            Optional<Response> response = Optional.empty();
            requests.acquire();
            try {
                connections.acquire(to.id());
                response = Optional.of(call(to, request));
            } catch (IOException | IllegalArgumentException e) {
                lastFailure = String.valueOf(e.getMessage());
                LOG.log(Level.TRACE, "A DHT request to {0} failed: {1}", to.id(), e.getMessage());
            } finally {
                requests.release();
                connections.release(to.id());
                synchronized (this) {
                    callback.accept(response);
                }
            }
        });
    }

    private Response call(Contact to, DhtMessage request) throws IOException {
        Connection connection = host.connect(to.id(), to.addresses());
        DhtMessage response = streams.send(connection, request);
        return new Response(observed(connection, to.addresses()), response);
    }

    /// A connected peer, with its addresses on the IP address of that connection. Nothing proves any other.
    Contact observed(Connection connection, List<Multiaddr> named) {
        List<Multiaddr> addresses = new ArrayList<>(connection.outbound() ? List.of(connection.remote()) : List.of());
        host.peer(connection.peer()).ifPresent(info -> addresses.addAll(info.addresses()));
        addresses.addAll(named);
        Multiaddr.Part ip = connection.remote().parts().getFirst();
        return new Contact(
                connection.peer(),
                addresses.stream()
                        .filter(address -> address.parts().getFirst().equals(ip))
                        .distinct()
                        .toList());
    }

    /// The likely reason why no server is known: that of the latest failed request, if there was one.
    String lastFailure() {
        return lastFailure;
    }

    @Override
    public void after(long millis, Runnable task) {
        start(() -> {
            TimeUnit.MILLISECONDS.sleep(millis);
            synchronized (this) {
                task.run();
            }
        });
    }

    @Override
    public long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
