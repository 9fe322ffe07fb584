package network.mycelium.kubernetes.provider.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import network.mycelium.containers.LogOptions;
import network.mycelium.containers.Replicas;
import network.mycelium.https.TokenGrant;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.Deed;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.store.MemoryStore;
import network.mycelium.kubernetes.core.workload.PodReplicas;
import network.mycelium.kubernetes.provider.server.TestApiServer;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.node.login.LoginPlace.Screen;
import network.mycelium.testkit.NodeProcess.Answer;
import network.mycelium.testkit.kubernetes.Kubectl;
import network.mycelium.testkit.kubernetes.KubernetesClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The real kubectl against the real server, with a replica of the test.
@Tag("slow")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReplicaStreamsTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String PODS = "/api/v1/namespaces/default/pods/";
    private static final int SLOTS = 32;

    @TempDir
    Path temp;

    private final List<Deed> audit = new CopyOnWriteArrayList<>();
    private final List<Process> clients = new ArrayList<>();
    private final Semaphore slots = new Semaphore(SLOTS);
    private LocalReplica replica;
    private TestApiServer server;

    @BeforeEach
    void start() throws Exception {
        replica = new LocalReplica(Files.createDirectories(temp.resolve("pod")));
        var streams = new ReplicaStreams(
                Fakes.of(Replicas.class, Map.of("find", given -> List.of(replica.handle((String) given.getFirst())))),
                Fakes.of(
                        NetworkIdentity.class,
                        Map.of("note", Fakes.doing(given -> audit.add((Deed) given.getFirst())))),
                slots);
        server = new TestApiServer(temp.resolve("client"), new MemoryStore(), WritePolicy.NONE, streams);
        addPod("web", "web/1", "Running");
        addPod("new", "", "Pending");
        addPod("done", "done/1", "Succeeded");
        addPod("foreign", "db.shop/1", "Running");
    }

    private void addPod(String name, String selector, String phase) {
        server.writes.upsert(JsonObject.parse("""
                {"apiVersion": "v1", "kind": "Pod",
                 "metadata": {"name": "%s", "namespace": "default", "annotations": {"%s": "%s"}},
                 "spec": {"containers": [{"name": "app", "stdin": true}, {"name": "side"}]},
                 "status": {"phase": "%s"}}""".formatted(name, PodReplicas.REPLICA, selector, phase)));
    }

    @AfterEach
    void stop() throws InterruptedException {
        clients.forEach(Process::destroyForcibly);
        try {
            await().atMost(SOON).until(() -> slots.availablePermits() == SLOTS);
            await().atMost(SOON).until(() -> replica.processes.stream().noneMatch(Process::isAlive));
        } finally {
            server.close();
        }
    }

    private Process launch(ProcessBuilder command) throws IOException {
        clients.add(command.start());
        return clients.getLast();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubectl-1.31", "kubectl-1.34"})
    void logs_are_selected_limited_and_followed_until_the_client_leaves(String version) throws Exception {
        Kubectl kubectl = server.program(version);
        assertThat(kubectl.run("logs", "web", "-c", "side", "--tail=5", "--since-time=2026-01-02T03:04:05Z")
                        .ok()
                        .out())
                .isEqualTo("log of web/1+side\n");
        assertThat(replica.logRequests)
                .containsExactly(new LogOptions(5, Optional.of(Instant.parse("2026-01-02T03:04:05Z")), false));
        assertThat(kubectl.run("logs", "web", "-f", "--limit-bytes=6").ok().out())
                .isEqualTo("log of");

        BufferedReader lines = launch(kubectl.command("logs", "web", "-f")).inputReader(UTF_8);
        assertThat(lines.readLine()).isEqualTo("log of web/1");
        replica.newLines.add("later\n");
        assertThat(lines.readLine()).isEqualTo("later");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubectl-1.31", "kubectl-1.34"})
    void exec_carries_input_output_errors_and_the_exit_code(String version) throws Exception {
        Kubectl kubectl = server.program(version);
        Answer answer = kubectl.runWithInput(
                "größer\n",
                "exec",
                "-i",
                "web",
                "-c",
                "app",
                "--",
                "sh",
                "-c",
                "cat; echo \"$0\" >&2; exit 7",
                "a&b=c d");

        assertThat(answer).isEqualTo(new Answer(7, "größer\n", "a&b=c d\ncommand terminated with exit code 7\n"));
        assertThat(audit)
                .containsExactly(
                        new Deed("admin", "", "kubernetes", "exec pods/default/web: sh", "started"),
                        new Deed("admin", "", "kubernetes", "exec pods/default/web: sh", "exit 7"));
        assertThat(kubectl.run("exec", "web", "--", "cat").ok().out())
                .as("without input")
                .isEmpty();
        assertThat(kubectl.run("exec", "web", "--", "/no/program").err())
                .contains("Internal error occurred", "/no/program");
        assertThat(kubectl.runWithInput("typed\n", "attach", "-qi", "web", "-c", "app")
                        .ok()
                        .out())
                .isEqualTo("typed\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubectl-1.31", "kubectl-1.34"})
    void a_terminal_has_the_size_of_the_client_and_follows_it(String version) throws Exception {
        Kubectl kubectl = server.program(version);
        Path device = temp.resolve("tty");
        String line = "tty >%s; stty cols 100 rows 30; exec %s exec -it web -c app -- head -c 1"
                .formatted(device, kubectl.program());
        Process client =
                launch(kubectl.command().command("script", "--quiet", "--return", "--command", line, "/dev/null"));
        await().atMost(SOON).until(() -> !replica.screens.isEmpty());
        assertThat(replica.screens.getFirst()).isEqualTo(new Screen("xterm", 100, 30));

        // kubectl sends the first size before it watches for changes.
        int[] columns = {100};
        await().atMost(SOON).until(() -> {
            new ProcessBuilder("stty", "-F", Files.readString(device).strip(), "cols", "" + ++columns[0])
                    .start()
                    .waitFor();
            return replica.screens.getLast().columns() > 100;
        });
        client.getOutputStream().write('q');
        client.getOutputStream().flush();
        assertThat(client.waitFor()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubectl-1.31", "kubectl-1.34"})
    void cp_copies_a_large_file_in_both_directions(String version) throws Exception {
        Kubectl kubectl = server.program(version);
        Path original = Files.write(temp.resolve("original"), randomBytes(3 << 20, 1));

        kubectl.run("cp", original.toString(), "web:copy").ok();
        kubectl.run("cp", "web:copy", temp.resolve("returned").toString()).ok();

        assertThat(Files.mismatch(original, temp.resolve("pod/copy"))).isEqualTo(-1);
        assertThat(Files.mismatch(original, temp.resolve("returned"))).isEqualTo(-1);
    }

    private static byte[] randomBytes(int length, int seed) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    @Test
    void a_program_that_reads_nothing_ends_when_its_client_is_killed() throws Exception {
        launch(server.program("kubectl-1.34")
                .command("exec", "-i", "web", "--", "sleep", "1000")
                .redirectInput(Path.of("/dev/zero").toFile()));
        await().atMost(SOON).until(() -> !replica.processes.isEmpty());

        clients.getFirst().destroyForcibly();

        await().atMost(SOON).until(() -> audit.size() == 2);
        assertThat(audit.getLast().outcome()).isEqualTo("cancelled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubectl-1.31", "kubectl-1.34"})
    void port_forward_carries_concurrent_connections_and_reports_a_closed_port(String version) throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var echo = new ServerSocket(0, 50, loopback)) {
            replica.ports = Map.of(80, echo.getLocalPort());
            Process client =
                    launch(server.program(version).command("port-forward", "--address=127.0.0.1", "web", ":80", ":81"));
            int open = localPort(client);
            int closed = localPort(client);

            List<Callable<Boolean>> exchanges = IntStream.range(0, 8)
                    .<Callable<Boolean>>mapToObj(seed -> () -> {
                        byte[] request = randomBytes(300_000, seed);
                        try (var socket = new Socket(loopback, open)) {
                            var _ = threads.submit(() -> answer(echo));
                            socket.getOutputStream().write(request);
                            socket.shutdownOutput();
                            return Arrays.equals(
                                    request, socket.getInputStream().readAllBytes());
                        }
                    })
                    .toList();
            assertThat(threads.invokeAll(exchanges)).map(Future::resultNow).containsOnly(true);
            await().atMost(SOON).until(() -> slots.availablePermits() == SLOTS - 1);

            try (var socket = new Socket(loopback, closed)) {
                assertThat(socket.getInputStream().read()).isEqualTo(-1);
            }
            assertThat(client.errorReader(UTF_8).readLine()).contains("error forwarding port 81: Connection refused");
            assertThat(audit).extracting(Deed::details).containsExactly("port-forward pods/default/web");
        }
    }

    private static int localPort(Process client) throws IOException {
        return Integer.parseInt(client.inputReader(UTF_8).readLine().replaceAll(".*:| ->.*", ""));
    }

    /// Returns a request once it has ended.
    private static Void answer(ServerSocket echo) throws IOException {
        try (Socket socket = echo.accept()) {
            socket.getOutputStream().write(socket.getInputStream().readAllBytes());
            return null;
        }
    }

    @Test
    void an_invalid_request_gets_a_status_that_says_why() throws Exception {
        Map<String, String> messages = Map.of(
                "web/log", "a container name must be specified for pod web, choose one of: [app side]",
                "web/log?container=db", "container db is not valid for pod web",
                "web/log?container=app&tailLines=-2", "invalid tailLines",
                "web/log?container=app&timestamps=true", "timestamps are not supported",
                "web/log?container=app&previous=true", "previous terminated container",
                "new/log?container=app", "is waiting to start",
                "foreign/log?container=app", "is waiting to start",
                "done/exec?container=app&stdout=1&command=ls", "is terminated",
                "web/exec?container=app&stdout=1", "at least one command",
                "web/exec?container=app&stdout=1&command=ls", "kubectl 1.31 or newer");
        for (var expected : messages.entrySet()) {
            KubernetesClient.Reply reply = server.client.get(PODS + expected.getKey());
            assertThat(reply.code()).as(expected.getKey()).isEqualTo(400);
            assertThat(reply.json().getString("message")).contains(expected.getValue());
        }
        await().atMost(SOON).until(() -> slots.tryAcquire(SLOTS));
        assertThat(server.client.get(PODS + "web/log?container=app").code()).isEqualTo(429);
        slots.release(SLOTS);
        assertThat(replica.logRequests).isEmpty();
    }

    @Test
    void streams_require_an_operator_token_for_the_namespace() throws Exception {
        for (TokenGrant grant : List.of(
                new TokenGrant("viewer", Access.READ_ONLY, false, List.of()),
                new TokenGrant("unsigned", Access.FULL, false, List.of()),
                new TokenGrant("tenant", Access.FULL, true, List.of("shop")))) {
            try (var client = new KubernetesClient(server.kubeconfig(grant))) {
                for (String stream : List.of("log", "exec", "attach", "portforward")) {
                    assertThat(client.get(PODS + "web/" + stream).code())
                            .as("%s %s", grant.name(), stream)
                            .isEqualTo(403);
                }
            }
        }
    }

    @Test
    void an_oversized_frame_closes_the_session_and_ends_its_program() throws Exception {
        try (Socket socket = server.client.connect(
                PODS + "web/exec?container=app&stdin=1&stdout=1&command=cat",
                "Upgrade: websocket",
                "Connection: Upgrade",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
                "Sec-WebSocket-Protocol: other, v4.channel.k8s.io")) {
            await().atMost(SOON).until(() -> !replica.processes.isEmpty());
            socket.getOutputStream().write(HexFormat.of().parseHex("82ff7fffffffffffffff"));
            InputStream in = socket.getInputStream();
            var head = new StringBuilder();
            while (!head.toString().endsWith("\r\n\r\n")) {
                head.append(new String(in.readNBytes(1), ISO_8859_1));
            }

            assertThat(head).startsWith("HTTP/1.1 101").contains("Sec-WebSocket-Protocol: v4.channel.k8s.io");
            assertThat(HexFormat.of().formatHex(in.readNBytes(7))).isEqualTo("820101" + "880203ea");
        }
    }
}
