package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The component `market` on real nodes.
@Tag("market")
class MarketIT {
    @TempDir
    Path temp;

    private static String market(NodeProcess node, String line) throws IOException {
        return node.send(("market " + line).split(" ", -1)).ok().out();
    }

    private static JSONObject json(NodeProcess node, String line) throws IOException {
        return new JSONObject(market(node, line + " --json"));
    }

    private static void load(List<NodeProcess> all) throws IOException {
        for (NodeProcess node : all) {
            node.send("component", "load", "market").ok();
        }
        for (NodeProcess node : all) {
            await().until(() -> json(node, "status").getInt("members") == all.size());
        }
    }

    private static void awaitProvider(NodeProcess node, String request, String provider) {
        await().untilAsserted(
                        () -> assertThat(market(node, "why " + request)).contains("is granted", "on " + provider));
    }

    private static String reservations(NodeProcess node) throws IOException {
        return node.send("node", "resources").ok().out();
    }

    @Test
    @Tag("smoke")
    void a_member_gets_shared_capacity_and_the_owner_takes_it_back() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess owner = all.getFirst();
            NodeProcess user = all.getLast();
            load(all);
            assertThat(market(owner, "share --cpus 1 --memory 64")).startsWith("Shared: 1 CPU, 64 MiB.");
            String id =
                    json(user, "request --cpus 1 --memory 32 --for 2h --wait").getString("id");
            assertThat(reservations(owner)).contains("market grant");
            assertThat(market(user, "check-round")).contains("gives the same result");

            market(owner, "pause");
            assertThat(reservations(owner)).doesNotContain("market grant");
            await().untilAsserted(() -> assertThat(market(user, "why " + id)).contains("1 is paused"));
            market(owner, "resume");
            awaitProvider(user, id, "founder");
        }
    }

    @Test
    void requests_outlast_the_broker_a_provider_and_a_restart() throws Exception {
        try (var network = new TestNetwork(temp).withShortTimeouts()) {
            List<NodeProcess> all = network.network(4);
            NodeProcess user = all.getFirst();
            NodeProcess broker = all.get(1);
            broker.send("node", "config", "network.mycelium.market", "broker=true")
                    .ok();
            load(all);
            await().until(() -> json(user, "status").getString("broker").equals("node1"));
            market(all.get(2), "share --cpus 1 --price 1");
            market(all.get(3), "share --cpus 1 --price 5");
            market(all.get(3), "pause");
            String first = json(user, "request --cpus 1 --wait").getString("id");
            String second = json(user, "request --cpus 1").getString("id");

            broker.kill();
            market(all.get(3), "resume");
            awaitProvider(user, second, "node3");
            awaitProvider(user, first, "node2");

            market(user, "cancel " + second);
            all.get(2).kill();
            awaitProvider(user, first, "node3");

            user.kill();
            all.get(3).kill();
            NodeProcess provider = network.node("node3");
            NodeProcess restarted = network.node("founder");
            TestNetwork.awaitActive(provider, "market");
            TestNetwork.awaitActive(restarted, "market");
            await().until(() -> restarted.send("market", "status").exit() == 0);
            awaitProvider(restarted, first, "node3");
            assertThat(rows(restarted, "market", "grants", "--all"))
                    .extracting(row -> row.getString("state"))
                    .contains("active", "broken");
        }
    }

    @Test
    void a_directive_shares_a_bundle_runs_jobs_and_unloading_leaves_nothing() throws Exception {
        try (var network = new TestNetwork(temp).set("network.mycelium.component", "linger.millis = 0")) {
            List<NodeProcess> all = network.network(2);
            NodeProcess user = all.getFirst();
            NodeProcess owner = all.getLast();
            TestNetwork.direct(user, "market", "--set", "share.slots=2", "--set", "share.cpus=1");
            for (NodeProcess node : all) {
                TestNetwork.awaitActive(node, "market");
            }
            owner.use(shouter().write(temp), temp.resolve("executors"));
            owner.send("component", "load", "shouter").ok();
            await().untilAsserted(() -> assertThat(market(user, "offers")).contains("shout"));
            assertThat(json(user, "request --slots 1 --job shout --input hello --wait")
                            .getString("result"))
                    .isEqualTo("HELLO");
            assertThat(market(user, "request --slots 1 --job shout --count 40 --wait"))
                    .contains("40 completed");
            assertThat(json(owner, "flows").getInt("total_transfers")).isEqualTo(41);
            assertThat(owner.metric("mycelium_market_grants_total")).isEqualTo(82);
            assertThat(owner.send("node", "health").out()).contains("offers: 1");

            market(user, "request --cpus 1 --accept node1 --wait");
            pausesOverHttp(user);
            owner.send("component", "unload", "shouter").ok();
            user.send("network", "undirect", "market").ok();
            JvmContent.awaitGone(owner, "mycorrhiza");
            assertThat(JvmContent.traces(owner, "\"market-")).isEmpty();
            assertThat(reservations(owner)).doesNotContain("market grant");
        }
    }

    private static void pausesOverHttp(NodeProcess node) throws Exception {
        node.send("node", "config", "network.mycelium.http", "port=0").ok();
        node.send("component", "load", "http").ok();
        String token = new JSONObject(node.send("http", "token", "new", "desk", "--access", "full", "--json")
                        .ok()
                        .out())
                .getString("token");
        String port = await().until(
                        () -> Files.readString(node.home.resolve("run/http-port"))
                                .strip(),
                        text -> !text.isEmpty());
        URI routes = URI.create("http://127.0.0.1:" + port + "/api/v1/market/");
        var request = HttpRequest.newBuilder().header("Authorization", "Bearer " + token);
        try (var client = HttpClient.newHttpClient()) {
            var pause = request.copy()
                    .uri(routes.resolve("pause"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{}"));
            assertThat(client.send(pause.build(), BodyHandlers.ofString()).body())
                    .contains("Paused");
            var status = new JSONObject(
                    client.send(request.uri(routes.resolve("status")).build(), BodyHandlers.ofString())
                            .body());
            assertThat(status.getInt("active_requests")).isOne();
            assertThat(status.getString("offer")).endsWith("paused");
        }
    }

    private static TestBundle shouter() {
        return TestBundle.named("test.shouter", "1.0.0")
                .component("shouter")
                .compiledWith(ForeignPeers.checkout().resolve("bundles/mycorrhiza/api/target/mycorrhiza.api-0.1.0.jar"))
                .add("Import-Package", "network.mycelium.mycorrhiza.market;version=\"[1,2)\"")
                .source("test.shouter.Shouter", """
                        package test.shouter;
                        import network.mycelium.mycorrhiza.market.*;
                        public class Shouter implements GrantExecutor {
                            public String kind() { return "shout"; }
                            public String run(Grant grant, Job job, java.util.List<String> gpus) {
                                return job.input().toUpperCase(java.util.Locale.ROOT);
                            }
                        }""")
                .activator("""
                        context.registerService(network.mycelium.mycorrhiza.market.GrantExecutor.class,
                                new test.shouter.Shouter(), null);""", "");
    }
}
