package network.mycelium.containers.network.endpoint;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.containers.network.ByteStream;
import network.mycelium.containers.network.Dialer;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.pump.ChannelEnd;
import network.mycelium.containers.network.pump.Closing;
import network.mycelium.containers.network.pump.ContainerDatagrams;
import network.mycelium.containers.network.pump.Datagrams;
import network.mycelium.containers.network.pump.End;
import network.mycelium.containers.network.pump.StreamDatagrams;
import network.mycelium.containers.network.pump.StreamEnd;
import network.mycelium.containers.network.wire.Open;
import network.mycelium.containers.network.wire.Opened;
import network.mycelium.containers.network.wire.ProxyHeader;
import network.mycelium.wire.Delimited;

/// Opens connections to replicas: by TCP to those on this node, by a stream to others.
final class ReplicaDialer implements AutoCloseable {
    private final EndpointSettings settings;
    private final Dialer remote;
    private final ContainerDatagrams containers = new ContainerDatagrams();
    private final DialTimeouts timeouts;
    /// The streams that wait for a response, with their nodes.
    private final Map<ByteStream, String> pending = new ConcurrentHashMap<>();

    ReplicaDialer(EndpointSettings settings, Dialer remote) {
        this.settings = settings;
        this.remote = remote;
        this.timeouts = new DialTimeouts(settings.dialLimit());
    }

    /// A [ServiceEndpoint.Dial] for TCP.
    End connection(ServiceView service, Replica replica, ClientRequest request) throws IOException {
        return replica.node().equals(settings.node())
                ? ChannelEnd.of(here(service, replica, request))
                : new StreamEnd(elsewhere(service, replica, request));
    }

    /// A [ServiceEndpoint.Dial] for UDP.
    Datagrams datagrams(ServiceView service, Replica replica, ClientRequest request) throws IOException {
        return replica.node().equals(settings.node())
                ? datagramsHere(service, replica, request)
                : new StreamDatagrams(elsewhere(service, replica, request));
    }

    /// Speaks with a container on this node by UDP.
    Datagrams datagramsHere(ServiceView service, Replica replica, ClientRequest request) throws IOException {
        return containers.open(container(service, replica, request));
    }

    /// Connects to a container on this node.
    SocketChannel here(ServiceView service, Replica replica, ClientRequest request) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            // Members of a cluster identify each other by the source address, which is local on every node.
            Optional<InetAddress> source = request.source().address();
            if (request.replica().isPresent() && source.isPresent() && !source.equals(replica.address())) {
                channel.bind(new InetSocketAddress(source.get(), 0));
            }
            channel.socket().connect(container(service, replica, request), (int)
                    settings.dialLimit().toMillis());
            if (service.policy().proxyProtocol() && service.declares(request.port())) {
                tell(channel, service, request);
            }
            return channel;
        } catch (IOException | RuntimeException e) {
            Closing.quietly(channel);
            throw e;
        }
    }

    private static void tell(SocketChannel channel, ServiceView service, ClientRequest request) throws IOException {
        var own = new InetSocketAddress(service.address(), request.port().port());
        // Nobody has port 0: a look at its health.
        byte[] header = request.client().getPort() == 0 ? ProxyHeader.local() : ProxyHeader.of(request.client(), own);
        new ChannelEnd(channel).write(ByteBuffer.wrap(header));
    }

    /// Where a container on this node listens: as the service says now, for the client may have waited since it came.
    private static InetSocketAddress container(ServiceView service, Replica replica, ClientRequest request)
            throws IOException {
        InetAddress address = replica.container()
                .orElseThrow(() -> new IOException("%s has no address on its node yet".formatted(replica.name())));
        ServicePort port = request.port();
        return new InetSocketAddress(
                address, service.port(port.port(), port.protocol()).orElse(port).target());
    }

    /// Asks the replica's node for a connection.
    ByteStream elsewhere(ServiceView service, Replica replica, ClientRequest request) throws IOException {
        if (replica.isImported()) {
            return remote.openImported(service.key(), request.port());
        }
        long begun = millis();
        try {
            return open(service, replica, request, timeouts.of(replica.node(), begun));
        } finally {
            long now = millis();
            timeouts.took(replica.node(), now - begun, now);
        }
    }

    private static long millis() {
        return System.nanoTime() / 1_000_000;
    }

    /// Ends the dials that wait for a node, so that their clients try another replica.
    void lost(String node) {
        timeouts.forget(node);
        pending.forEach((stream, awaited) -> {
            if (awaited.equals(node)) {
                stream.reset();
            }
        });
    }

    private ByteStream open(ServiceView service, Replica replica, ClientRequest request, Duration timeout)
            throws IOException {
        ByteStream stream = remote.open(replica.node(), timeout);
        pending.put(stream, replica.node());
        try {
            stream.timeout(timeout);
            var open = new Open(
                    service.key(),
                    replica.name(),
                    request.port().port(),
                    request.port().protocol() == Protocol.UDP,
                    request.source().service(),
                    // Earlier versions do not know published ports.
                    request.source().machine() || request.source().published(),
                    request.client(),
                    request.source().published(),
                    request.replica().flatMap(_ -> request.source().address()));
            say(stream, open.toBytes());
            Opened opened = Opened.parse(Delimited.read(input(stream), Open.MAX));
            switch (opened.status()) {
                case READY -> stream.timeout(Duration.ZERO);
                case UNREACHABLE -> throw new IOException(opened.reason());
                case REFUSED -> throw new Refused(opened.reason());
            }
            return stream;
        } catch (IOException e) {
            stream.reset();
            throw e;
        } catch (IllegalArgumentException e) {
            stream.reset();
            throw new IOException("%s sent an invalid response".formatted(replica.node()), e);
        } finally {
            pending.remove(stream);
        }
    }

    static void say(ByteStream stream, byte[] message) throws IOException {
        byte[] frame = Delimited.frame(message);
        stream.write(frame, 0, frame.length);
    }

    /// What a stream brings, for readers of messages: they take no byte more than they need.
    static InputStream input(ByteStream stream) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return stream.read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return length == 0 ? 0 : stream.read(buffer, offset, length);
            }
        };
    }

    /// Called when all connections have ended.
    @Override
    public void close() {
        containers.close();
    }
}
