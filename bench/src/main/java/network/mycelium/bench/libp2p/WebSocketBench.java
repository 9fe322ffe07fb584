package network.mycelium.bench.libp2p;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;

/// Throughput over WebSocket and over TCP, of a real node beside go-libp2p. The other end is go-libp2p in each case.
public final class WebSocketBench {
    private static final long BYTES = Long.getLong("megabytes", 300) * 1_000_000;
    private static final int RUNS = Integer.getInteger("runs", 5);
    private static final String TCP = "/ip4/127.0.0.1/tcp/0";
    private static final String WS = TCP + "/ws";

    private final Path checkout;
    private final Path work;
    private final Map<String, Metric> metrics = new LinkedHashMap<>();

    private WebSocketBench(Path checkout) throws IOException {
        this.checkout = checkout;
        this.work = Files.createTempDirectory("bench-websocket");
    }

    /// Arguments: the checkout, then `--json` for one JSON object instead of a table.
    public static void main(String[] args) throws Exception {
        var bench = new WebSocketBench(Path.of(args[0]));
        if (!PeerProcess.hasGo(bench.checkout)) {
            System.err.println("mycelium: go-libp2p is not built (go is missing?): WebSocket is not measured");
            return;
        }
        bench.run();
        Metric.print(bench.metrics.values(), List.of(args).contains("--json"));
    }

    private void run() throws Exception {
        try (var network = new TestNetwork(work)
                .set("network.mycelium.libp2p", "listen = " + TCP + "\nperf = true")
                .set("network.mycelium.libp2p.websocket", "listen = " + WS)) {
            NodeProcess node = network.node("node");
            String id = TestNetwork.peer(node);
            measure("TCP", TestNetwork.address(node), id, Metric::ours);
            node.send("component", "load", "websocket").ok();
            String address = new JSONObject(
                            node.send("websocket", "status", "--json").ok().out())
                    .getJSONArray("listening")
                    .getString(0);
            measure("WebSocket", address + "/p2p/" + id, id, Metric::ours);
        }
        for (String listen : List.of(TCP, WS)) {
            try (PeerProcess server = go(List.of(listen))) {
                measure(
                        listen.equals(WS) ? "WebSocket" : "TCP",
                        server.address(),
                        server.id(),
                        (metric, value) -> metric.peer("GO", value));
            }
        }
    }

    private PeerProcess go(List<String> listen) throws IOException {
        return PeerProcess.start(
                List.of(
                        "./peer",
                        "noise",
                        "ed25519",
                        new JSONObject().put("listen", listen).toString()),
                checkout.resolve("itests/peers/go"),
                Files.createTempFile(work, "go", ".log"));
    }

    /// The first run warms up.
    private void measure(String transport, String address, String id, ObjDoubleConsumer<Metric> report)
            throws IOException {
        try (PeerProcess client = go(List.of(TCP))) {
            client.ask("connect", "address", address);
            for (int run = 0; run <= RUNS; run++) {
                for (boolean up : List.of(true, false)) {
                    double seconds = client.askObject("perf", "peer", id, "up", up ? BYTES : 0, "down", up ? 0 : BYTES)
                            .getDouble("seconds");
                    if (run > 0) {
                        String name = transport + ", one stream, " + (up ? "receiving" : "sending");
                        report.accept(
                                metrics.computeIfAbsent(name, key -> new Metric(key, "MB/s")), BYTES / 1e6 / seconds);
                    }
                }
            }
        }
    }
}
