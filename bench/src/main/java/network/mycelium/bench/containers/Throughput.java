package network.mycelium.bench.containers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.bench.libp2p.Libp2pPeer;
import network.mycelium.bench.libp2p.PeerProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;

/// One connection that carries a large file out of a container: from its own address, from that of its service and a
/// published port on the same node, and on another one. The last is compared with a stream of libp2p between two
/// processes that do nothing
/// else.
public final class Throughput {
    private static final int RUNS = 5;
    private static final int MEGABYTES = 300;
    private static final String SAME = "throughput, same node";
    private static final String PUBLISHED = "throughput, published port";
    private static final String ACROSS = "throughput, to another node";

    private final Figures figures;
    private final ContainerNetwork network;

    Throughput(Figures figures, ContainerNetwork network) {
        this.figures = figures;
        this.network = network;
    }

    /// Measures this alone, on two nodes.
    ///
    /// @param args `--json` or nothing
    public static void main(String[] args) throws Exception {
        var figures = new Figures();
        try (var network = new ContainerNetwork(Files.createTempDirectory("bench"), 2)) {
            network.push("nginx");
            new Throughput(figures, network).measure();
        }
        figures.print(args.length > 0 && args[0].equals("--json"));
    }

    void measure() throws Exception {
        InetSocketAddress service = deploy();
        network.container(
                        "exec",
                        "big",
                        "--",
                        "dd",
                        "if=/dev/zero",
                        "of=/var/www/html/big",
                        "bs=1M",
                        "count=" + MEGABYTES)
                .ok();
        int holder = network.holders("big").getFirst();
        int other = (holder + 1) % network.nodes.size();
        // Where nothing of it runs the addresses of services are not known.
        network.nodes.get(other).send("component", "load", "containers").ok();
        var container = new InetSocketAddress(network.containers("big", holder).getFirst(), 80);
        var published = new InetSocketAddress(network.host(holder).address(), 8080);
        try (PeerProcess server = peer();
                PeerProcess client = peer()) {
            client.ask("connect", "address", server.address());
            for (int i = 0; i < RUNS; i++) {
                figures.value(SAME, "MB/s", download(holder, service));
                figures.peer(SAME, "direct", download(holder, container));
                figures.value(PUBLISHED, "MB/s", download(holder, published));
                figures.peer(PUBLISHED, "direct", download(holder, container));
                figures.value(ACROSS, "MB/s", download(other, service));
                double seconds = client.askObject("perf", "peer", server.id(), "up", 0, "down", MEGABYTES * 1_048_576L)
                        .getDouble("seconds");
                figures.peer(ACROSS, "libp2p", MEGABYTES * 1.048576 / seconds);
            }
        }
        network.undeploy("big");
    }

    private InetSocketAddress deploy() throws IOException {
        Path file = Files.createTempFile("big", ".json");
        try {
            Files.writeString(file, """
                    {"name": "big", "image": "nginx", "ports": [{"port": 80, "published": 8080}]}""");
            return network.deploy("--file", file.toString());
        } finally {
            Files.delete(file);
        }
    }

    private static PeerProcess peer() throws IOException {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Libp2pPeer.class.getName());
        return PeerProcess.start(command, Path.of("."), Files.createTempFile("peer", ".err"));
    }

    /// @return MB a second
    private double download(int host, InetSocketAddress server) throws IOException {
        return network.host(host).call(() -> {
            long begin = System.nanoTime();
            long came = 0;
            byte[] buffer = new byte[1 << 16];
            try (var socket = new Socket(server.getAddress(), server.getPort())) {
                socket.getOutputStream().write("GET /big HTTP/1.0\r\n\r\n".getBytes(ISO_8859_1));
                InputStream in = socket.getInputStream();
                for (int n; (n = in.read(buffer)) >= 0; ) {
                    came += n;
                }
            }
            if (came < MEGABYTES * 1_048_576L) {
                throw new IOException("only %d bytes came from %s".formatted(came, server));
            }
            return came / 1e6 / ((System.nanoTime() - begin) / 1e9);
        });
    }
}
