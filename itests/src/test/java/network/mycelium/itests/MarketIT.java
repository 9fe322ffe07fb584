package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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

    private static void awaitReason(NodeProcess node, String request, String reason) {
        await().untilAsserted(() -> assertThat(market(node, "why " + request)).contains(reason));
    }

    private static void configure(NodeProcess node, String... settings) throws IOException {
        for (String setting : settings) {
            node.send("node", "config", "network.mycelium.market", setting).ok();
        }
    }

    private static String reservations(NodeProcess node) throws IOException {
        return node.send("node", "resources", "--reserved").ok().out();
    }

    /// A scenario of [SharedNodesIT].
    static void shareCapacityAndTakeItBack(List<NodeProcess> all) throws Exception {
        NodeProcess owner = all.getFirst();
        NodeProcess user = all.getLast();
        load(all);
        assertThat(market(owner, "share --cpus 1 --memory 64")).startsWith("Shared: 1 CPU, 64 MiB.");
        String id = json(user, "request --cpus 1 --memory 32 --for 2h --wait").getString("id");
        assertThat(reservations(owner)).contains("market grant");
        assertThat(market(user, "check-round")).contains("gives the same result");

        market(owner, "pause");
        assertThat(reservations(owner)).doesNotContain("market grant");
        await().untilAsserted(() -> assertThat(market(user, "why " + id)).contains("1 is paused"));
        market(owner, "resume");
        awaitProvider(user, id, "founder");
    }

    @Test
    void requests_outlast_the_broker_a_provider_and_a_restart() throws Exception {
        try (var network = new TestNetwork(temp).withShortTimeouts()) {
            List<NodeProcess> all = network.network(4);
            NodeProcess user = all.getFirst();
            NodeProcess broker = all.get(1);
            configure(broker, "broker=true");
            user.send("component", "load", "trust").ok();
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
            await().untilAsserted(() ->
                    assertThat(user.send("trust", "why", "node2").ok().out()).contains("lost the grant"));

            user.kill();
            all.get(3).kill();
            NodeProcess provider = network.node("node3");
            NodeProcess restarted = network.node("founder");
            TestNetwork.awaitActive(provider, "market");
            TestNetwork.awaitActive(restarted, "market");
            awaitProvider(restarted, first, "node3");
            assertThat(rows(restarted, "market", "grants", "--all"))
                    .extracting(row -> row.getString("state"))
                    .contains("active", "broken");
        }
    }

    @Test
    void it_is_directed_runs_jobs_is_updated_and_leaves_nothing() throws Exception {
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

            await().untilAsserted(() -> assertThat(rows(user, "market", "usage"))
                    .anyMatch(row -> row.getString("member").equals("node1") && row.has("gaveSeconds")));

            String held = json(user, "request --cpus 1 --accept node1 --wait").getString("id");
            network.publish(user, BuiltComponents.withVersion("market", "0.1.1", temp));
            TestNetwork.direct(user, "market@0.1.1", "--set", "share.slots=2", "--set", "share.cpus=1");
            for (NodeProcess node : all) {
                await().untilAsserted(() -> assertThat(rows(node, "component", "list"))
                        .filteredOn(row -> row.getString("name").equals("market"))
                        .extracting(row -> row.getString("version") + " " + row.getString("state"))
                        .containsExactly("0.1.1 ACTIVE"));
            }
            awaitProvider(user, held, "node1");
            assertThat(market(user, "request --slots 1 --job shout --input again --wait"))
                    .contains("AGAIN");

            pausesOverHttp(user);
            owner.send("component", "unload", "shouter").ok();
            user.send("network", "undirect", "market").ok();
            for (NodeProcess node : all) {
                JvmContent.awaitGone(node, "mycorrhiza");
                assertThat(JvmContent.traces(node, "\"market-")).isEmpty();
            }
            assertThat(reservations(owner)).doesNotContain("market grant");
        }
    }

    @Test
    void hours_other_programs_and_maintenance_limit_an_offer() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = network.founder();
            load(List.of(node));
            LocalTime opening = LocalTime.now(ZoneOffset.UTC).plusHours(3).truncatedTo(ChronoUnit.HOURS);
            assertThat(market(node, "share --cpus 1 --zone UTC --hours %s-%s".formatted(opening, opening.plusHours(2))))
                    .startsWith("Shared from " + opening);
            String id = json(node, "request --cpus 1 --for 30m").getString("id");
            awaitReason(node, id, "1 (founder) is free");
            assertThat(node.send("market", "request", "--cpus", "64", "--wait").err())
                    .contains("could ever serve it");

            configure(node, "idle.cpus=1000", "idle.seconds=0");
            market(node, "share --cpus 1 --when-idle");
            awaitProvider(node, id, "founder");
            // The polling of this test is the other program.
            configure(node, "idle.cpus=0");
            awaitReason(node, id, "not idle");
            assertThat(reservations(node)).doesNotContain("market grant");

            market(node, "share --cpus 1");
            awaitProvider(node, id, "founder");
            node.send("node", "maintenance", "30m").ok();
            awaitReason(node, id, "in maintenance");
            node.send("node", "maintenance", "off").ok();
            awaitProvider(node, id, "founder");
            assertThat(rows(node, "market", "offers").getFirst().getDouble("speed"))
                    .isPositive();
            assertThat(node.send("node", "log", "--level", "WARNING").ok().out())
                    .doesNotContain("market");
        }
    }

    @Test
    void the_mesh_selects_the_broker_and_moves_the_five_record_types() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess author = all.getFirst();
            NodeProcess reader = all.getLast();
            load(all);
            for (NodeProcess node : all) {
                node.send("component", "load", "mesh").ok();
                node.send("component", "load", "ipfs").ok();
            }
            boolean founderLeads = json(author, "status").getString("broker").equals("founder");
            (founderLeads ? reader : author)
                    .send("node", "config", "network.mycelium.mesh", "type=resource_broker")
                    .ok();
            await().until(() -> json(author, "status").getString("broker").equals(founderLeads ? "node1" : "founder"));

            await().until(() -> author.send("info", "publish", "probe", "{}", "--to", "node1", "--ack")
                            .exit()
                    == 0);
            List<JSONObject> types = rows(author, "market", "types").stream()
                    .filter(row -> row.getString("mechanism").equals("record"))
                    .toList();
            assertThat(types).hasSize(5);
            for (JSONObject type : types) {
                String name = type.getString("type");
                assertThat(reader.send("market", "request", "--type", name).err())
                        .contains(type.getString("obtain"));
                Path file = Files.writeString(temp.resolve(name), "content of " + name);
                var sent = new JSONObject(
                        author.send(fill(type.getString("share") + " --to node1 --json", "FILE", file.toString()))
                                .ok()
                                .out());
                await().until(() -> reader.send("info", "knowledge").ok().out().contains(name));
                reader.send(fill(type.getString("obtain"), "ID", sent.getString("id")))
                        .ok();
                assertThat(reader.send("ipfs", "pin", "ls").ok().out()).contains(sent.getString("cid"));
            }
        }
    }

    @Test
    void each_command_prints_the_json_that_it_declares() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = network.founder();
            load(List.of(node));
            market(node, "share --cpus 1");
            market(node, "request --cpus 1 --for 200ms");
            String id = json(node, "request --cpus 1 --wait").getString("id");
            market(node, "request --cpus 1");
            JSONObject paths = JsonOutputIT.described(node).getJSONObject("paths");
            List<String> lines = List.of("""
                    status, types, offers, requests, requests --queue, why %s, grants, grants --all, usage, \
                    check-round, flows, predict, share --cpus 1, request --cpus 1, request --cpus 1 --count 2, \
                    cancel --all, pause, resume, unshare""".formatted(id).split(", ", -1));
            List<String> problems = new ArrayList<>();
            for (String line : lines) {
                String answer = market(node, line + " --json");
                JsonOutputIT.check(line, JsonOutputIT.parse(answer, problems), problems);
                JSONObject path = paths.getJSONObject("/market/" + line.split(" ", 2)[0]);
                var route = new JSONObject().put("get", path.get(path.has("get") ? "get" : "post"));
                problems.addAll(JsonOutputIT.differences(line, route, answer));
            }
            assertThat(problems).isEmpty();
        }
    }

    private static String[] fill(String command, String placeholder, String value) {
        return Stream.of(command.split(" ", -1))
                .map(word -> word.equals(placeholder) ? value : word)
                .toArray(String[]::new);
    }

    private static void pausesOverHttp(NodeProcess node) throws Exception {
        var http = HttpAccess.open(node, "http", "full");
        assertThat(http.post("/api/v1/market/pause", new JSONObject()).body()).contains("Paused");
        var status = new JSONObject(http.get("/api/v1/market/status").body());
        assertThat(status.getInt("active_requests")).isOne();
        assertThat(status.getString("offer")).endsWith("paused");
    }

    private static TestBundle shouter() {
        return TestBundle.named("test.shouter", "1.0.0")
                .component("shouter")
                .compiledWith(ForeignPeers.checkout()
                        .resolve("bundles/sharing/mycorrhiza/api/target/mycorrhiza.api-0.1.0.jar"))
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
