package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.kubernetes.KubernetesClient;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The life cycle of the component `kubernetes` and of its objects, on real nodes. It needs no kubectl.
@Tag("kubernetes")
class KubernetesComponentIT {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";
    private static final String PASSWORD = Base64.getEncoder().encodeToString("correct horse".getBytes(UTF_8));

    @TempDir
    Path temp;

    private TestNetwork network() {
        return KubernetesAccess.withFreePorts(new TestNetwork(temp))
                .withShortTimeouts()
                .set("network.mycelium.component", "linger.millis = 0");
    }

    private static String object(String name, String value) {
        return new JSONObject(Map.of("metadata", Map.of("name", name), "data", Map.of("k", value))).toString();
    }

    private static Object value(KubernetesClient client, String path) throws Exception {
        return client.get(path).ok().query("/data/k");
    }

    @Test
    void objects_outlast_a_kill_and_an_update_and_the_component_leaves_nothing() throws Exception {
        try (var network = network()) {
            NodeProcess first = network.founder();
            TestNetwork.direct(first, "kubernetes");
            try (var client = KubernetesAccess.open(first).client()) {
                client.send("POST", MAPS, object("a", "1")).ok();
                client.send("POST", SECRETS, object("s", PASSWORD)).ok();
            }
            assertThat(first.send("spore", "get", "kubernetes/secrets/default/s")
                            .ok()
                            .out())
                    .doesNotContain(PASSWORD);
            assertThat(first.send("node", "health").out()).containsPattern("kubernetes .*\\d+ objects");
            assertThat(first.metric("mycelium_kubernetes_object_bytes")).isPositive();
            first.send("kubernetes", "workloads").ok();
            await().untilAsserted(
                            () -> assertThat(first.send("network", "audit").ok().out())
                                    .contains("create configmaps/default/a", "create secrets/default/s")
                                    .doesNotContain(PASSWORD));
            first.kill();

            NodeProcess node = network.node("founder");
            try (var client = KubernetesAccess.open(node).client();
                    var tenant =
                            KubernetesAccess.open(node, "--namespace", "shop").client()) {
                assertThat(value(client, SECRETS + "/s")).isEqualTo(PASSWORD);
                assertThat(tenant.get(MAPS).code()).isEqualTo(403);
                tenant.send("POST", "/api/v1/namespaces/shop/configmaps", object("b", "2"))
                        .ok();
                client.send("DELETE", "/api/v1/namespaces/shop", "").ok();
                await().until(() -> client.get("/api/v1/namespaces/shop").code() == 404);
                assertThat(client.get("/api/v1/namespaces/shop/configmaps/b").code())
                        .isEqualTo(404);
            }

            network.publish(node, BuiltComponents.withVersion("kubernetes", "0.1.1", temp));
            TestNetwork.direct(node, "kubernetes@0.1.1");
            await().untilAsserted(() -> assertThat(TestNetwork.rows(node, "component", "list"))
                    .filteredOn(row -> row.getString("name").equals("kubernetes"))
                    .extracting(row -> row.getString("version") + " " + row.getString("state"))
                    .containsExactly("0.1.1 ACTIVE"));
            try (var client = KubernetesAccess.open(node).client();
                    BufferedReader watch = client.lines(MAPS + "?watch=1")) {
                assertThat(watch.readLine()).contains("\"name\":\"a\"");
                node.send("network", "undirect", "kubernetes").ok();
                JvmContent.awaitGone(node, "mycelium.kubernetes");
                assertThat(node.send("node", "resources", "--reserved").ok().out())
                        .doesNotContain("kubernetes");
            }
        }
    }

