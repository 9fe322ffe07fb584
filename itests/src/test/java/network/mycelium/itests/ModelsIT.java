package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.NodeProcess.Answer;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.wire.ProtoWriter;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The component `models` on real nodes, whose Maven is offline.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("telemetry")
class ModelsIT {
    private static final String COORDINATES = "com.microsoft.onnxruntime:onnxruntime:1.29.0";
    private static final String JAR = "com/microsoft/onnxruntime/onnxruntime/1.29.0/onnxruntime-1.29.0.jar";

    @TempDir
    Path temp;

    private TestNetwork network;

    @BeforeEach
    void configure() throws IOException {
        Path settings = Files.writeString(
                temp.resolve("settings.xml"),
                "<settings><offline>true</offline><localRepository>%s</localRepository></settings>"
                        .formatted(temp.resolve("maven")));
        network = new TestNetwork(temp).set("network.mycelium.repository.maven", "settings = " + settings);
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    private Path runtime() throws IOException, InterruptedException {
        Path local = Path.of(System.getProperty("user.home"), ".m2/repository", JAR);
        return Files.exists(local)
                ? local
                : MavenCentral.fetch(List.of(COORDINATES), temp.resolve("fetched"))
                        .get(COORDINATES);
    }

    /// A model that applies an operator to rows of two numbers. The field numbers are those of `onnx.proto`.
    private String onnx(String operator) throws IOException {
        ProtoWriter shape = new ProtoWriter()
                .message(1, new ProtoWriter().text(2, "rows"))
                .message(1, new ProtoWriter().varint(1, 2));
        ProtoWriter type =
                new ProtoWriter().message(1, new ProtoWriter().varint(1, 1).message(2, shape));
        ProtoWriter graph = new ProtoWriter()
                .message(1, new ProtoWriter().text(1, "x").text(2, "y").text(4, operator))
                .text(2, "graph")
                .message(11, new ProtoWriter().text(1, "x").message(2, type))
                .message(12, new ProtoWriter().text(1, "y").message(2, type));
        ProtoWriter model =
                new ProtoWriter().varint(1, 8).message(7, graph).message(8, new ProtoWriter().varint(2, 17));
        return file(operator + ".onnx", model.toBytes());
    }

    private String file(String name, byte[] content) throws IOException {
        return Files.write(temp.resolve(name), content).toString();
    }

    private static Answer model(NodeProcess node, String... words) throws IOException {
        return node.send(Stream.concat(Stream.of("model"), Stream.of(words)).toArray(String[]::new));
    }

    private static String out(NodeProcess node, String... words) throws IOException {
        return model(node, words).ok().out();
    }

    private static JSONObject run(NodeProcess node, String data) throws IOException {
        return new JSONObject(out(node, "run", "pump", "--data", data, "--json"));
    }

    private static void assertRefused(Answer answer, String... message) {
        assertThat(answer.err()).contains(message);
        assertThat(answer.exit()).isNotZero();
    }

    private static void awaitAlias(NodeProcess node, int live, int split) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(node, "model", "list"))
                        .anyMatch(row -> row.optInt("live") == live && row.getInt("split") == split));
    }

    private static List<ProcessHandle> workers(NodeProcess node) {
        return ProcessHandle.of(node.pid())
                .orElseThrow()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("WorkerMain"))
                .toList();
    }

    @Test
    void a_model_is_added_run_split_promoted_rolled_back_and_removed_in_a_network() throws Exception {
        List<NodeProcess> all = network.network(2);
        NodeProcess founder = all.getFirst();
        NodeProcess member = all.getLast();
        direct(founder, "models");
        all.forEach(node -> awaitActive(node, "models"));
        assertThat(out(member, "status")).contains("not downloaded yet");

        addWithRuntimeFromMaven(founder);
        awaitAlias(member, 1, 0);
        Answer first = model(member, "run", "pump", "--data", "[[1, -2]]").ok();
        assertThat(first.out()).isEqualTo("{\"y\":[[-1.0,2.0]]}\n");
        assertThat(first.err()).contains("Version 1 of pump ran as job");
        refuseBadInput(member);

        // Any job can be the parent.
        String job = run(member, "[1,2]").getString("job");
        JSONObject second = new JSONObject(
                out(founder, "add", "pump", onnx("Abs"), "--from", "job:" + job, "--message", "Retrained", "--json"));
        assertThat(founder.send("lineage", "show", second.getString("id"), "--json")
                        .ok()
                        .out())
                .contains(job);
        assertThat(out(founder, "list", "pump")).containsPattern("(?s)2 .*Retrained.*1 +live");
        splitPromoteAndRollBack(founder, member);
        runOnSharedCapacity(founder, member);

        assertRefused(model(founder, "remove", "pump", "--json"), "--yes");
        out(founder, "remove", "pump", "--yes");
        assertThat(founder.send("ipfs", "pin", "ls").ok().out()).doesNotContain(second.getString("content"));
        await().atMost(SOON).until(() -> rows(member, "model", "list").isEmpty());
        assertRefused(model(member, "run", "pump", "--data", "[1,2]"), "There is no model");
        removeComponent(founder, all);
    }

    private void addWithRuntimeFromMaven(NodeProcess founder) throws Exception {
        assertRefused(model(founder, "add", "pump", onnx("Neg")), "model runtime install onnxruntime-1.29.0.jar");
        assertThat(founder.send("node", "health").toString()).contains("ONNX Runtime 1.29.0 is unavailable");
        assertRefused(model(founder, "runtime", "install", onnx("Neg")), "its SHA-256 is");

        Path jar = temp.resolve("maven").resolve(JAR);
        Files.createDirectories(jar.getParent());
        Files.copy(runtime(), jar);
        assertThat(out(founder, "add", "pump", onnx("Neg")))
                .contains("Added version 1 of pump. It is live.", "Inputs:  x: float32[?,2]");
        assertThat(founder.send("node", "health").toString()).doesNotContain("ONNX Runtime");
        // The member can now get the runtime only from the founder.
        Files.delete(jar);
        assertThat(out(founder, "add", "pump", onnx("Neg"))).contains("Unchanged since version 1");
    }

    private void refuseBadInput(NodeProcess node) throws IOException {
        byte[] truncated = Arrays.copyOf(Files.readAllBytes(Path.of(onnx("Neg"))), 30);
        assertRefused(model(node, "add", "pump", file("cut.onnx", truncated)), "cut.onnx. The file is damaged");
        assertRefused(model(node, "add", "pump", file("empty.onnx", new byte[0])), "expected an ONNX file");
        assertRefused(model(node, "run", "pump", "--data", "[[1,2,3]]"), "the model expects [?,2]");
        assertRefused(model(node, "run", "pump", "--data", "[[1,\"a\"]]"), "line 1, column 5", "float32");
        assertRefused(model(node, "run", "pump", "--input", file("large.json", new byte[5 << 20])), "more than");
        assertRefused(model(node, "run", "pump"), "--input FILE or --data JSON");
        assertThat(rows(node, "model", "list", "pump")).hasSize(1);
        String saved = "{\r\n  \"x\": [[1, -2]]\r\n}\r\n";
        for (byte[] variant : List.of(("\uFEFF" + saved).getBytes(UTF_8), saved.getBytes(UTF_16))) {
            assertThat(out(node, "run", "pump", "--input", file("saved.json", variant)))
                    .isEqualTo("{\"y\":[[-1.0,2.0]]}\n");
        }
    }

    private static void splitPromoteAndRollBack(NodeProcess founder, NodeProcess member) throws IOException {
        assertThat(out(founder, "promote", "pump", "--split", "50")).contains("Version 2 gets 50 % of the inputs");
        awaitAlias(member, 1, 50);
        List<Integer> versions = new ArrayList<>();
        for (int i = 1; i <= 30; i++) {
            JSONObject result = run(member, "[%d,0]".formatted(i));
            versions.add(result.getInt("version"));
            assertThat(((Number) result.query("/outputs/y/0/0")).intValue())
                    .isEqualTo(versions.getLast() == 1 ? -i : i);
        }
        assertThat(versions).contains(1, 2);
        assertThat(run(founder, "[1,0]").getInt("version")).isEqualTo(versions.getFirst());
        assertThat(member.metric("mycelium_models_inferences_total")).isGreaterThan(30);

        out(founder, "promote", "pump");
        awaitAlias(member, 2, 0);
        assertThat(out(member, "rollback", "pump")).isEqualTo("Version 1 of pump is live.\n");
        awaitAlias(founder, 1, 0);
        assertThat(out(founder, "run", "pump", "--data", "[1,-2]", "--version", "2"))
                .isEqualTo("{\"y\":[[1.0,2.0]]}\n");
    }

    private static void runOnSharedCapacity(NodeProcess founder, NodeProcess member) throws IOException {
        direct(founder, "market");
        awaitActive(founder, "market");
        awaitActive(member, "market");
        member.send("market", "share", "--cpus", "1", "--memory", "512").ok();
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(founder.send("job", "runners").ok().out()).contains("512 MiB"));
        double before = member.metric("mycelium_models_runs_total");
        assertThat(run(founder, "[3,4]").getJSONObject("outputs").toString()).isEqualTo("{\"y\":[[-3,-4]]}");
        assertThat(member.metric("mycelium_models_runs_total")).isEqualTo(before + 1);
    }

    private static void removeComponent(NodeProcess founder, List<NodeProcess> all) throws IOException {
        founder.send("network", "undirect", "models").ok();
        for (NodeProcess node : all) {
            JvmContent.awaitGone(node, "telemetry.models");
            assertThat(workers(node)).isEmpty();
            try (Stream<Path> files = Files.walk(node.home)) {
                assertThat(files.map(Path::toString).filter(name -> name.contains("onnxruntime")))
                        .isEmpty();
            }
        }
    }

    @Test
    void an_offline_node_takes_the_runtime_from_a_file_and_keeps_it_and_its_models_after_a_kill() throws Exception {
        NodeProcess node = offlineNode();
        out(node, "add", "pump", onnx("Neg"));
        run(node, "[1,2]");
        ProcessHandle worker = workers(node).getFirst();
        ProcessHandle.of(node.pid()).orElseThrow().destroyForcibly();
        await().until(() -> !worker.isAlive() && !node.isAlive());

        NodeProcess restarted = network.add(NodeProcess.start(node.home));
        awaitActive(restarted, "models");
        assertThat(out(restarted, "run", "pump", "--data", "[1,2]")).isEqualTo("{\"y\":[[-1.0,-2.0]]}\n");
    }

    private NodeProcess offlineNode() throws Exception {
        NodeProcess node = network.node("offline");
        node.send("component", "load", "models").ok();
        assertThat(out(node, "runtime", "install", runtime().toString())).contains("1.29.0 is installed");
        return node;
    }

    @Test
    void the_dashboard_promotes_a_version_which_an_http_client_then_runs() throws Exception {
        assumeTrue(Browser.program().isPresent(), "Chromium is missing");
        NodeProcess node = offlineNode();
        out(node, "add", "pump", onnx("Neg"));
        out(node, "add", "pump", onnx("Abs"), "--message", "<b>Retrained</b>");
        HttpAccess http = HttpAccess.open(node, "dashboard", "operator");
        try (var browser = new Browser(temp.resolve("browser"))) {
            browser.open(http.dashboard());
            browser.awaitText("ONNX Runtime", "pump");
            var page = new DashboardPage(browser);
            page.follow("models", "pump");
            browser.awaitText("<b>Retrained</b>");
            page.click("#model-versions tbody tr", "Promote");
            page.confirm(Map.of("split", "100"), "Promote", "Version 2 will get 100 % of the inputs");
            awaitAlias(node, 2, 0);
        }
        JSONObject request = new JSONObject().put("words", List.of("pump")).put("options", Map.of("data", "[1,-2]"));
        assertThat(http.post("/api/v1/model/run", request).body()).contains("\"outputs\":{\"y\":[[1");
    }

    @Test
    void models_of_scikit_learn_give_the_outputs_that_scikit_learn_gives() throws Exception {
        Path script = ForeignPeers.checkout().resolve("itests/peers/sklearn/export.py");
        Path log = temp.resolve("export.log");
        var export = new ProcessBuilder("python3", script.toString(), temp.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        export.environment().put("PYTHONPATH", ForeignPeers.sklearn().toString());
        assertThat(export.start().waitFor()).as("%s", Files.readString(log)).isZero();

        NodeProcess node = offlineNode();
        for (String name : List.of("kmeans", "isolation", "linear", "classifier")) {
            out(node, "add", name, temp.resolve(name + ".onnx").toString());
            String outputs = out(
                    node, "run", name, "--input", temp.resolve(name + ".json").toString());
            String expected = Files.readString(temp.resolve(name + ".expected"));
            assertClose(name, new JSONObject(outputs).toMap(), new JSONObject(expected).toMap());
        }
    }

    private static void assertClose(String path, Object actual, Object expected) {
        if (actual instanceof Map<?, ?> map && expected instanceof Map<?, ?> other) {
            assertThat(map.keySet()).as(path).isEqualTo(other.keySet());
            map.forEach((key, value) -> assertClose(path + "/" + key, value, other.get(key)));
        } else if (actual instanceof List<?> list && expected instanceof List<?> other) {
            assertThat(list).as(path).hasSameSizeAs(other);
            for (int i = 0; i < list.size(); i++) {
                assertClose(path + "/" + i, list.get(i), other.get(i));
            }
        } else if (actual instanceof Number number && expected instanceof Number other) {
            assertThat(number.doubleValue()).as(path).isCloseTo(other.doubleValue(), within(1e-4));
        } else {
            assertThat(actual).as(path).isEqualTo(expected);
        }
    }
}
