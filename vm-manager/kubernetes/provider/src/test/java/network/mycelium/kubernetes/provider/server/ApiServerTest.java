package network.mycelium.kubernetes.provider.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.object.JsonObject.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import network.mycelium.https.Exchange;
import network.mycelium.https.TokenGrant;
import network.mycelium.kubernetes.core.api.GarbageCollector;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.store.MemoryStore;
import network.mycelium.node.command.Access;
import network.mycelium.testkit.kubernetes.Kubectl;
import network.mycelium.testkit.kubernetes.KubernetesClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Access, watches and connections, through the real listener. `OracleIT` compares the rest with kube-apiserver.
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ApiServerTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir
    Path temp;

    private TestApiServer server;

    @BeforeEach
    void start() throws Exception {
        server = new TestApiServer(temp, new MemoryStore(), WritePolicy.NONE, (_, _, exchange) -> {
            exchange.addHeader("Connection", "Upgrade");
            exchange.addHeader("Upgrade", "echo");
            Exchange.Upgraded upgraded = exchange.upgrade();
            upgraded.in().transferTo(upgraded.out());
        });
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    private static JsonObject map(String name, String value) {
        return Kind.CONFIG_MAP.newObject("default", name).with("data", object("k", value));
    }

    private KubernetesClient client(String name, Access access, boolean signs, String... namespaces) throws Exception {
        return new KubernetesClient(server.kubeconfig(new TokenGrant(name, access, signs, List.of(namespaces))));
    }

    @Test
    void kubectl_creates_gets_and_deletes_a_config_map() throws Exception {
        Kubectl kubectl = server.program("kubectl-1.31");
        assertThat(kubectl.run("create", "configmap", "a", "--from-literal=k=v")
                        .ok()
                        .out())
                .isEqualTo("configmap/a created\n");
        assertThat(kubectl.run("get", "cm", "a", "-o", "jsonpath={.data.k}")
                        .ok()
                        .out())
                .isEqualTo("v");
        assertThat(kubectl.run("get", "cm").ok().out()).startsWith("NAME").contains("\na");
        kubectl.run("delete", "cm", "a").ok();
        assertThat(kubectl.run("get", "cm", "a").err()).contains("(NotFound): configmaps \"a\" not found");
    }

    @Test
    void kubectl_names_an_unknown_kind_of_a_served_group() throws Exception {
        Path file = Files.writeString(
                temp.resolve("v.yaml"), "apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: a}\n");

        assertThat(server.program("kubectl-1.34")
                        .run("apply", "-f", file.toString())
                        .err())
                .contains("no matches for kind \"PersistentVolume\"");
    }

    @Test
    void a_write_to_a_node_names_the_commands_to_use() throws Exception {
        Path file = Files.writeString(temp.resolve("n.yaml"), "apiVersion: v1\nkind: Node\nmetadata: {name: a}\n");

        assertThat(server.program("kubectl-1.34")
                        .run("create", "-f", file.toString())
                        .err())
                .contains("mycelium network label", "mycelium node maintenance");
    }

    @Test
    void writes_are_audited_with_their_token_and_without_their_content() throws Exception {
        KubernetesClient client = server.client;
        String body = map("a", "private").toString();
        client.send("POST", MAPS + "?dryRun=All", body).ok();
        client.send("POST", MAPS, body).ok();
        client.get(MAPS + "/a").ok();
        client.send("PUT", MAPS + "/a", body).ok();
        client.send("PATCH", MAPS + "/a", "{}", "Content-Type", "application/merge-patch+json")
                .ok();
        client.send("PATCH", MAPS + "/a?fieldManager=m", body, "Content-Type", "application/apply-patch+yaml")
                .ok();
        client.send("POST", MAPS, map("b, delete secrets/default/c", "private").toString());
        client.send("DELETE", MAPS, "").ok();
        Object generated;
        try (var tenant = client("tenant", Access.FULL, true, "default")) {
            generated = tenant.send("POST", MAPS, "{\"metadata\":{\"generateName\":\"c-\"}}")
                    .ok()
                    .query("/metadata/name");
        }

        server.audit.flush();

        String verbs = "create #, update #, patch #, apply #, delete #".replace("#", "configmaps/default/a");
        assertThat(server.audited)
                .extracting(deed -> String.join(" | ", deed.actor(), deed.action(), deed.details(), deed.outcome()))
                .containsExactly(
                        "admin | kubernetes | " + verbs + " | done",
                        "admin | kubernetes | create configmaps/default/b??delete?secrets?default?c | failed: 422 Invalid",
                        "tenant | kubernetes | create configmaps/default/" + generated + " | done");
    }

    @Test
    void only_an_operator_token_writes_or_reaches_secrets_and_containers() throws Exception {
        server.writes.upsert(Kind.POD.newObject("default", "p"));
        assertThat(server.client
                        .send("GET", MAPS, "", "Authorization", "Bearer wrong")
                        .json()
                        .getString("reason"))
                .isEqualTo("Unauthorized");
        assertThat(server.client.send("GET", "/apis", "", "Authorization", "").code())
                .isEqualTo(401);
        assertThat(server.client
                        .send("GET", "/version", "", "Authorization", "")
                        .code())
                .isEqualTo(200);
        for (Access access : List.of(Access.READ_ONLY, Access.FULL)) {
            try (var viewer = client(access.text(), access, false)) {
                assertThat(viewer.get(MAPS).code()).isEqualTo(200);
                for (String path : List.of(
                        "secrets",
                        "secrets?watch=1",
                        "secrets/s",
                        "pods/p/log",
                        "pods/p/exec",
                        "pods/p/attach",
                        "pods/p/portforward")) {
                    assertThat(viewer.get("/api/v1/namespaces/default/" + path).code())
                            .as(path)
                            .isEqualTo(403);
                }
                assertThat(viewer.send("POST", MAPS, map("a", "1").toString()).code())
                        .isEqualTo(403);
                assertThat(viewer.send("DELETE", MAPS, "").code()).isEqualTo(403);
            }
        }
    }

    @Test
    void a_tenant_stays_within_its_namespaces_and_cannot_change_their_quotas() throws Exception {
        GarbageCollector.ensureNamespace(server.writes, "shop");
        try (var tenant = client("tenant", Access.FULL, true, "shop")) {
            String own = "/api/v1/namespaces/shop";
            tenant.send("POST", own + "/configmaps", "{\"metadata\":{\"name\":\"a\"}}")
                    .ok();
            tenant.get(own).ok();
            tenant.get(own + "/resourcequotas").ok();
            for (String path : List.of(
                    MAPS, "/api/v1/configmaps", "/api/v1/secrets?watch=1", "/api/v1/nodes", "/api/v1/namespaces")) {
                assertThat(tenant.get(path).code()).as(path).isEqualTo(403);
            }
            assertThat(tenant.send("POST", own + "/configmaps", map("b", "1").toString())
                            .code())
                    .isEqualTo(400);
            assertThat(tenant.send("DELETE", own + "/resourcequotas", "").code())
                    .isEqualTo(403);
            assertThat(tenant.send("DELETE", own, "").code()).isEqualTo(403);
            assertThat(server.store.list(Kind.CONFIG_MAP, "default")).isEmpty();
        }
    }

    @Test
    void a_watch_ends_when_its_client_leaves_or_its_token_is_revoked() throws Exception {
        try (BufferedReader events = server.client.lines(MAPS + "?watch=1")) {
            server.writes.upsert(map("a", "1"));
            assertThat(events.readLine()).contains("ADDED");
        }
        await().until(() -> server.server.watches() == 0);

        try (var viewer = client("viewer", Access.READ_ONLY, false);
                BufferedReader events = viewer.lines(MAPS + "?watch=1")) {
            assertThat(events.readLine()).contains("ADDED");
            server.tokens.revoke("viewer");
            assertThatThrownBy(events::readLine).isInstanceOf(IOException.class);
            await().until(() -> server.server.watches() == 0);
        }
    }

    @Test
    void a_stalled_watcher_delays_nobody_and_is_told_that_it_fell_behind() throws Exception {
        try (Socket stalled = server.client.connect(MAPS + "?watch=1", "Connection: close")) {
            assertThat(stalled.getInputStream().read())
                    .as("the response has begun")
                    .isEqualTo('H');
            String large = "x".repeat(200_000);
            try (BufferedReader prompt = server.client.lines(MAPS + "?watch=1&fieldSelector=metadata.name=last")) {
                for (int i = 0; i < 100; i++) {
                    server.writes.upsert(map("large", large + i));
                }
                server.writes.upsert(map("last", "1"));
                assertThat(prompt.readLine()).contains("\"last\"");
            }
            // More than twice the history, because the watcher may stall with a copy of all of it.
            for (int i = 0; i < 9000; i++) {
                server.writes.upsert(map("small", "" + i));
            }
            String received = new String(stalled.getInputStream().readAllBytes(), UTF_8);
            assertThat(received.substring(received.lastIndexOf("{\"type\"")))
                    .contains("ERROR", "\"code\":410", "Expired");
        }
    }

    @Test
    void an_upgraded_connection_carries_bytes_both_ways_until_its_token_is_revoked() throws Exception {
        server.writes.upsert(Kind.POD.newObject("default", "p"));
        try (Socket socket = server.client.connect(
                "/api/v1/namespaces/default/pods/p/exec", "Connection: Upgrade", "Upgrade: echo")) {
            var head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) socket.getInputStream().read());
            }
            assertThat(head).startsWith("HTTP/1.1 101").contains("Upgrade: echo");
            byte[] sent = new byte[1 << 20];
            new Random(1).nextBytes(sent);
            try (var threads = Executors.newSingleThreadExecutor()) {
                Future<byte[]> echo =
                        threads.submit(() -> socket.getInputStream().readNBytes(sent.length));
                socket.getOutputStream().write(sent);
                assertThat(echo.get()).isEqualTo(sent);
            }
            server.tokens.revoke("admin");
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void malformed_requests_get_a_status_and_change_nothing() throws Exception {
        server.writes.upsert(map("a", "1"));
        long revision = server.store.revision();
        assertThat(server.client
                        .send("POST", MAPS, map("big", "x".repeat(4 << 20)).toString())
                        .code())
                .isEqualTo(413);
        for (String body : List.of("", "[", "[]", "{\"data\":" + "[".repeat(100_000), "{\"metadata\":1}")) {
            assertThat(server.client.send("POST", MAPS, body).code()).isIn(400, 422);
        }
        for (String options :
                List.of("{\"dryRun\":\"All\"}", "{\"dryRun\":[1]}", "{\"preconditions\":{\"resourceVersion\":1}}")) {
            assertThat(server.client.send("DELETE", MAPS + "/a", options).code())
                    .as(options)
                    .isEqualTo(400);
        }
        for (String query :
                List.of("limit=x", "continue=x", "labelSelector=a+in+(", "fieldSelector=data", "resourceVersion=x")) {
            assertThat(server.client.get(MAPS + "?" + query).json().getString("reason"))
                    .as(query)
                    .isEqualTo("BadRequest");
        }
        assertThat(server.client
                        .send("DELETE", "/api/v1/namespaces/default/events/e", "")
                        .code())
                .isEqualTo(405);
        assertThat(server.store.revision()).isEqualTo(revision);
    }

    @Test
    void a_watch_is_also_a_websocket_with_one_event_a_message() throws Exception {
        server.writes.upsert(map("a", "1"));
        BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        var socket = server.client.webSocket(MAPS + "?watch=1", messages::add);
        server.writes.upsert(map("a", "2"));
        assertThat(JsonObject.parse(messages.take()).text("object", "metadata", "name"))
                .isEqualTo("a");
        server.writes.upsert(map("b", "1"));
        await().until(() -> messages.stream()
                .anyMatch(event -> JsonObject.parse(event)
                        .text("object", "metadata", "name")
                        .equals("b")));
        socket.sendClose(1000, "").join();
        await().until(() -> server.server.watches() == 0);
    }

    @Test
    void bookmarks_mark_the_end_of_the_initial_events_and_the_version_to_resume_from() throws Exception {
        long version = Metadata.version(server.writes.upsert(map("a", "1")));
        server.writes.upsert(Kind.LEASE.newObject("default", "unrelated"));
        String watch = MAPS + "?watch=1&timeoutSeconds=1&allowWatchBookmarks=true&sendInitialEvents=true";
        List<JsonObject> events =
                server.client.get(watch).body().lines().map(JsonObject::parse).toList();

        assertThat(events).extracting(event -> event.text("type")).containsExactly("ADDED", "BOOKMARK", "BOOKMARK");
        assertThat(Metadata.annotations(events.get(1).child("object")))
                .containsEntry("k8s.io/initial-events-end", "true");
        assertThat(Metadata.version(events.getLast().child("object"))).isGreaterThan(version);
    }

    @Test
    void a_response_to_a_request_whose_body_is_unread_announces_the_end_of_the_connection() throws Exception {
        try (Socket socket = server.client.connect("/api/v1/widgets", "Content-Length: 10")) {
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 404")
                    .contains("Connection: close");
        }
    }
}
