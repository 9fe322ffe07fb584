package network.mycelium.containers.network.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.containers.network.ByteStream;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.pump.Buffers;
import network.mycelium.containers.network.wire.Opened;
import network.mycelium.wire.Delimited;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/// Connections that say one word and then nothing. The clients are in a process of their own, for no process may have
/// as many files open as both ends of 10,000 connections take. Longer: `-Dconnections=10000`.
class IdleConnectionsTest {
    private static final int COUNT = Integer.getInteger("connections", 1_000);
    private static final int FIRST = 50;
    private static final InetAddress SERVICE = Lab.address("127.96.0.5");

    @Test
    void connections_to_another_node_take_little_memory() throws Exception {
        int port = Lab.port(SERVICE);
        List<Process> clients = new ArrayList<>();
        try (var endpoints = new Endpoints(EndpointSettings.of("a"), (node, limit) -> new Silent())) {
            endpoints.serve(
                    Lab.service(SERVICE, port, port, EndpointPolicy.DEFAULT, Replica.elsewhere("web-1", "b", 1)));
            clients.add(clients(port, FIRST));
            await(endpoints, FIRST);
            long heap = heap();
            long direct = direct();
            clients.add(clients(port, COUNT));
            await(endpoints, FIRST + COUNT);
            long each = (heap() - heap) / COUNT;
            long buffers = direct() - direct;
            System.out.printf(
                    "%d idle connections to another node take %d bytes of the heap each, and %d KiB beside it%n",
                    COUNT, each, buffers >> 10);
            assertThat(each).isBetween(1_000L, Buffers.SIZE / 4L);
            assertThat(buffers).isLessThan(EndpointSettings.of("a").buffers());
        } finally {
            clients.forEach(Process::destroy);
        }
    }

    private static void await(Endpoints endpoints, int count) {
        Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> endpoints.bytes() == count);
        assertThat(endpoints.usage().get("web.default").connections()).isEqualTo(count);
    }

    private static Process clients(int port, int count) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Clients.class.getName(),
                        Integer.toString(port),
                        Integer.toString(count))
                .redirectOutput(Redirect.INHERIT)
                .redirectError(Redirect.INHERIT)
                .start();
    }

    /// Opens connections, and keeps them until it is ended.
    static final class Clients {
        private Clients() {}

        public static void main(String[] args) throws IOException {
            List<SocketChannel> open = new ArrayList<>();
            for (int i = 0; i < Integer.parseInt(args[1]); i++) {
                SocketChannel client = SocketChannel.open(new InetSocketAddress(SERVICE, Integer.parseInt(args[0])));
                client.write(ByteBuffer.wrap(new byte[] {1}));
                open.add(client);
            }
            System.in.read();
            for (SocketChannel client : open) {
                client.close();
            }
        }
    }

    private static long heap() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            System.gc();
            least = Math.min(
                    least,
                    Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        }
        return least;
    }

    private static long direct() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    /// A replica on another node that takes a connection, and never answers.
    private static final class Silent implements ByteStream {
        private static final byte[] READY = Delimited.frame(Opened.READY.toBytes());
        private int said;
        private boolean closed;

        @Override
        public synchronized int read(byte[] buffer, int offset, int length) throws IOException {
            if (said < READY.length) {
                buffer[offset] = READY[said++];
                return 1;
            }
            try {
                while (!closed) {
                    wait();
                }
            } catch (InterruptedException e) {
                throw new IOException("interrupted", e);
            }
            return -1;
        }

        @Override
        public void write(byte[] buffer, int offset, int length) {}

        @Override
        public void closeWrite() {
            close();
        }

        @Override
        public synchronized void close() {
            closed = true;
            notifyAll();
        }

        @Override
        public void reset() {
            close();
        }

        @Override
        public void timeout(Duration limit) {}
    }
}
