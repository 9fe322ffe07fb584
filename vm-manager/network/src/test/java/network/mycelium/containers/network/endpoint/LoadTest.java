package network.mycelium.containers.network.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.pump.Buffers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Many connections, and replicas that move meanwhile. Longer: `-Dmoves=20 -Drate=1000 -Dconnections=10000`.
class LoadTest {
    private static final InetAddress SERVICE = Lab.address("127.96.0.2");
    /// New connections a second, while replicas move.
    private static final int RATE = Integer.getInteger("rate", 200);

    /// A busy machine may take longer for a move than connections usually wait.
    private static final EndpointPolicy PATIENT = EndpointPolicy.DEFAULT.retrying(60, Duration.ofSeconds(1));

    private static final InetAddress REPLICA = Lab.address("127.97.0.3");

    private final Lab lab = new Lab();
    private final int port = Lab.port(SERVICE);

    @AfterEach
    void end() throws IOException {
        lab.close();
    }

    /// The only replica is killed and comes back on another node 200 ms later: who connects meanwhile waits.
    @Test
    void no_connection_fails_while_the_replica_moves() throws Exception {
        int moves = Integer.getInteger("moves", 4);
        Endpoints endpoints = lab.node("a");
        var clients = new Clients();
        Lab.Server server = null;
        for (int move = 0; move <= moves; move++) {
            String node = move % 2 == 0 ? "a" : "b";
            InetAddress address = InetAddress.getByAddress(new byte[] {127, 97, 1, (byte) (move + 1)});
            int target = Lab.port(address);
            server = lab.echo("x", address, target);
            if (node.equals("b")) {
                lab.node("b")
                        .serve(Lab.service(address, port, target, PATIENT, Replica.here("web-1", "b", address, 1)));
            }
            Replica replica =
                    node.equals("a") ? Replica.here("web-1", "a", address, 1) : Replica.elsewhere("web-1", "b", 1);
            endpoints.serve(Lab.service(SERVICE, port, target, PATIENT, replica));
            clients.connect(500);
            clients.kill(server);
            clients.connect(200);
        }
        lab.echo("x", REPLICA, port);
        endpoints.serve(Lab.service(SERVICE, port, port, PATIENT, Replica.here("web-1", "a", REPLICA, 1)));
        clients.await();
        assertThat(clients.failures).noneMatch(clients::isAfterKill);
    }

    /// A connection without an answer.
    private record Failure(long begin, long end, String why) {}

    /// While it lasts the replica dies.
    private record Kill(long begin, long end) {}

    /// New connections, each with one answer.
    private final class Clients {
        private final Queue<Failure> failures = new ConcurrentLinkedQueue<>();
        private final Queue<Kill> kills = new ConcurrentLinkedQueue<>();
        private final AtomicInteger open = new AtomicInteger();

        private void connect(int millis) {
            long begin = System.nanoTime();
            for (int i = 0; i < millis * RATE / 1_000; i++) {
                open.incrementAndGet();
                Thread.ofVirtual().start(this::ask);
                long due = begin + TimeUnit.SECONDS.toNanos(i + 1) / RATE;
                while (System.nanoTime() < due) {
                    LockSupport.parkNanos(due - System.nanoTime());
                }
            }
        }

        private void kill(Lab.Server server) throws IOException {
            long begin = System.nanoTime();
            server.close();
            kills.add(new Kill(begin, System.nanoTime()));
        }

        /// Whether it was not even open when its replica died.
        private boolean isAfterKill(Failure failure) {
            return kills.stream().noneMatch(kill -> failure.begin <= kill.end && kill.begin <= failure.end);
        }

        private void ask() {
            long begin = System.nanoTime();
            try (var socket = new Socket(SERVICE, port)) {
                if (socket.getInputStream().read() != 'x') {
                    failures.add(new Failure(begin, System.nanoTime(), "no answer"));
                }
            } catch (IOException e) {
                failures.add(new Failure(begin, System.nanoTime(), e.toString()));
            } finally {
                open.decrementAndGet();
            }
        }

