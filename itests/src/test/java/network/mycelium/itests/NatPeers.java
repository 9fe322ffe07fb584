package network.mycelium.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Host;
import org.json.JSONObject;

/// Starts [NatPeer]s on the hosts of a router lab, each on port 4001, and stops them.
final class NatPeers implements AutoCloseable {
    static final int PORT = 4001;
    private static final String LISTEN = "/ip4/0.0.0.0/tcp/" + PORT;

    /// The other implementations.
    enum Kind {
        GO,
        JS
    }

    private final Path directory;
    private final TestNetwork nodes;
    private final List<NatPeer.Foreign> foreign = new ArrayList<>();
    private int homes;

    NatPeers(Path directory) {
        this.directory = directory;
        this.nodes = new TestNetwork(directory).set("network.mycelium.libp2p", "listen = " + LISTEN);
    }

    static String address(String ip) {
        return "/ip4/%s/tcp/%d".formatted(ip, PORT);
    }

    static String address(Host host, NatPeer peer) {
        return address(host.address()) + "/p2p/" + peer.id();
    }

    /// @param settings lines for the component `nat`
    NatPeer.Node node(Host host, String... settings) throws Exception {
        String name = "node" + homes++;
        Path config = Files.createDirectories(directory.resolve(name).resolve("config"));
        Files.write(config.resolve(NatPeer.Node.PID + ".conf"), List.of(settings));
        NodeProcess process = nodes.node(name, host.prefix());
        process.send("component", "load", "nat").ok();
        return new NatPeer.Node(process, TestNetwork.peer(process));
    }

    /// @param options keys and values in turn; see `itests/peers/README.md`
    NatPeer.Foreign foreign(Kind kind, Host host, Object... options) throws IOException, InterruptedException {
        var all = new JSONObject().put("listen", List.of(LISTEN));
        for (int i = 0; i < options.length; i += 2) {
            all.put((String) options[i], JSONObject.wrap(options[i + 1]));
        }
        var peer = new NatPeer.Foreign(
                kind == Kind.GO ? ForeignPeers.go(host.prefix(), all) : ForeignPeers.js(host.prefix(), all));
        foreign.add(peer);
        return peer;
    }

    @Override
    public void close() throws Exception {
        try (nodes) {
            for (NatPeer.Foreign peer : foreign) {
                peer.close();
            }
        }
    }
}
