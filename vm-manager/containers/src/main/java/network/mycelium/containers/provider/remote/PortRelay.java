package network.mycelium.containers.provider.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.containers.provider.driver.ExternalContainer;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.session.LoopbackDialer;

/// Joins a caller's streams to a TCP port on the loopback interface of a container on this node.
final class PortRelay {
    private static final Logger LOG = System.getLogger(PortRelay.class.getName());
    private static final int BUFFER = 16 << 10;

    private PortRelay() {}

    /// Returns when the container closes the connection.
    static void run(Container container, int port, Streams caller) throws RuntimeFault, IOException {
        try (Socket socket = connect(container, port)) {
            Thread input = Thread.ofVirtual().name("forward-in").start(() -> send(caller.in(), socket));
            try {
                copy(socket.getInputStream(), caller.out());
            } finally {
                input.interrupt();
            }
        }
    }

    private static Socket connect(Container container, int port) throws RuntimeFault {
        Optional<Path> namespace = container instanceof ExternalContainer
                ? Optional.empty()
                : container.spec().networkNamespace();
        if (namespace.isEmpty()) {
            throw new RuntimeFault("%s has no container network to forward a port to".formatted(container.id()));
        }
        try {
            return LoopbackDialer.connect(namespace.get(), port).socket();
        } catch (IOException e) {
            throw new RuntimeFault(
                    "Cannot connect to localhost:%d in %s: %s".formatted(port, container.id(), e.getMessage()), e);
        }
    }

    private static void send(InputStream in, Socket socket) {
        try {
            copy(in, socket.getOutputStream());
            socket.shutdownOutput();
        } catch (IOException e) {
            // The other direction reports the outcome.
            LOG.log(Level.DEBUG, "the input of a forwarded port ended: {0}", e.getMessage());
        }
    }

    private static void copy(InputStream in, OutputStream out) throws IOException {
        byte[] buffer = new byte[BUFFER];
        for (int count; (count = in.read(buffer)) >= 0; ) {
            out.write(buffer, 0, count);
            out.flush();
        }
    }
}
