package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Packets, knowledge records and polls on three real nodes.
@Tag("market")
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
        network = new TestNetwork(temp);
        all = network.network(3);
        sender = all.get(0);
        follower = all.get(1);
        bystander = all.get(2);
        for (NodeProcess node : all) {
            node.send("component", "load", "mesh").ok();
        }
        follower.send("info", "follow", "vision").ok();
        for (NodeProcess node : all) {
            await().atMost(TestNetwork.SOON)
                    .until(() -> json(node, "topology", "status").getInt("network_size") == 3);
        }
        await().atMost(TestNetwork.SOON)
                .until(() -> sender.send("info", "publish", "probe", "{}", "--interest", "vision", "--ack")
                                .exit()
                        == 0);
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
        await().atMost(TestNetwork.SOON)
                .until(() -> node.send("info", "get", id).exit() == 0);
    }

    @Test
    void a_discovery_reaches_the_interested_node_and_no_other() throws Exception {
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
    void a_knowledge_record_is_pinned_once_ipfs_is_loaded() throws Exception {
        Path file = Files.writeString(temp.resolve("model.txt"), "weights");
        assertThat(sender.send("info", "share", file.toString()).err()).contains("component load ipfs");
        sender.send("component", "load", "ipfs").ok();
        follower.send("component", "load", "ipfs").ok();
        JSONObject sent =
                json(sender, "info", "share", file.toString(), "--type", "learned_patterns", "--to", "node1", "--ack");
        awaitPacket(follower, sent.getString("id"));
        follower.send("info", "fetch", sent.getString("id")).ok();
        assertThat(follower.send("ipfs", "pin", "ls").ok().out()).contains(sent.getString("cid"));
        assertThat(follower.send("info", "lineage", sent.getString("id")).ok().out())
                .contains("pinned");
    }

    @Test
    void an_alert_reaches_all_by_gossip_and_a_gradient_finds_one() throws Exception {
        String id = json(sender, "info", "publish", "threat_alert", "{\"threat_type\":\"scan\"}", "--ack")
                .getString("id");
        all.forEach(node -> awaitPacket(node, id));
        JSONObject found = json(sender, "info", "publish", "probe", "{}", "--gradient", "storage", "--ack");
        assertThat(found.getJSONArray("delivered")).isNotEmpty();
        assertThat(follower.metric("mycelium_info_sent_frames_total")).isPositive();
    }

    @Test
    void all_nodes_and_a_recount_get_the_same_tally() throws Exception {
        String id = json(sender, "info", "poll", "Upgrade on Friday?").getString("id");
        for (int i = 0; i < all.size(); i++) {
            awaitPacket(all.get(i), id);
            all.get(i).send("info", "vote", id, i == 0 ? "no" : "yes").ok();
        }
        for (NodeProcess node : all) {
            await().atMost(TestNetwork.SOON)
                    .until(() -> json(node, "info", "tally", id).getDouble("turnout") == 1);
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
}
