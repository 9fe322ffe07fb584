package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Streams on two nodes. curl is the HTTP client of the founder.
@Tag("telemetry")
class StreamsIT {
    private static final Path CURL = Path.of("/usr/bin/curl");

    @TempDir
    static Path temp;

    private static TestNetwork network;
    private static NodeProcess founder;
    private static NodeProcess member;
    private static String reader;
    private static String writer;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(Files.isExecutable(CURL), "curl is not installed");
        network = new TestNetwork(temp).set("network.mycelium.http", "port = 0");
        List<NodeProcess> all = network.network(2);
        founder = all.get(0);
        member = all.get(1);
        for (NodeProcess node : all) {
            node.send("component", "load", "telemetry").ok();
            node.send("stream", "list").ok();
        }
        founder.send("component", "load", "http").ok();
        reader = token("reader", "read-only");
        writer = token("writer", "standard");
        await().until(() -> request(reader, "absent").contains("There is no stream"));
    }

    @AfterAll
    static void stop() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static String token(String name, String access) throws IOException {
        return new JSONObject(founder.send("http", "token", "new", name, "--access", access, "--json")
                        .ok()
                        .out())
                .getString("token");
    }

    /// A process whose output goes to a file.
    private record Client(Process process, Path output) implements AutoCloseable {
        static Client start(List<String> command) throws IOException {
            Path output = Files.createTempFile(temp, "client", ".txt");
            return new Client(
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start(),
                    output);
        }

        String text() throws IOException {
            return Files.readString(output);
        }

        void awaitText(String text) {
            await().untilAsserted(() -> assertThat(text()).contains(text));
        }

        String finish() throws IOException {
            await().until(() -> !process.isAlive());
            return text();
        }

        List<JSONObject> events() throws IOException {
            return text().lines()
                    .filter(line -> line.startsWith("data: "))
                    .map(line -> new JSONObject(line.substring("data: ".length())))
                    .toList();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    private static Client curl(String token, String target, String... options) throws IOException {
        String url = "http://127.0.0.1:%s/api/v1/streams/%s"
                .formatted(Files.readString(founder.home.resolve("run/http-port")), target);
        List<String> command = new ArrayList<>(List.of(CURL.toString(), "-sSN", "--noproxy", "*", url));
        command.addAll(List.of("-w", " %{http_code}", "-H", "Authorization: Bearer " + token));
        command.addAll(List.of(options));
        return Client.start(command);
    }

    /// Returns the body and the status.
    private static String request(String token, String target, String... options) throws IOException {
        try (Client client = curl(token, target, options)) {
            return client.finish();
        }
    }

    private static String post(String target, byte[] body) throws IOException {
        Path file = Files.write(Files.createTempFile(temp, "body", ""), body);
        return request(writer, target, "--data-binary", "@" + file);
    }

    private static Client command(NodeProcess node, String... words) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(NodeProcess.dist().resolve("mycelium").toString(), "--home", node.home.toString()));
        command.addAll(List.of(words));
        return Client.start(command);
    }

    @Test
    void payloads_arrive_intact_as_events_and_last_event_id_resumes() throws Exception {
        String lines = "a=1&b\r\n\nid: 99\ndata: Äpfel\n";
        assertThat(post("doors", lines.getBytes(UTF_8)))
                .isEqualTo("{\"stream\":\"doors\",\"offset\":1,\"count\":1} 200");
        try (Client events = curl(reader, "doors")) {
            events.awaitText("\"offset\":1");
            post("doors", new byte[] {-1, 0, '\n'});
            post("doors?lines=true", "x\r\ny".getBytes(UTF_8));
            events.awaitText("\"text\":\"y\"}");
            assertThat(events.events())
                    .extracting(event -> event.optString("text", event.optString("base64")))
                    .containsExactly(lines, "/wAK", "x", "y");
        }
        try (Client resumed = curl(reader, "doors?from=first", "-H", "Last-Event-ID: 3")) {
            resumed.awaitText("id: 4\ndata: ");
            founder.send("stream", "remove", "doors", "--yes").ok();
            assertThat(resumed.finish()).doesNotContain("\"offset\":3").contains("event: failed\n");
        }
        post("doors", "z".getBytes(UTF_8));
        try (Client late = curl(reader, "doors", "-H", "Last-Event-ID: 2")) {
            late.awaitText("id: 4\nevent: missed\ndata: {\"missed\":2,\"from\":3,\"to\":4}\n\nid: 5\n");
        }
    }

    @Test
    void invalid_requests_get_their_status_and_store_nothing() throws Exception {
        post("strict", new byte[256 << 10]);
        assertThat(post("strict", new byte[(256 << 10) + 1]))
                .contains("256 KiB")
                .endsWith(" 413");
        assertThat(post("strict?lines", "1\n".repeat(10_001).getBytes(UTF_8))).endsWith(" 413");
        assertThat(post("strict?lines", new byte[0])).endsWith(" 400");
        assertThat(post("Strict", new byte[1])).endsWith(" 400");
        assertThat(request(reader, "strict", "-d", "a")).endsWith(" 403");
        assertThat(request(writer, "strict", "-X", "DELETE")).endsWith(" 405");
        assertThat(request(reader, "strict?form=1"))
                .contains("expected from or node")
                .endsWith(" 400");
        assertThat(request(reader, "strict?node=nobody")).endsWith(" 404");
        assertThat(request(reader, "strict", "-H", "Last-Event-ID: x")).endsWith(" 400");
        assertThat(request(reader, "strict?from=3"))
                .contains("gets the offset 2")
                .endsWith(" 416");
    }

    @Test
    void a_response_ends_when_its_token_is_revoked() throws Exception {
        post("private", "before".getBytes(UTF_8));
        try (Client events = curl(token("guest", "read-only"), "private")) {
            events.awaitText("before");
            founder.send("http", "token", "revoke", "guest").ok();
            post("private", "after".getBytes(UTF_8));
            assertThat(events.finish()).doesNotContain("after");
        }
    }

    @Test
    void the_command_publishes_lines_as_they_arrive() throws Exception {
        founder.send("stream", "set", "log", "--priority", "low").ok();
        try (Client follower = command(member, "stream", "follow", "log", "--node", "founder", "--limit", "2");
                Client publisher = command(founder, "stream", "publish", "log")) {
            try (var input = publisher.process.getOutputStream()) {
                input.write("one\u001b[2J\n".getBytes(UTF_8));
                input.flush();
                follower.awaitText("1  one");
                input.write("two".getBytes(UTF_8));
            }
            assertThat(publisher.finish()).isEqualTo("Published 2 messages to log at offset 1.\n");
            assertThat(follower.finish()).isEqualTo("1  one\\u001b[2J\n2  two\n");
        }
    }

    @Test
    void the_readers_of_a_token_are_limited() throws Exception {
        post("crowded", new byte[1]);
        String token = token("crowd", "read-only");
        List<Client> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                clients.add(curl(token, "crowded"));
                clients.getLast().awaitText("data: ");
            }
            assertThat(request(token, "crowded")).contains("8 per token").endsWith(" 429");
        } finally {
            clients.forEach(Client::close);
        }
    }

    @Test
    void unloading_ends_local_readers_and_remote_ones_wait() throws Exception {
        founder.send("network", "on", "node1", "stream", "publish", "news", "one")
                .ok();
        try (Client local = command(member, "stream", "follow", "news");
                Client remote = command(founder, "stream", "follow", "news", "--node", "node1", "--limit", "2")) {
            local.awaitText("1  one");
            remote.awaitText("1  one");
            member.send("component", "unload", "telemetry").ok();
            local.finish();
            assertThat(local.process.exitValue()).isNotZero();
            remote.awaitText("Retrying from offset 2.");
            member.send("component", "load", "telemetry").ok();
            member.send("stream", "publish", "news", "two").ok();
            assertThat(remote.finish()).endsWith("2  two\n");
        }
    }

    @Test
    void acknowledged_messages_survive_sigkill_and_a_reader_resumes_by_itself() throws Exception {
        member.send("stream", "set", "orders").ok();
        Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
        try (Client events = curl(reader, "orders?node=node1")) {
            events.awaitText("id: 0");
            try (var publishers = Executors.newFixedThreadPool(3)) {
                for (String publisher : List.of("a", "b", "c")) {
                    publishers.execute(() -> publishUntilKilled(publisher, acknowledged));
                }
                try {
                    await().until(() -> acknowledged.size() > 100);
                } finally {
                    member.kill();
                }
            }
            member = network.node("node1");
            TestNetwork.awaitActive(member, "telemetry");
            int last = publish("last").getInt("offset");
            events.awaitText("\"text\":\"last\"}");
            assertThat(events.events())
                    .extracting(event -> event.getInt("offset"))
                    .isEqualTo(IntStream.rangeClosed(1, last).boxed().toList());
            List<String> stored = member.send("stream", "follow", "orders", "--no-wait")
                    .ok()
                    .out()
                    .lines()
                    .toList();
            assertThat(stored).containsAll(acknowledged);
            assertThat(events.events())
                    .extracting(event -> event.getInt("offset") + "  " + event.getString("text"))
                    .isEqualTo(stored);
        }
    }

    private static JSONObject publish(String text) throws IOException {
        NodeProcess.Answer answer = member.send("stream", "publish", "orders", text, "--json");
        if (answer.exit() != 0) {
            throw new IOException(answer.err());
        }
        return new JSONObject(answer.out());
    }

    private static void publishUntilKilled(String publisher, Queue<String> acknowledged) {
        try {
            for (int i = 0; member.isAlive(); i++) {
                acknowledged.add(publish(publisher + i).getInt("offset") + "  " + publisher + i);
            }
        } catch (IOException e) {
            System.getLogger(StreamsIT.class.getName()).log(System.Logger.Level.DEBUG, "the node is gone", e);
        }
    }
}
