package network.mycelium.kubernetes.provider.stream;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.kubernetes.core.stream.SpdyConnection;
import network.mycelium.kubernetes.core.stream.WebSocket;
import network.mycelium.support.websocket.WebSocketCodec;

/// One `kubectl port-forward`. For each TCP connection the client opens an error stream and then a data stream, with
/// the same request ID.
final class PortForwardSession implements SpdyConnection.Listener {
    static final List<String> PROTOCOLS = List.of("SPDY/3.1+portforward.k8s.io");

    private static final int MAX_UNPAIRED = 1024;
    private static final int MAX_REQUEST_ID = 64;

    private final WebSocket socket;
    private final SpdyConnection client;
    private final Supplier<ReplicaHandle> replica;
    private final Semaphore slots;
    /// The error streams that wait for their data stream, by request ID.
    private final Map<String, Integer> unpaired = new HashMap<>();
    /// By their data streams.
    private final Map<Integer, ForwardedConnection> connections = new ConcurrentHashMap<>();

    /// @param replica is asked for each connection
    /// @param slots each connection takes one
    PortForwardSession(WebSocket socket, Supplier<ReplicaHandle> replica, Semaphore slots) {
        this.socket = socket;
        this.client = new SpdyConnection(socket);
        this.replica = replica;
        this.slots = slots;
    }

    /// Returns when the client leaves, and then ends all connections.
    void run() throws IOException {
        try (client) {
            client.read(this);
            socket.close(WebSocketCodec.NORMAL_CLOSURE);
        } catch (ProtocolException e) {
            socket.close(WebSocketCodec.PROTOCOL_ERROR);
            throw e;
        } finally {
            connections.values().forEach(ForwardedConnection::cancel);
        }
    }

    @Override
    public void opened(int stream, Map<String, String> headers) throws IOException {
        String type = headers.getOrDefault("streamtype", "");
        String request = headers.getOrDefault("requestid", "");
        String port = headers.getOrDefault("port", "");
        boolean isValid = port.matches("[1-9]\\d{0,4}")
                && Integer.parseInt(port) <= 0xffff
                && request.length() <= MAX_REQUEST_ID
                && !connections.containsKey(stream);
        if (isValid && type.equals("error") && unpaired.size() < MAX_UNPAIRED) {
            unpaired.put(request, stream);
            client.accept(stream);
        } else if (isValid && type.equals("data") && unpaired.containsKey(request)) {
            client.accept(stream);
            start(stream, new ForwardedConnection(client, stream, unpaired.remove(request)), Integer.parseInt(port));
        } else {
            client.refuse(stream);
        }
    }

    private void start(int stream, ForwardedConnection connection, int port) throws IOException {
        if (!slots.tryAcquire()) {
            connection.end(ReplicaStreams.TOO_MANY);
            return;
        }
        connections.put(stream, connection);
        Thread.ofVirtual().name("kubernetes-port-forward").start(() -> {
            try {
                connection.run(replica, port);
            } finally {
                connections.remove(stream);
                slots.release();
            }
        });
    }

    @Override
    public void received(int stream, byte[] bytes, int length) throws IOException {
        ForwardedConnection connection = connections.get(stream);
        if (connection != null) {
            connection.input.feed(bytes, length, socket);
        }
    }

    @Override
    public void finished(int stream) {
        ForwardedConnection connection = connections.get(stream);
        if (connection != null) {
            connection.input.close();
        }
    }

    @Override
    public void reset(int stream) {
        unpaired.values().remove(stream);
        ForwardedConnection connection = connections.get(stream);
        if (connection != null) {
            connection.cancel();
        }
    }
}
