package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.itests.soak.ShortSoak;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Door;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Http;
import network.mycelium.testkit.kubernetes.KubernetesClient;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The smoke scenarios that run containers, on one network of three hosts. The one that cuts a host's power comes last.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("smoke")
class SharedHostsIT {
    private static final int KUBERNETES_PORT = 6443;
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";

    @TempDir
    static Path temp;

    private static ContainerNetwork network;
    private static NodeProcess founder;

    @BeforeAll
    static void boot() throws Exception {
        network = new ContainerNetwork(temp, 3);
        founder = network.nodes.getFirst();
        network.push("busybox");
        network.push("nginx");
    }

    @AfterAll
    static void close() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    /// The arguments of `deploy` for a web server that serves a directory.
    private static String[] server(String name, String directory, String... options) {
        var words = new ArrayList<>(List.of(name, "--image", "busybox", "--port", "80"));
        words.addAll(List.of("--command", "sh", "--command=-c", "--command", "exec httpd -f -h " + directory));
        words.addAll(List.of(options));
        return words.toArray(String[]::new);
    }

    private static NodeProcess.Answer exec(String deployment, String script) throws IOException {
        return network.container("exec", deployment, "--", "sh", "-c", script);
    }

    private static void awaitBody(int host, InetSocketAddress server, String body) {
        await().atMost(SOON.multipliedBy(2))
                .untilAsserted(() -> assertThat(network.ask(host, server, "/")).isEqualTo(body));
    }