    @Test
    void the_key_of_the_secrets_waits_for_a_second_operator() throws Exception {
        try (var network = network()) {
            List<NodeProcess> all = network.network(2);
            NodeProcess second = all.getLast();
            TestNetwork.direct(all.getFirst(), "kubernetes");
            try (var client = KubernetesAccess.open(all.getFirst()).client()) {
                network.amend(all, "add", "node1");
                KubernetesClient.Reply refused = client.send("POST", SECRETS, object("s", PASSWORD));
                assertThat(refused.code()).as(refused.body()).isEqualTo(503);
                String message = refused.json().getString("message");
                assertThat(client.send("POST", SECRETS, object("s", PASSWORD)).body())
                        .contains(message);
                assertThat(client.get(SECRETS + "/s").code()).isEqualTo(404);
                client.send("POST", MAPS, object("a", "1")).ok();

                String[] command =
                        message.replaceFirst(".*`mycelium (.*)`.*", "$1").split(" ");
                await().atMost(TestNetwork.SOON)
                        .until(() -> second.send("network", "proposals").out().contains(command[3]));
                second.send(command).ok();
                await().atMost(TestNetwork.SOON)
                        .until(() -> client.send("POST", SECRETS, object("s", PASSWORD))
                                        .code()
                                == 201);
            }
            try (var client = KubernetesAccess.open(second).client()) {
                await().atMost(TestNetwork.SOON)
                        .until(() -> client.get(SECRETS + "/s").code() == 200);
                assertThat(value(client, SECRETS + "/s")).isEqualTo(PASSWORD);
            }
        }
    }

    @Test
    void a_member_cannot_change_an_object_and_writes_need_a_majority() throws Exception {
        try (var network = network()) {
            List<NodeProcess> all = network.network(3);
            NodeProcess founder = all.getFirst();
            NodeProcess member = all.get(1);
            TestNetwork.direct(founder, "spores");
            TestNetwork.direct(founder, "kubernetes");
            TestNetwork.awaitVoters(founder, 3);
            try (var operator = KubernetesAccess.open(founder).client();
                    var viewer = KubernetesAccess.open(member, "--read-only").client()) {
                assertThat(member.send("kubernetes", "kubeconfig").err()).contains("not an operator");
                operator.send("POST", MAPS, object("a", "1")).ok();
                operator.send("POST", MAPS, object("b", "2")).ok();
                assertThat(value(viewer, MAPS + "/b")).isEqualTo("2");

                String key = "kubernetes/configmaps/default/";
                assertThat(member.send("spore", "delete", key + "b").err()).contains("records of workloads");
                // These values are as unsigned as those that a malicious leader could write.
                founder.send("spore", "put", key + "a", object("a", "changed")).ok();
                founder.send("spore", "delete", key + "b").ok();
                founder.send("spore", "put", key + "c", object("c", "planted")).ok();
                await().untilAsserted(() ->
                        assertThat(founder.send("node", "health").err()).contains(key + "c is ignored"));
                for (KubernetesClient client : List.of(operator, viewer)) {
                    assertThat(value(client, MAPS + "/a")).isEqualTo("1");
                    assertThat(value(client, MAPS + "/b")).isEqualTo("2");
                    assertThat(client.get(MAPS + "/c").code()).isEqualTo(404);
                }
                assertThat(TestNetwork.rows(founder, "kubernetes", "adopt", "--dry-run"))
                        .isEmpty();
                founder.send("spore", "delete", key + "c").ok();
                await().atMost(TestNetwork.SOON)
                        .until(() -> KubernetesAccess.status(member).getInt("ignored") == 0);
                member.send("spore", "get", key + "b").ok();

                member.kill();
                all.getLast().kill();
                KubernetesClient.Reply refused = operator.send("POST", MAPS, object("d", "3"));
                assertThat(refused.code()).as(refused.body()).isEqualTo(503);
                KubernetesClient.Reply stale = operator.get(MAPS + "/a");
                assertThat(stale.ok().query("/data/k")).isEqualTo("1");
                assertThat(stale.warnings()).singleElement().asString().contains("may be stale");

                network.node("node1");
                await().atMost(TestNetwork.SOON)
                        .until(() -> operator.send("PUT", MAPS + "/a", object("a", "4"))
                                        .code()
                                == 200);
            }
        }
    }
}
