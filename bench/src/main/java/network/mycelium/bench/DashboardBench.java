package network.mycelium.bench;

import static network.mycelium.testkit.load.ComponentCost.SETTLED;
import static network.mycelium.testkit.load.ComponentCost.pass;
import static network.mycelium.testkit.load.ComponentCost.residentMegabytes;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;

/// The resident memory that the dashboard adds to the nodes of a network, with `http`, which it brings along. They are
/// nodes of the distribution that `mycelium.dist` names, and have loaded nothing before.
public final class DashboardBench {
    private static final int NODES = 3;
    private static final int ROUNDS = 12;
    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(5);
    private static final Pattern PART = Pattern.compile("\"\\./(assets/[^\"]+)\"");

    /// What the page asks a node that has no other component. It asks for most of them less often than this.
    private static final List<String> ASKED = List.of(
            "network/nodes",
            "network/members",
            "network/status",
            "network/directives",
            "network/waves",
            "network/roles",
            "network/proposals",
            "network/audit",
            "dashboard/views",
            "p2p/peers",
            "node/status",
            "node/health");

    /// Asks a node what a browser does that shows its page.
    private record Page(HttpClient client, String root, String token) {
        static Page of(HttpClient client, NodeProcess node) throws IOException {
            String made =
                    node.send("http", "token", "new", "bench", "--json").ok().out();
            String port = Files.readString(node.home.resolve("run/http-port"));
            return new Page(client, "http://127.0.0.1:" + port, new JSONObject(made).getString("token"));
        }

        void open() throws Exception {
            for (Matcher part = PART.matcher(get("/dashboard/")); part.find(); ) {
                get("/dashboard/" + part.group(1));
            }
            var _ = client.sendAsync(request("/api/v1/events"), BodyHandlers.discarding());
        }

        void renew() throws Exception {
            for (String command : ASKED) {
                get("/api/v1/" + command);
            }
        }

        private String get(String path) throws Exception {
            HttpResponse<String> answer = client.send(request(path), BodyHandlers.ofString());
            if (answer.statusCode() != 200) {
                throw new IOException("%s: %d %s".formatted(path, answer.statusCode(), answer.body()));
            }
            return answer.body();
        }

        private HttpRequest request(String path) {
            return HttpRequest.newBuilder(URI.create(root + path))
                    .header("Authorization", "Bearer " + token)
                    .build();
        }
    }

    private DashboardBench() {}

    /// @param args a directory on the disk for the nodes' homes, `--json` or nothing
    public static void main(String[] args) throws Exception {
        var without = new Metric("memory of a node without them", "MB");
        var idle = new Metric("memory that they add, idle", "MB");
        var open = new Metric("the same, the page open for a minute", "MB");
        try (var network = new TestNetwork(Files.createTempDirectory(Path.of(args[0]), "bench-dashboard"))) {
            List<NodeProcess> all = network.network(NODES);
            pass(SETTLED);
            List<Double> before = new ArrayList<>();
            for (NodeProcess node : all) {
                before.add(residentMegabytes(node.pid()));
                node.send("node", "config", "network.mycelium.http", "port=0").ok();
                node.send("component", "load", "dashboard").ok();
            }
            before.forEach(without::ours);
            pass(SETTLED);
            added(all, before, idle);
            watch(all);
            added(all, before, open);
        }
        Metric.print(List.of(without, idle, open), args.length > 1 && args[1].equals("--json"));
    }

    private static void added(List<NodeProcess> all, List<Double> before, Metric metric) throws IOException {
        for (int i = 0; i < all.size(); i++) {
            metric.ours(residentMegabytes(all.get(i).pid()) - before.get(i));
        }
    }

    private static void watch(List<NodeProcess> all) throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        try {
            List<Page> pages = new ArrayList<>();
            for (NodeProcess node : all) {
                pages.add(Page.of(client, node));
                pages.getLast().open();
            }
            for (int i = 0; i < ROUNDS; i++) {
                for (Page page : pages) {
                    page.renew();
                }
                pass(BETWEEN_ROUNDS);
            }
        } finally {
            // Closing would wait for the events, which have no end.
            client.shutdownNow();
        }
    }
}
