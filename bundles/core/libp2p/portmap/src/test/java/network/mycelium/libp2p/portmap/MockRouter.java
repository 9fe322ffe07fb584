package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// A router on loopback whose responses a test scripts: one UDP port for PCP, NAT-PMP and SSDP, and one HTTP port.
final class MockRouter implements AutoCloseable {
    static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    static final Route ROUTE = new Route(LOOPBACK, LOOPBACK);

    final List<String> httpRequests = new CopyOnWriteArrayList<>();
    volatile Function<byte[], List<byte[]>> udp = request -> List.of();
    /// The connection stays open after the response.
    volatile UnaryOperator<String> http = request -> "";

    private final DatagramSocket datagrams = new DatagramSocket(0, LOOPBACK);
    private final ServerSocket server = new ServerSocket(0, 8, LOOPBACK);

    MockRouter() throws IOException {
        Thread.startVirtualThread(this::serveUdp);
        Thread.startVirtualThread(this::serveHttp);
    }

    InetSocketAddress udpAddress() {
        return (InetSocketAddress) datagrams.getLocalSocketAddress();
    }

    String url() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    private void serveUdp() {
        try {
            while (true) {
                var packet = new DatagramPacket(new byte[2048], 2048);
                datagrams.receive(packet);
                for (byte[] reply : udp.apply(Arrays.copyOf(packet.getData(), packet.getLength()))) {
                    datagrams.send(new DatagramPacket(reply, reply.length, packet.getSocketAddress()));
                }
            }
        } catch (IOException e) {
            System.getLogger("router").log(Level.DEBUG, "closed", e);
        }
    }

    private void serveHttp() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                byte[] buffer = new byte[4096];
                int length = Math.max(0, socket.getInputStream().read(buffer));
                String request = new String(buffer, 0, length, StandardCharsets.UTF_8);
                httpRequests.add(request);
                socket.getOutputStream().write(http.apply(request).getBytes(StandardCharsets.UTF_8));
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                System.getLogger("router").log(Level.DEBUG, "closed", e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        datagrams.close();
        server.close();
    }
}
