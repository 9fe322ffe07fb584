package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Http;
import network.mycelium.testkit.hosts.Requests;
import org.awaitility.core.ThrowingRunnable;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Published ports, replica addresses, DNS names and service documents.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class ContainerNetworkingIT {
    /// With four, one node has the component only because it must publish a port.
    private static final int NODES = Integer.getInteger("networking.nodes", 4);

    private static final int REPLICAS = Math.min(NODES, 2);
    /// Serves its host name, and its client's address, on an undeclared port of its replica's address.
    private static final String SERVER = "mkdir -p /www/cgi-bin; cd /www; hostname >index.html;"
            + " (echo '#!/bin/sh'; echo 'echo; echo $REMOTE_ADDR') >cgi-bin/client; chmod +x cgi-bin/client;"
            + " exec httpd -f -p $MYCELIUM_ADDRESS:7000";

    @TempDir
    static Path temp;

    private static ContainerNetwork network;
    private static Host outside;

    @BeforeAll
    static void network() throws Exception {
        network = new ContainerNetwork(temp, NODES);
        outside = network.laboratory.add();
        network.push("busybox");
        deploy("client", "shop", "'image':'busybox','command':['sleep','1000000']")
                .ok();
        deploy("client", "other", "'image':'busybox','command':['sleep','1000000']")
                .ok();
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static NodeProcess.Answer deploy(String name, String namespace, String fields, String... options)
            throws IOException {
        String json = "{'name':'%s','namespace':'%s',%s}"
                .formatted(name, namespace, fields)
                .replace('\'', '"')
                .replace("SERVER", JSONObject.quote(SERVER));
        Path file = Files.writeString(temp.resolve(name + ".json"), json);
        List<String> words = new ArrayList<>(List.of("deploy", "--file", file.toString()));
        words.addAll(List.of(options));
        return network.container(words.toArray(String[]::new));
    }

    private static String server(int replicas, String fields) {
        return "'image':'busybox','command':['sh','-c',SERVER],'replicas':%d,%s".formatted(replicas, fields);
    }

    private static NodeProcess.Answer get(String namespace, String url) throws IOException {
        return network.container("exec", "client." + namespace, "--", "wget", "-qO-", "http://" + url);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(SOON).ignoreExceptionsInstanceOf(IOException.class).untilAsserted(assertion);
    }

    private static void awaitBody(String url, String body) {
        eventually(() -> assertThat(get("shop", url).ok().out().strip()).isEqualTo(body));
    }

    private static JSONObject service(String name) throws IOException {
        return rows(network.nodes.getFirst(), "container", "services").stream()
                .filter(row -> row.getString("service").equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String address(String deployment) throws IOException {
        return network.container("exec", deployment, "--", "sh", "-c", "echo $MYCELIUM_ADDRESS")
                .ok()
                .out()
                .strip();
    }

    private static InetSocketAddress published(int node, int port) {
        return new InetSocketAddress(network.host(node).address(), port);
    }

    private static String fromOutside(InetSocketAddress server) throws IOException {
        return outside.call(() -> Http.get(server, "/", SOON)).strip();
    }

    @Test
    void a_published_port_reaches_all_replicas_from_outside_during_an_update() throws Exception {
        String web = "'ports':[{'port':8080,'target':7000,'published':8080}],'access':{'services':['nobody']},"
                + "'update':{'windowSeconds':1},'environment':{'VERSION':'%d'}";
        assertThat(deploy("web", "shop", server(REPLICAS, web.formatted(1)))
                        .ok()
                        .out())
                .contains("Each selected node publishes 8080.");
        for (int i = 0; i < NODES; i++) {
            InetSocketAddress node = published(i, 8080);
            eventually(() -> assertThat(fromOutside(node)).startsWith("web-"));
        }
        assertThat(service("web.shop").getJSONArray("ports")).containsExactly("8080->8080");
        assertThat(deploy("second", "other", server(1, "'ports':[{'port':7000,'published':8080}]"))
                        .err())
                .contains("second.other cannot publish port 8080, because web.shop does");

        try (var requests = new Requests(outside, published(0, 8080), "/", 10, SOON)) {
            deploy("web", "shop", server(REPLICAS, web.formatted(2))).ok();
            eventually(() -> {
                int containers = 0;
                for (int i = 0; i < NODES; i++) {
                    containers += network.containers("web", i).size();
                }
                assertThat(containers).as("the old containers have ended").isEqualTo(REPLICAS);
            });
            assertThat(requests.outcomes()).noneMatch(Requests.Outcome::failed);
            assertThat(requests.outcomes().stream().map(Requests.Outcome::body).distinct())
                    .hasSize(REPLICAS);
        }
    }

    @Test
    void a_port_that_a_host_uses_is_reported_until_it_is_free() throws Exception {
        int last = NODES - 1;
        try (ServerSocket taken = network.host(last).call(() -> new ServerSocket(9090))) {
            deploy("late", "shop", server(1, "'ports':[{'port':7000,'published':%d}]".formatted(taken.getLocalPort())))
                    .ok();
            eventually(() -> assertThat(service("late.shop").getString("problem"))
                    .contains(": Cannot publish port 9090: Address already in use"));
            eventually(() -> assertThat(
                            network.nodes.get(last).send("node", "health").toString())
                    .contains("Cannot publish port 9090"));
        }
        eventually(() -> assertThat(fromOutside(published(last, 9090))).isEqualTo("late-1"));
        eventually(() -> assertThat(service("late.shop").getString("problem")).isEmpty());
    }

    @Test
    void replicas_are_reached_by_name_on_any_port_before_they_are_ready() throws Exception {
        String neverReady = "'probes':{'readiness':{'command':['false']}},'aliases':['my_db'],'headless':true,"
                + "'access':{'namespaces':['shop']}";
        deploy("db", "shop", server(REPLICAS, neverReady), "--wait", "0").ok();

        for (int number = 1; number <= REPLICAS; number++) {
            awaitBody("db-%d.db:7000".formatted(number), "db-" + number);
            awaitBody("db-%d:7000/cgi-bin/client".formatted(number), address("client.shop"));
        }
        assertThat(get("shop", "my_db:7000").ok().out()).startsWith("db-");
        assertThat(get("other", "db-1.db.shop:7000").exit()).isNotZero();
    }

    @Test
    void a_replica_beyond_the_fifteenth_has_its_own_address() throws Exception {
        deploy("many", "shop", server(17, "'resources':{'memoryMiB':16}")).ok();

        awaitBody("many-16.many:7000", "many-16");
        awaitBody("many-17.many:7000", "many-17");
        network.container("undeploy", "many.shop").ok();
    }

    @Test
    void a_tenant_admits_only_the_namespaces_that_it_allows() throws Exception {
        network.container("namespace", "set", "tenant", "--allow", "shop").ok();
        deploy("app", "tenant", server(1, "'ports':[7000]")).ok();

        awaitBody("app.tenant:7000", "app-1");
        assertThat(get("other", "app.tenant:7000").exit()).isNotZero();
        assertThat(get("other", "app-1.app.tenant:7000").exit()).isNotZero();
    }

    @Test
    void a_tenant_stays_inside_until_an_operator_opens_a_way() throws Exception {
        network.container("namespace", "set", "guest").ok();
        deploy("app", "guest", server(1, "'ports':[7000],'resources':{'memoryMiB':32}"))
                .ok();
        deploy("open", "other", server(1, "'ports':[7000]")).ok();
        awaitBody("open.other:7000", "open-1");
        try (ServerSocket lan = outside.call(() -> new ServerSocket(7001));
                ServerSocket host = network.host(0).call(() -> new ServerSocket(lan.getLocalPort()))) {
            String tries = """
                    for to in "app 7000" "open.other 7000" "%s %d" "%s %d"; do
                        nc $to -e true 2>/dev/null && echo open || echo closed
                    done""".formatted(
                    outside.address(), lan.getLocalPort(), network.host(0).address(), host.getLocalPort());
            eventually(() -> assertThat(inGuest(tries)).containsExactly("open", "closed", "closed", "closed"));
            assertThat(inGuest("""
                            own=$(find /sys/fs/cgroup -name memory.max -o -name memory.limit_in_bytes)
                            { echo 1073741824 >$own; } 2>/dev/null; cat $own""")).containsExactly("33554432");

            for (int i = 0; i < NODES; i++) {
                network.host(i).run("nft", "flush", "ruleset");
            }
            eventually(() -> assertThat(inGuest(tries)).containsExactly("open", "closed", "closed", "closed"));

            network.container("namespace", "set", "guest", "--egress", "other," + outside.address())
                    .ok();
            eventually(() -> assertThat(inGuest(tries)).containsExactly("open", "open", "open", "closed"));
        }
    }

    private static List<String> inGuest(String script) throws IOException {
        return network.container("exec", "app.guest", "--", "sh", "-c", script)
                .ok()
                .out()
                .lines()
                .toList();
    }

    @Test
    void a_service_document_stands_for_its_targets_until_it_is_removed() throws Exception {
        deploy("blue", "shop", server(1, "'labels':{'app':'site'}")).ok();
        deploy("green", "shop", server(1, "'labels':{'app':'site'},'access':{'namespaces':['shop']}"))
                .ok();
        String site = "'kind':'service','ports':['80:7000'],'endpoint':{'selection':'round-robin'},";
        deploy("site", "shop", site + "'selector':{'app':'site'}").ok();
        deploy("alias", "shop", "'kind':'service','externalName':'blue.shop.svc.cluster.local'")
                .ok();

        awaitBody("site", "blue-1");
        awaitBody("site", "green-1");
        awaitBody("alias:7000", "blue-1");
        eventually(() -> assertThat(service("site.shop").getString("replicas")).isEqualTo("2/2"));
        assertThat(service("site.shop").getString("image")).isEqualTo("service for app=site");
        eventually(() -> get("other", "site.shop").ok());
        for (int i = 0; i < 4; i++) {
            assertThat(get("other", "site.shop").ok().out())
                    .as("green denies it")
                    .contains("blue-1");
        }

        deploy("site", "shop", site + "'targets':['missing']").ok();
        eventually(() -> assertThat(service("site.shop").getString("problem")).contains("no deployment"));
        network.container("undeploy", "site.shop").ok();
        eventually(() -> assertThat(get("shop", "site").err()).contains("bad address"));
    }

    @Test
    void datagrams_reach_a_published_and_an_undeclared_port() throws Exception {
        deploy("echo", "shop", server(1, "'ports':[{'port':53,'target':7001,'protocol':'udp','published':5353}]"))
                .ok();
        int holder = network.holders("echo.shop").getFirst();
        try (var _ = new UdpEcho(network.host(holder), "echo")) {
            for (int i = 0; i < NODES; i++) {
                String node = network.host(i).address() + ":5353";
                eventually(() -> assertThat(UdpEcho.ask(outside, node)).contains("ECHO"));
            }
            Host client = network.host(network.holders("client.shop").getFirst());
            String undeclared = address("echo.shop") + ":7001";
            eventually(
                    () -> assertThat(UdpEcho.ask(client, "client", undeclared)).contains("ECHO"));
        }
    }
}