        private void await() {
            org.awaitility.Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> open.get() == 0);
        }
    }

    @Test
    void idle_connections_take_little_memory() throws Exception {
        int count = Integer.getInteger("connections", 1_000);
        Endpoints endpoints = lab.node("a");
        List<SocketChannel> ends = new ArrayList<>();
        try (var replica = ServerSocketChannel.open()) {
            replica.bind(new InetSocketAddress(REPLICA, 0), 1_000);
            int target = ((InetSocketAddress) replica.getLocalAddress()).getPort();
            endpoints.serve(
                    Lab.service(SERVICE, port, target, EndpointPolicy.DEFAULT, Replica.here("web-1", "a", REPLICA, 1)));
            connect(ends, replica, 50);
            long before = used();
            connect(ends, replica, count);
            await().until(() -> endpoints.usage().get("web.default").connections() == count + 50);
            long each = (used() - before) / count;
            System.out.printf("%d idle connections take %d bytes each%n", count, each);
            // An idle connection holds no large buffer. The size of its two parked stacks depends on the JIT compiler.
            assertThat(each).isBetween(1_000L, Buffers.SIZE / 4L);
        } finally {
            for (SocketChannel end : ends) {
                end.close();
            }
        }
    }

    /// Enough for the kernel to move most of it.
    @Test
    void much_arrives_as_it_was() throws Exception {
        byte[] part = new byte[1 << 20];
        new Random(7).nextBytes(part);
        var sent = new CRC32C();
        var received = new CRC32C();
        lab.server(REPLICA, port, socket -> {
            for (int i = 0; i < 100; i++) {
                part[i]++;
                sent.update(part);
                socket.getOutputStream().write(part);
            }
        });
        Endpoints endpoints = lab.node("a");
        endpoints.serve(
                Lab.service(SERVICE, port, port, EndpointPolicy.DEFAULT, Replica.here("web-1", "a", REPLICA, 1)));
        long all = 0;
        try (var socket = new Socket(SERVICE, port)) {
            byte[] buffer = new byte[64 << 10];
            for (int n; (n = socket.getInputStream().read(buffer)) >= 0; all += n) {
                received.update(buffer, 0, n);
            }
        }
        assertThat(all).isEqualTo(100L << 20);
        assertThat(received.getValue()).isEqualTo(sent.getValue());
        await().untilAsserted(() -> assertThat(endpoints.bytes()).isEqualTo(100L << 20));
    }

    /// Each says one word, so that both directions have begun.
    private void connect(List<SocketChannel> ends, ServerSocketChannel replica, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            SocketChannel client = SocketChannel.open(new InetSocketAddress(SERVICE, port));
            SocketChannel server = replica.accept();
            ends.add(client);
            ends.add(server);
            client.write(ByteBuffer.wrap(new byte[] {1}));
            server.read(ByteBuffer.allocate(1));
        }
    }

    private static long used() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            System.gc();
            least = Math.min(
                    least,
                    Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        }
        return least;
    }

    @Test
    void more_connections_than_allowed_are_reset() throws Exception {
        lab.echo("x", REPLICA, port);
        Endpoints endpoints = lab.node(new EndpointSettings("a", 3, 0, Duration.ofSeconds(1), Duration.ofSeconds(1)));
        endpoints.serve(
                Lab.service(SERVICE, port, port, EndpointPolicy.DEFAULT, Replica.here("web-1", "a", REPLICA, 1)));
        List<Socket> open = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            var socket = new Socket(SERVICE, port);
            assertThat(socket.getInputStream().read()).isEqualTo('x');
            open.add(socket);
        }
        assertThat(answers()).isFalse();
        open.getFirst().close();
        await().until(this::answers);
        for (Socket socket : open) {
            socket.close();
        }
    }

    private boolean answers() {
        try (var socket = new Socket(SERVICE, port)) {
            return socket.getInputStream().read() == 'x';
        } catch (IOException e) {
            return false;
        }
    }
}
