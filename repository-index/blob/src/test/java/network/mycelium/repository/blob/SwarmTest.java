package network.mycelium.repository.blob;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.files.Sha256;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.repository.BundleRef.Chunk;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A hundred nodes fetch the same file at once, of which one has it. The network is slower than a real one by
/// [#SLOWNESS], in bandwidth and delay alike, so that what this machine can compute at once does not count.
/// `mycelium bench network` times it with a larger file.
@Timeout(300)
@Tag("slow")
class SwarmTest {
    private static final int NODES = 100;
    private static final int SLOWNESS = 120;
    private static final int SIZE = Integer.getInteger("blob.bytes", 1_000_000);
    private static final int CHUNK = 64 * 1024;
    private static final int NEIGHBOURS = 8;
    private static final long GIGABIT = 125_000_000;

    @TempDir
    Path temp;

    private final byte[] file = new byte[SIZE];
    private final List<Chunk> chunks = new ArrayList<>();
    private final List<Presence.Present> present = new ArrayList<>();
    private final AtomicInteger fromSource = new AtomicInteger();
    private Path served;
    private String sha256;

    private record Node(MemoryHost host, BlobFetcher fetcher) {}

    private Node node(MemoryNetwork network, int number, boolean has) {
        MemoryHost host = network.host(new NodeKey(
                        ByteBuffer.allocate(NodeKey.SEED_SIZE).putInt(number).array())
                .peerId());
        Presence presence = new Presence() {
            @Override
            public Duration ahead() {
                return Duration.ZERO;
            }

            @Override
            public State state(PeerId peer) {
                return State.ALIVE;
            }

            @Override
            public List<Present> present() {
                return present;
            }

            @Override
            public void report(byte[] report) {}

            @Override
            public AutoCloseable listen(Runnable listener) {
                return () -> {};
            }
        };
        var fetcher = new BlobFetcher(
                BlobProtocol.BUNDLES,
                host,
                presence,
                temp.resolve("partial" + number),
                BlobProtocol.PATIENCE.multipliedBy(SLOWNESS),
                Duration.ofMillis(500L * SLOWNESS));
        BlobServer.Shelf shelf = asked -> has ? Optional.of(counted(Files.newByteChannel(served))) : Optional.empty();
        host.handle(BlobProtocol.BUNDLES.id(), new BlobServer(BlobProtocol.BUNDLES, shelf, fetcher::underWay));
        return new Node(host, fetcher);
    }

    /// Counts the bytes that are read from the source's file.
    private SeekableByteChannel counted(SeekableByteChannel file) {
        return (SeekableByteChannel) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {SeekableByteChannel.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(file, arguments);
                    if (method.getName().equals("read")) {
                        fromSource.addAndGet(Math.max(0, (int) result));
                    }
                    return result == file ? proxy : result;
                });
    }

    /// All at once, since each connection takes its round trips on the slow network.
    private static void connect(List<Node> all, Random random) throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> connections = new ArrayList<>();
            Set<Set<Node>> pairs = new HashSet<>();
            for (Node node : all) {
                for (int k = 0; k < Math.min(NEIGHBOURS, all.size() - 1); k++) {
                    Node other = all.get(random.nextInt(all.size()));
                    if (other != node && pairs.add(Set.of(node, other))) {
                        connections.add(threads.submit(
                                () -> node.host().connect(other.host().id(), List.<Multiaddr>of())));
                    }
                }
            }
            for (Future<?> connection : connections) {
                connection.get();
            }
        }
    }

    /// @return how long until the last node has it, in seconds of a network that is not slowed down
    private double seconds(int nodes, long seed) throws Exception {
        present.clear();
        fromSource.set(0);
        var conditions = new Conditions(
                Duration.ofNanos(50_000L * SLOWNESS),
                Duration.ofNanos(500_000L * SLOWNESS),
                0,
                GIGABIT / SLOWNESS,
                Duration.ofSeconds(SLOWNESS));
        try (var network = new MemoryNetwork(seed, conditions)) {
            List<Node> all = new ArrayList<>();
            for (int i = 0; i <= nodes; i++) {
                all.add(node(network, i, i == 0));
                MemoryHost host = all.getLast().host();
                present.add(new Presence.Present(host.id(), host.addresses(), Duration.ZERO, new byte[0]));
            }
            connect(all, new Random(seed));
            long begin = System.nanoTime();
            List<CompletableFuture<InputStream>> fetches = new ArrayList<>();
            for (Node node : all.subList(1, all.size())) {
                var fetched = new CompletableFuture<InputStream>();
                fetches.add(fetched);
                Thread.ofVirtual().start(() -> {
                    try {
                        InputStream in = node.fetcher().fetch(sha256, SIZE, chunks, Transfer.Nearby.NONE);
                        fetched.complete(in);
                    } catch (IOException | RuntimeException e) {
                        fetched.completeExceptionally(e);
                    }
                });
            }
            for (CompletableFuture<InputStream> fetched : fetches) {
                fetched.join();
            }
            double seconds = (System.nanoTime() - begin) / 1e9 / SLOWNESS;
            for (CompletableFuture<InputStream> fetched : fetches) {
                try (InputStream in = fetched.join()) {
                    assertThat(in.readAllBytes()).isEqualTo(file);
                }
            }
            return seconds;
        }
    }

    @Test
    void a_hundred_nodes_get_most_of_a_file_from_each_other() throws Exception {
        long seed = Seeds.first();
        new Random(7).nextBytes(file);
        served = temp.resolve("served");
        Files.write(served, file);
        sha256 = Sha256.of(file);
        for (int at = 0; at < SIZE; at += CHUNK) {
            byte[] chunk = Arrays.copyOfRange(file, at, Math.min(SIZE, at + CHUNK));
            chunks.add(new Chunk(Sha256.of(chunk), chunk.length));
        }

        double one = seconds(1, seed);
        double hundred = seconds(NODES, seed);

        double copies = (double) fromSource.get() / SIZE;
        System.out.printf(
                "%d MB over 1 Gbit/s to one node %.3f s, to %d nodes %.3f s: %.2f times as long (%.1f copies from the source)%n",
                SIZE / 1_000_000, one, NODES, hundred, hundred / one, copies);
        assertThat(copies).as("copies sent by the source").isBetween(1.0, NODES / 4.0);
    }
}
