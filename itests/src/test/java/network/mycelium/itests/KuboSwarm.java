package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;
import org.json.JSONArray;
import org.json.JSONObject;

/// Kubo nodes and Mycelium nodes in network namespaces that have no route to anywhere else. Each host has a private
/// address, and a public one in an IP network of its own, since the DHT limits the peers of one network.
final class KuboSwarm implements AutoCloseable {
    static final String SETTINGS = "network.mycelium.ipfs.public";

    private final Path program;
    private final Path directory;
    private final Laboratory laboratory;

    /// A running Kubo.
    ///
    /// @param address its TCP address, with its peer ID
    record Kubo(Host host, List<String> command, String id, String address, Process daemon) {
        /// Runs its command line, which has to succeed.
        String run(String... arguments) throws IOException {
            List<String> all = new ArrayList<>(command);
            all.addAll(List.of(arguments));
            return host.run(all.toArray(String[]::new)).strip();
        }

        /// Calls its RPC API, without the cost of a process.
        String call(String request) throws IOException {
            return host.call(() -> {
                var connection =
                        (HttpURLConnection) URI.create("http://%s:5001/api/v0/%s".formatted(host.address(), request))
                                .toURL()
                                .openConnection(Proxy.NO_PROXY);
                connection.setRequestMethod("POST");
                try (InputStream in = connection.getResponseCode() == 200
                        ? connection.getInputStream()
                        : connection.getErrorStream()) {
                    return new String(in.readAllBytes(), UTF_8);
                }
            });
        }

        /// Waits until its routing table has so many servers.
        void awaitPeers(String dht, int count) {
            await().atMost(TestNetwork.SOON)
                    .until(() -> new JSONObject(call("stats/dht?arg=" + dht))
                                    .getJSONArray("Buckets").toList().stream()
                                            .map(bucket -> ((Map<?, ?>) bucket).get("Peers"))
                                            .mapToInt(peers -> peers instanceof List<?> list ? list.size() : 0)
                                            .sum()
                            >= count);
        }
    }

    KuboSwarm(Path program, Path directory) throws IOException {
        this.program = program;
        this.directory = directory;
        this.laboratory = new Laboratory(directory, 0);
    }

    synchronized Host host() throws IOException {
        Host host = laboratory.add();
        host.run("ip", "addr", "add", publicAddress(host) + "/8", "dev", "eth0");
        return host;
    }

    static String publicAddress(Host host) {
        return "11.%s.0.1".formatted(host.address().substring(host.address().lastIndexOf('.') + 1));
    }

    /// Starts a Kubo on a public address.
    ///
    /// @param routing `dhtserver` or `dhtclient`
    Kubo kubo(String routing, Kubo... bootstrap) throws IOException {
        Host host = host();
        return kubo(host, publicAddress(host), routing, bootstrap);
    }

    Kubo kubo(Host host, String ip, String routing, Kubo... bootstrap) throws IOException {
        Path repository = directory.resolve("kubo-" + ip);
        List<String> command = List.of("env", "IPFS_PATH=" + repository, "IPFS_TELEMETRY=off", program.toString());
        new Kubo(host, command, "", "", null).run("init", "--profile=test", "--empty-repo");
        Path file = repository.resolve("config");
        var config = new JSONObject(Files.readString(file));
        String listen = "/ip4/%s/tcp/4001".formatted(ip);
        set(config, "Addresses.Swarm", new JSONArray().put(listen));
        set(config, "Addresses.API", "/ip4/%s/tcp/5001".formatted(host.address()));
        set(config, "Addresses.Gateway", new JSONArray());
        set(
                config,
                "Bootstrap",
                new JSONArray(Arrays.stream(bootstrap).map(Kubo::address).toList()));
        set(config, "Routing.Type", routing);
        set(config, "AutoNAT.ServiceMode", "enabled");
        set(config, "DNS.Resolvers", new JSONObject());
        set(config, "Plugins.Plugins.telemetry.Config.Mode", "off");
        for (String list : List.of("Routing.DelegatedRouters", "Ipns.DelegatedPublishers")) {
            set(config, list, new JSONArray());
        }
        for (String off : List.of(
                "Discovery.MDNS.Enabled",
                "AutoConf.Enabled",
                "AutoTLS.Enabled",
                "Swarm.RelayClient.Enabled",
                "Provide.DHT.SweepEnabled")) {
            set(config, off, false);
        }
        Files.writeString(file, config.toString());

        List<String> start = new ArrayList<>(host.prefix());
        start.addAll(command);
        start.add("daemon");
        Path log = repository.resolve("daemon.log");
        Process daemon = new ProcessBuilder(start)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(TestNetwork.SOON)
                .until(() -> !daemon.isAlive() || Files.readString(log).contains("Daemon is ready"));
        assertThat(daemon.isAlive()).as(Files.readString(log)).isTrue();
        String id = config.getJSONObject("Identity").getString("PeerID");
        return new Kubo(host, command, id, listen + "/p2p/" + id, daemon);
    }

    private static void set(JSONObject config, String path, Object value) {
        String[] names = path.split("\\.", 2);
        if (names.length == 1) {
            config.put(path, value);
        } else {
            JSONObject below = config.optJSONObject(names[0], new JSONObject());
            set(below, names[1], value);
            config.put(names[0], below);
        }
    }

    /// What `ipfs public` shows.
    static JSONObject status(NodeProcess node) throws IOException {
        return new JSONObject(node.send("ipfs", "public", "--json").ok().out());
    }

    static void awaitStatus(NodeProcess node, String field, String value) {
        await().atMost(TestNetwork.SOON)
                .untilAsserted(() -> assertThat(status(node).opt(field))
                        .as("%s", status(node))
                        .isEqualTo(value));
    }

    /// Ends all processes on its hosts.
    @Override
    public void close() throws IOException {
        laboratory.close();
    }
}
