package network.mycelium.containers.network.endpoint;

import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.pump.Closing;
import network.mycelium.containers.network.pump.DatagramPump;
import network.mycelium.containers.network.pump.DatagramQueue;
import network.mycelium.containers.network.pump.DatagramQueue.Budget;
import network.mycelium.containers.network.pump.Datagrams;

/// Takes datagrams at one address and port of a service. Each client has a replica of its own, until both are silent.
final class UdpListener implements AutoCloseable {
    private static final Logger LOG = System.getLogger(UdpListener.class.getName());
    /// Clients of one port at once; datagrams of others are dropped.
    static final int MAX_CLIENTS = 1_024;
    /// Bytes that wait for replicas, of all clients together.
    private static final int WAITING = 1 << 20;

    private record Flow(InetSocketAddress client, Entrance entrance) {}

    private final Common common;
    private final Entrance.Lookup entrances;
    private final int maxClients;
    private final InetSocketAddress address;
    private final DatagramSocket socket;
    private final Thread receiver;
    private final Map<Flow, Client> clients = new ConcurrentHashMap<>();
    private final Budget waiting = new Budget(WAITING);

    UdpListener(Common common, InetSocketAddress address, Entrance.Lookup entrances, int maxClients)
            throws IOException {
        this.common = common;
        this.address = address;
        this.entrances = entrances;
        this.maxClients = maxClients;
        socket = new DatagramSocket(address);
        receiver = Thread.ofVirtual().name("endpoint-udp-" + address.getPort()).start(this::receive);
    }

    private void receive() {
        byte[] buffer = new byte[Datagrams.MAX];
        while (!socket.isClosed()) {
            try {
                var packet = new DatagramPacket(buffer, buffer.length);
                socket.receive(packet);
                var from = (InetSocketAddress) packet.getSocketAddress();
                var flow = new Flow(from, entrances.of(from));
                Client client = clients.get(flow);
                if (client == null) {
                    client = begin(flow);
                }
                if (client != null) {
                    client.queue.offer(Arrays.copyOf(buffer, packet.getLength()));
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "Dropped a datagram to {0}: {1}", address, e.getMessage());
            }
        }
    }

    /// @return null if there are too many
    private Client begin(Flow flow) {
        if (clients.size() >= maxClients || !common.slots().tryAcquire()) {
            return null;
        }
        var client = new Client(flow.client());
        clients.put(flow, client);
        Thread.ofVirtual().name("endpoint").start(() -> serve(flow, client));
        return client;
    }

    private void serve(Flow flow, Client client) {
        try (client) {
            ServiceEndpoint endpoint = flow.entrance().endpoint();
            ClientRequest request = flow.entrance().request(common, Protocol.UDP, client.address, address.getAddress());
            Reached<Datagrams> reached = endpoint.reach(request, common.dialer()::datagrams);
            Runnable reset = () -> {
                client.close();
                reached.end().close();
            };
            Duration idle = common.settings().datagramIdle();
            endpoint.carry(reached.replica(), reset, () -> {
                if (!DatagramPump.join(client, reached.end(), idle)) {
                    // What the client sends next goes to another one.
                    endpoint.failed(reached.replica(), request);
                }
            });
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Dropped datagrams of {0}: {1}", client.address, e.getMessage());
        } finally {
            clients.remove(flow);
            common.slots().release();
        }
    }

    /// Ends with all clients.
    @Override
    public void close() {
        socket.close();
        clients.values().forEach(Client::close);
        Closing.await(receiver);
    }

    /// A client's address, and what its replica did not take yet.
    private final class Client implements Datagrams {
        private final InetSocketAddress address;
        private final DatagramQueue queue = new DatagramQueue(waiting);

        private Client(InetSocketAddress address) {
            this.address = address;
        }

        @Override
        public byte[] receive(Duration limit) throws IOException {
            return queue.take(limit);
        }

        @Override
        public void send(byte[] datagram) throws IOException {
            socket.send(new DatagramPacket(datagram, datagram.length, address));
        }

        @Override
        public void close() {
            queue.end(new EOFException("The service is stopping"));
        }

        @Override
        public void reset() {
            close();
        }
    }
}
