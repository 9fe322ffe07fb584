package network.mycelium.kubernetes.provider.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Supplier;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.stream.SpdyConnection;

/// One TCP connection of a port forward. It has a SPDY stream for its data, and one for an error message.
final class ForwardedConnection {
    private static final Logger LOG = System.getLogger(ForwardedConnection.class.getName());

    final InputPipe input = new InputPipe();

    private final SpdyConnection client;
    private final int dataStream;
    private final int errorStream;
    /// The thread that an interrupt may hit. An interrupt during a write would close the client's whole connection.
    private Thread interruptible;

    private boolean cancelled;
    private boolean hasData;

    ForwardedConnection(SpdyConnection client, int dataStream, int errorStream) {
        this.client = client;
        this.dataStream = dataStream;
        this.errorStream = errorStream;
    }

    /// Carries the connection until either side ends it.
    void run(Supplier<ReplicaHandle> replica, int port) {
        String error = "";
        try {
            allowInterrupts();
            replica.get().forward(port, input, new SinkStream(this::send));
        } catch (IOException | StatusException | InterruptedException e) {
            // kubectl ends all forwarding after an error, which is too much for a connection that worked and was reset.
            error = isCancelled() || hasData ? "" : "error forwarding port %d: %s".formatted(port, e.getMessage());
        } finally {
            forbidInterrupts();
            input.close();
        }
        try {
            end(error);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the client of a port forward has disconnected: {0}", e.getMessage());
        }
    }

    /// @param error empty for none
    void end(String error) throws IOException {
        if (!error.isEmpty()) {
            byte[] message = error.getBytes(UTF_8);
            client.send(errorStream, message, 0, message.length);
        }
        client.finish(dataStream);
        client.finish(errorStream);
    }

    private void send(byte[] bytes, int offset, int length) throws IOException {
        hasData = true;
        forbidInterrupts();
        client.send(dataStream, bytes, offset, length);
        allowInterrupts();
    }

    private synchronized void allowInterrupts() throws IOException {
        if (cancelled) {
            throw new IOException("The client has closed the connection");
        }
        interruptible = Thread.currentThread();
    }

    private synchronized void forbidInterrupts() {
        interruptible = null;
        Thread.interrupted();
    }

    private synchronized boolean isCancelled() {
        return cancelled;
    }

    synchronized void cancel() {
        cancelled = true;
        if (interruptible != null) {
            interruptible.interrupt();
        }
    }
}
