package network.mycelium.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/// Reserves loopback ports for processes that a test starts. Each has a bound socket that does not listen, so the
/// system does not assign it until this is closed. A process that names the port can still listen on it.
public final class FreePorts implements AutoCloseable {
    private final List<Socket> sockets = new ArrayList<>();

    public FreePorts(int count) throws IOException {
        try {
            for (int i = 0; i < count; i++) {
                var socket = new Socket();
                sockets.add(socket);
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    public List<Integer> numbers() {
        return sockets.stream().map(Socket::getLocalPort).toList();
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