    @Test
    @Order(1)
    @Tag("containers")
    void a_service_is_deployed_used_and_scaled_at_one_address() throws Exception {
        InetSocketAddress server = network.deploy("web", "--image", "nginx", "--replicas", "2", "--port", "80");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(network.ask(0, server, "/")).contains("Welcome to nginx!"));
        network.container("scale", "web", "3").ok();
        await().atMost(SOON).until(() -> network.holders("web").equals(List.of(0, 1, 2)));
        // As soon as each knows that its own serves.
        await().atMost(SOON).untilAsserted(() -> {
            Set<String> seen = new HashSet<>();
            for (int i = 0; i < 3; i++) {
                seen.add(network.ask(i, server, "/who"));
            }
            assertThat(seen.stream().map(host -> host.split(" ")[0]))
                    .as("each node asks its own container first, and each is called as in DNS")
                    .containsExactlyInAnyOrder("web-1", "web-2", "web-3");
        });
        network.undeploy("web");
    }

    @Test
    @Order(2)
    @Tag("containers")
    void a_tenant_deploys_within_its_namespace_and_quota_and_is_reached_only_from_there() throws Exception {
        network.container("namespace", "set", "shop", "--replicas", "2").ok();
        network.deploy(server("outsider", "/tmp"));
        founder.send("component", "load", "http").ok();
        int port = await().until(() -> Files.readString(founder.home.resolve("run/http-port")), text -> !text.isEmpty())
                .transform(text -> Integer.parseInt(text.strip()));
        try (var door = new Door(network.host(0), port)) {
            var created = new JSONObject(
                    founder.send("http", "token", "new", "shop", "--operator", "--namespaces", "shop", "--json")
                            .ok()
                            .out());
            var tenant = new HttpAccess(URI.create("http://127.0.0.1:" + door.port()), created.getString("token"));

            HttpResponse<String> deployed = call(tenant, "deploy", Map.of("image", "nginx", "port", 80), "till.shop");

            assertThat(deployed.statusCode()).as(deployed.body()).isEqualTo(200);
            String get = "wget -qO- http://till.shop";
            await().untilAsserted(
                            () -> assertThat(exec("till.shop", get).ok().out()).contains("Welcome to nginx!"));
            // The outsider knows the name, so its request fails for another reason.
            await().untilAsserted(() -> exec("outsider", "nslookup -type=a till.shop.svc.cluster.local")
                    .ok());
            assertThat(exec("outsider", get).exit()).isNotZero();

            assertThat(call(tenant, "scale", Map.of(), "till.shop", "3").body())
                    .contains("quota of the namespace shop");
            assertThat(call(tenant, "deploy", Map.of("volume", temp + ":/host"), "till.shop")
                            .body())
                    .contains("cannot mount host paths");
            assertThat(call(tenant, "undeploy", Map.of(), "outsider").body())
                    .contains("outside of the permitted namespaces");
            assertThat(tenant.get("/api/v1/network/members").statusCode()).isEqualTo(403);
            assertThat(rows(founder, "container", "services", "till.shop")).hasSize(1);
            assertThat(rows(founder, "container", "services", "outsider")).hasSize(1);
            assertThat(call(tenant, "undeploy", Map.of(), "till.shop").statusCode())
                    .isEqualTo(200);
        }
        network.container("undeploy", "outsider").ok();
    }

    private static HttpResponse<String> call(HttpAccess http, String command, Map<String, ?> options, String... words)
            throws Exception {
        return http.post("/api/v1/container/" + command, new JSONObject(Map.of("words", words, "options", options)));
    }

    @Test
    @Order(3)
    @Tag("federation")
    void another_network_calls_an_exported_service_until_the_agreement_is_revoked() throws Exception {
        InetSocketAddress own = network.deploy(server("prices", "/tmp"));
        exec("prices", "echo 42 >/tmp/index.html").ok();
        Host host = network.laboratory.add();
        try (var farms = new TestNetwork(Files.createDirectory(temp.resolve("farm")))) {
            NodeProcess farm = farms.node("farm", host.prefix());
            farms.init(farm);
            farm.send("component", "load", "containers").ok();
            var pair = new FederatedPair(founder, farm);
            pair.start();

            pair.agree("--export", "service/prices");

            var imported =
                    new InetSocketAddress(FederatedNetworks.imported(farm, "prices.default.svc.home.internal"), 80);
            assertThat(host.call(() -> Http.get(imported, "/", SOON))).isEqualTo("42\n");

            founder.send("federation", "revoke", "farm").ok();

            await().until(() -> rows(farm, "federation", "services").isEmpty());
            assertThatIOException().isThrownBy(() -> network.ask(network.nodes.size(), imported, "/"));
            assertThat(network.ask(0, own, "/")).isEqualTo("42");
        }
        founder.send("network", "undirect", "federation").ok();
        network.container("undeploy", "prices").ok();
    }

    @Test
    @Order(4)
    @Tag("kubernetes")
    void a_kubernetes_deployment_serves_its_config_map_and_a_viewer_cannot_delete_it() throws Exception {
        TestNetwork.direct(founder, "spores");
        network.awaitVoters(3);
        founder.send("component", "load", "kubernetes").ok();
        try (var door = new Door(network.host(0), KUBERNETES_PORT);
                KubernetesClient operator = client(door);
                KubernetesClient viewer = client(door, "--read-only")) {
            create(operator, CORE + "configmaps", """
                    {metadata: {name: site}, data: {index.html: from a ConfigMap}}""");
            create(operator, DEPLOYMENTS, """
                    metadata: {name: site}
                    spec:
                      replicas: 2
                      selector: {matchLabels: {app: site}}
                      template:
                        metadata: {labels: {app: site}}
                        spec:
                          containers:
                            - name: web
                              image: busybox
                              command: [httpd, -f, -h, /site]
                              volumeMounts: [{name: site, mountPath: /site}]
                          volumes: [{name: site, configMap: {name: site}}]""");
            create(operator, CORE + "services", """
                    {metadata: {name: front}, spec: {selector: {app: site}, ports: [{port: 80}]}}""");

            await().untilAsserted(() -> assertThat(
                            viewer.get(DEPLOYMENTS + "/site").ok().optQuery("/status/readyReplicas"))
                    .isEqualTo(2));
            String address = (String) viewer.get(CORE + "services/front").ok().query("/spec/clusterIP");
            awaitBody(0, new InetSocketAddress(address, 80), "from a ConfigMap");

            assertThat(viewer.send("DELETE", DEPLOYMENTS + "/site", "").code()).isEqualTo(403);
            assertThat(List.of(0, 1, 2))
                    .anySatisfy(
                            host -> assertThat(network.containers("site", host)).isNotEmpty());
            operator.send("DELETE", DEPLOYMENTS + "/site", "").ok();
            network.awaitGone("site");
        }
        founder.send("component", "unload", "kubernetes").ok();
    }

    private static KubernetesClient client(Door door, String... options) throws Exception {
        var words = new ArrayList<>(List.of("--server", "https://127.0.0.1:" + door.port()));
        words.addAll(List.of(options));
        return KubernetesAccess.open(founder, words.toArray(String[]::new)).client();
    }

    private static void create(KubernetesClient client, String path, String yaml) throws Exception {
        client.send("POST", path, yaml, "Content-Type", "application/yaml").ok();
    }

    @Test
    @Order(5)
    @Tag("containers")
    void volumes_and_keys_keep_every_acknowledged_write_through_five_events() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/qemu-storage-daemon")),
                "qemu-storage-daemon is missing; scripts/test-needs installs it");
        TestNetwork.direct(founder, "spores");
        network.awaitVoters(3);

        ShortSoak.run(network, temp);
    }
}
