package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.NodeProcess.Answer;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Packets, knowledge records and polls on three real nodes.
@Tag("market")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InformationIT {
    @TempDir
    static Path temp;

    private static TestNetwork network;
    private static List<NodeProcess> all;
    private static NodeProcess sender;
    private static NodeProcess follower;
    private static NodeProcess bystander;

    @BeforeAll
    static void start() throws Exception {
        network = new TestNetwork(temp).set("network.mycelium.component", "linger.millis = 0");
        all = network.network(3);
        sender = all.get(0);
        follower = all.get(1);
        bystander = all.get(2);
        link(all);
    }

    /// Loads the mesh on three nodes, of which the second follows the interest `vision`.
    private static void link(List<NodeProcess> all) throws Exception {
        TestNetwork.boot(all.stream()
                .<Callable<NodeProcess>>map(node -> () -> {
                    node.send("component", "load", "mesh").ok();
                    return node;
                })
                .toList());
        all.get(1).send("info", "follow", "vision").ok();
        for (NodeProcess node : all) {
            await().atMost(SOON).until(() -> json(node, "topology", "status").getInt("network_size") == 3);
        }
        await().atMost(SOON)
                .until(() -> !all.getFirst()
                        .send("info", "publish", "probe", "{}", "--interest", "vision")
                        .ok()
                        .out()
                        .contains("No"));
    }

    @AfterAll
    static void stop() throws Exception {
        network.close();
    }

    private static JSONObject json(NodeProcess node, String... words) throws IOException {
        String[] line = Stream.concat(Stream.of(words), Stream.of("--json")).toArray(String[]::new);
        return new JSONObject(node.send(line).ok().out());
    }

    private static void awaitPacket(NodeProcess node, String id) {
        await().atMost(SOON).until(() -> node.send("info", "get", id).exit() == 0);
    }

    /// A scenario of [SharedNodesIT].
    static void sendToTheInterestedNode(List<NodeProcess> all, Path temp) throws Exception {
        link(all);
        NodeProcess sender = all.get(0);
        NodeProcess follower = all.get(1);
        NodeProcess bystander = all.get(2);
        String payload = "{\"pattern_name\": \"edges\", \"confidence\": 0.94}";
        Path file = Files.writeString(temp.resolve("finding.json"), "\uFEFF" + payload + "\r\n");
        JSONObject sent =
                json(sender, "info", "send", "knowledge_discovery", file.toString(), "--interest", "vision", "--ack");
        String id = sent.getString("id");
        assertThat(sent.getJSONArray("delivered")).containsExactly("node1");
        awaitPacket(follower, id);
        assertThat(json(follower, "info", "get", id).getString("payload")).isEqualTo(payload);
        assertThat(follower.send("info", "knowledge").ok().out()).contains("edges");
        assertThat(bystander.send("info", "list").ok().out()).doesNotContain(id);
    }

    @Test
    @Tag("slow")
    void a_knowledge_record_is_pinned_once_ipfs_is_loaded() throws Exception {
        Path file = Files.writeString(temp.resolve("model.txt"), "weights");
        assertThat(sender.send("info", "share", file.toString()).err()).contains("component load ipfs");
        sender.send("component", "load", "ipfs").ok();
        follower.send("component", "load", "ipfs").ok();
        JSONObject sent =
                json(sender, "info", "share", file.toString(), "--type", "learned_patterns", "--to", "node1", "--ack");
        awaitPacket(follower, sent.getString("id"));
        follower.send("info", "fetch", sent.getString("id")).ok();
        assertThat(follower.send("ipfs", "cat", sent.getString("cid")).ok().out())
                .contains("weights");
        assertThat(follower.send("info", "lineage", sent.getString("id")).ok().out())
                .contains("pinned");
    }

    @Test
    @Tag("slow")
    void an_alert_reaches_all_and_only_its_false_evidence_changes_trust() throws Exception {
        follower.send("component", "load", "trust").ok();
        String id = json(sender, "info", "publish", "threat_alert", "{\"threat_type\":\"scan\"}", "--ack")
                .getString("id");
        all.forEach(node -> awaitPacket(node, id));
        String forged = """
                {"threat_type": "fraud", "evidence": {"kind": "conflicting_votes", "packets": ["AA==", "AA=="]}}""";
        String second =
                json(sender, "info", "publish", "threat_alert", forged, "--ack").getString("id");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(
                                follower.send("trust", "why", "founder").out())
                        .contains(second)
                        .doesNotContain(id));
    }

    @Test
    @Tag("slow")
    void a_gradient_and_a_flood_reach_the_neighbours() throws Exception {
        JSONObject found = json(sender, "info", "publish", "probe", "{}", "--gradient", "storage", "--ack");
        assertThat(found.getJSONArray("delivered")).isNotEmpty();
        JSONObject flooded = json(sender, "info", "publish", "probe", "{}", "--hops", "2", "--ack");
        assertThat(flooded.getJSONArray("delivered")).containsExactlyInAnyOrder("node1", "node2");
        assertThat(follower.metric("mycelium_info_sent_frames_total")).isPositive();
    }

    @Test
    @Tag("slow")
    void a_resource_discovery_gets_the_offer_of_the_market() throws Exception {
        follower.send("component", "load", "market").ok();
        follower.send("market", "share", "--cpus", "1").ok();
        String query = "{\"seeking\": \"cpus\", \"quantity\": 1}";
        String id = json(sender, "info", "publish", "resource_discovery", query, "--ack")
                .getString("id");
        List<JSONObject> offers = await().atMost(SOON)
                .until(
                        () -> TestNetwork.rows(sender, "info", "list", "--type", "resource_offer"),
                        rows -> !rows.isEmpty());
        JSONObject offer = json(sender, "info", "get", offers.getFirst().getString("id"));
        assertThat(offer.getString("sender")).isEqualTo("node1");
        assertThat(offer.getString("payload")).contains(id);
        follower.send("component", "unload", "market").ok();
    }

    @Test
    @Tag("slow")
    void a_document_takes_the_last_value_of_any_member() throws Exception {
        for (NodeProcess author : List.of(sender, follower)) {
            String value = "{\"name\": \"tuning\", \"by\": %d}".formatted(all.indexOf(author));
            String id = json(author, "info", "publish", "consciousness_sync", value, "--ack")
                    .getString("id");
            for (NodeProcess node : all) {
                awaitPacket(node, id);
                assertThat(json(node, "info", "document", "tuning").getString("payload"))
                        .isEqualTo(value);
            }
        }
    }

    @Test
    @Tag("slow")
    void all_nodes_and_a_recount_get_the_same_tally() throws Exception {
        String id = json(sender, "info", "poll", "Upgrade on Friday?").getString("id");
        for (int i = 0; i < all.size(); i++) {
            awaitPacket(all.get(i), id);
            all.get(i).send("info", "vote", id, i == 0 ? "no" : "yes").ok();
        }
        for (NodeProcess node : all) {
            await().atMost(SOON).until(() -> json(node, "info", "tally", id).getDouble("turnout") == 1);
        }
        Path audit = Files.writeString(
                temp.resolve("audit.json"),
                follower.send("info", "audit", id).ok().out());
        JSONObject recount = json(bystander, "info", "recount", audit.toString());
        assertThat(recount.getString("winner")).isEqualTo("yes");
        assertThat(recount.getString("digest"))
                .isEqualTo(json(sender, "info", "tally", id).getString("digest"));
        assertThat(sender.send("info", "polls").ok().out()).contains("layer 1 of 3");
    }

    @Test
    @Tag("slow")
    void a_handler_of_another_bundle_gets_packets_after_it_has_thrown() throws Exception {
        Path seen = temp.resolve("seen.txt");
        Path api;
        try (Stream<Path> files = Files.walk(NodeProcess.dist().resolve("repository"))) {
            api = files.filter(file -> file.getFileName().toString().matches(".*mycorrhiza\\.api.*\\.jar"))
                    .findFirst()
                    .orElseThrow();
        }
        TestBundle handler = TestBundle.named("listener", "1.0.0")
                .component("listener")
                .compiledWith(api)
                .add("Import-Package", "network.mycelium.mycorrhiza.mesh")
                .activator("""
                        network.mycelium.mycorrhiza.mesh.InformationHandler handler = packet -> {
                            if (packet.information().fields().containsKey("fail")) throw new Exception("on purpose");
                            java.nio.file.Files.writeString(java.nio.file.Path.of("%s"), packet.id());
                        };
                        context.registerService(network.mycelium.mycorrhiza.mesh.InformationHandler.class, handler,
                                new java.util.Hashtable<>(java.util.Map.of("information.type", "note")));
                        """.formatted(seen), "");
        follower.use(handler.write(temp.resolve("bundles")), temp.resolve("repository"));
        follower.send("component", "load", "listener").ok();
        json(sender, "info", "publish", "note", "{\"fail\": true}", "--to", "node1", "--ack");
        String id = json(sender, "info", "publish", "note", "{}", "--to", "node1", "--ack")
                .getString("id");
        await().atMost(SOON).untilAsserted(() -> assertThat(seen).hasContent(id));
        assertThat(follower.metric("mycelium_info_handler_faults_total")).isEqualTo(1);
        follower.send("component", "unload", "listener").ok();
    }

    @Test
    @Tag("slow")
    void bad_input_is_refused_with_its_reason() throws Exception {
        Path large = Files.writeString(temp.resolve("large.json"), "{\"a\":\"" + "x".repeat(17_000) + "\"}");
        assertThat(sender.send("info", "send", "note", large.toString()).err()).contains("16 KiB");
        assertThat(sender.send("info", "publish", "note", "{").err()).contains("JSON");
        assertThat(sender.send("info", "publish", "threat_alert", "{}").err()).contains("threat_type");
        assertThat(sender.send("info", "publish", "note", "{}", "--to", "nobody")
                        .err())
                .contains("nobody");
        assertThat(sender.send("info", "publish", "note", "{}", "--minimum", "2")
                        .err())
                .contains("--gradient");
        assertThat(sender.send("info", "get", "ffff0000").err()).contains("info list");
    }

    @Test
    @Tag("slow")
    @Order(Integer.MAX_VALUE)
    void an_unloaded_node_leaves_nothing_behind_and_is_listed_as_unreached() throws Exception {
        String stored = json(sender, "info", "publish", "note", "{}", "--to", "node2", "--ack")
                .getString("id");
        bystander.send("info", "follow", "audio").ok();
        bystander.send("component", "unload", "mesh").ok();
        Answer partial = sender.send("info", "publish", "note", "{}", "--to", "node1,node2", "--ack");
        assertThat(partial.exit()).isEqualTo(1);
        assertThat(partial.err()).contains("Delivered to 1 of 2; node2 did not answer.");
        JvmContent.awaitGone(bystander, "mycorrhiza");

        bystander.send("component", "load", "mesh").ok();
        bystander.send("info", "get", stored).ok();
        assertThat(json(bystander, "info", "follow").getJSONArray("interests")).containsExactly("audio");
        sender.send("info", "publish", "note", "{}", "--to", "node2", "--ack").ok();
    }
}
