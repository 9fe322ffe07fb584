package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.NodeProcess;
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

/// Capsules on three members and a stranger. The founder signed one job, and all members signed the same result.
@Tag("jobs")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LineageIT {
    @TempDir
    static Path temp;

    private static TestNetwork network;
    private static NodeProcess founder;
    private static NodeProcess oak;
    private static NodeProcess elm;
    private static NodeProcess stranger;
    private static String job;
    private static String result;

    @BeforeAll
    static void signResults() throws Exception {
        network = new TestNetwork(temp);
        List<NodeProcess> nodes = network.nodes("founder", "oak", "elm", "stranger");
        founder = nodes.getFirst();
        founder.send("network", "init", "first", "--no-recovery").ok();
        oak = network.join(founder, nodes.get(1), "oak");
        elm = network.join(founder, nodes.get(2), "elm");
        stranger = nodes.getLast();
        stranger.send("component", "load", "jobs").ok();
        network.publish(founder, ResultSigner.bundle());
        TestNetwork.direct(founder, "jobs");
        TestNetwork.direct(founder, ResultSigner.COMPONENT);
        for (NodeProcess member : List.of(founder, oak, elm)) {
            awaitComponents(member);
        }
        Files.createDirectories(temp.resolve("result/sub dir"));
        write("result/sub dir/zählung.json", "{\"words\": 2818}");
        job = out(founder, "signer", "job", write("count.wasm", "program"), write("books", "a book"));
        result = out(founder, "signer", "result", job, path("result"));
        for (NodeProcess runner : List.of(oak, elm)) {
            out(founder, "lineage", "show", out(runner, "signer", "result", job, path("result")));
        }
        out(founder, "network", "genesis", path("genesis.bin"));
    }

    private static void awaitComponents(NodeProcess member) {
        TestNetwork.awaitActive(member, "jobs");
        TestNetwork.awaitActive(member, ResultSigner.COMPONENT);
        List.of("founder", "oak", "elm").forEach(name -> TestNetwork.awaitAlive(member, name));
    }

    @AfterAll
    static void end() throws Exception {
        network.close();
    }

    private static String path(String name) {
        return temp.resolve(name).toString();
    }

    private static String write(String name, String text) throws Exception {
        return Files.writeString(temp.resolve(name), text).toString();
    }

    private static String out(NodeProcess node, String... words) throws Exception {
        return node.send(words).ok().out().strip();
    }

    private static String error(NodeProcess node, String... words) throws Exception {
        NodeProcess.Answer answer = node.send(words);
        assertThat(answer.exit()).as(answer.out()).isNotZero();
        return answer.err();
    }

    private static String commit(NodeProcess node, String text, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of("lineage", "commit", "notes", write("notes", text), "--json"));
        words.addAll(List.of(options));
        return new JSONObject(out(node, words.toArray(String[]::new))).getString("id");
    }

    private static void awaitVersions(NodeProcess node, int count) {
        await().atMost(SOON).until(() -> rows(node, "lineage", "log", "notes").size() == count);
    }

    @Test
    @Order(1)
    void a_file_is_traced_to_its_program_runners_and_inputs() throws Exception {
        assertThat(out(founder, "lineage", "of", path("result/sub dir/zählung.json")))
                .isEqualTo("zählung.json <- count.wasm on elm, founder, oak <- books/ (added by founder)");
        assertThat(out(founder, "lineage", "of", path("result"))).startsWith("result/ <- count.wasm");
        assertThat(error(founder, "lineage", "of", write("other", "other")))
                .contains("No task or version on this node produced");
        assertThat(error(founder, "lineage", "of", path("absent"))).contains("does not exist");
        assertThat(rows(founder, "lineage", "descendants", job)).hasSize(3);
        assertThat(out(founder, "lineage", "descendants", job, "--limit", "2")).contains("Only the first 2");
        assertThat(rows(oak, "lineage", "ancestors", result).getFirst().getString("id"))
                .isEqualTo(job);
    }

    @Test
    @Order(2)
    void an_archive_verifies_on_a_node_without_a_network() throws Exception {
        String proof = path("proof.seigr");
        out(founder, "job", "export", job, proof);
        assertThat(out(stranger, "job", "verify", proof, "--genesis", path("genesis.bin")))
                .isEqualTo("Valid: 4 capsules; 3 members of \"first\" signed the same result.");
        assertThat(error(stranger, "job", "verify", proof)).contains("--genesis");
        assertThat(error(stranger, "job", "verify", proof, "--genesis", write("foreign", "x")))
                .contains("another network");
        assertThat(error(stranger, "job", "verify", path("genesis.bin"))).contains("Invalid archive");
        assertThat(error(founder, "job", "export", job, proof)).contains("exists already");

        out(founder, "job", "export", result, path("data.seigr"), "--data");
        assertThat(out(oak, "job", "verify", path("data.seigr"))).contains("4 capsules with data");
        out(stranger, "ipfs", "dag", "import", path("data.seigr"));
        String output =
                (String) new JSONObject(out(founder, "lineage", "show", result, "--json")).query("/body/output");
        assertThat(out(stranger, "ipfs", "cat", output + "/sub dir/zählung.json"))
                .contains("2818");
    }

    @Test
    @Order(3)
    void an_archive_without_a_network_requires_its_signer() throws Exception {
        out(stranger, "job", "export", commit(stranger, "alone"), path("alone.seigr"));
        assertThat(error(founder, "job", "verify", path("alone.seigr"))).contains("is not a member");
        assertThat(out(founder, "job", "verify", path("alone.seigr"), "--signer", TestNetwork.peer(stranger)))
                .isEqualTo("Valid: 1 capsule; 1 trusted key signed the version.");
    }

    private static JSONObject check(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("python3", "itests/peers/capsules/check.py"));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command)
                .directory(ForeignPeers.checkout().toFile())
                .redirectError(temp.resolve("check.err").toFile())
                .redirectOutput(temp.resolve("check.out").toFile());
        builder.environment().put("PYTHONPATH", ForeignPeers.capsuleCheckers().toString());
        int exit = builder.start().waitFor();
        assertThat(exit).as(Files.readString(temp.resolve("check.err"))).isZero();
        return new JSONObject(Files.readString(temp.resolve("check.out")));
    }

    private static JSONObject export(String format) throws Exception {
        return new JSONObject(out(founder, "job", "export", result, path(format), "--format", format, "--json"));
    }

    @Test
    @Order(4)
    void other_libraries_accept_the_exports_and_the_vectors() throws Exception {
        String coseKey = export("cose").getString("key");
        String dsseKey = export("in-toto").getString("key");
        assertThat(export("prov").getInt("capsules")).isEqualTo(4);
        assertThat(check("cose", path("cose"), coseKey).getString("kind")).isEqualTo("result");
        byte[] output = Files.readAllBytes(temp.resolve("result/sub dir/zählung.json"));
        String sha256 =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(output));
        assertThat(check("in-toto", path("in-toto"), dsseKey).toMap())
                .isEqualTo(Map.of("out/sub dir/zählung.json", sha256));
        assertThat(check("prov", path("prov")).toMap())
                .containsAllEntriesOf(Map.of("Activity", 3, "Agent", 3, "Entity", 4, "Generation", 3));
        String format = "bundles/jobs/core/src/main/resources/mycelium/capsules/v1/";
        assertThat(check("vectors", format + "vectors.txt", format + "capsule.cddl")
                        .getJSONArray("refused"))
                .containsExactly("wrong-signature", "float", "unknown-field-in-action", "time-as-text");
    }

    @Test
    @Order(5)
    void a_killed_node_catches_up_and_a_fork_is_merged() throws Exception {
        String first = commit(elm, "first");
        awaitVersions(founder, 1);
        awaitVersions(oak, 1);
        out(founder, "lineage", "restore", "notes", path("restored"));
        assertThat(temp.resolve("restored")).hasContent("first");
        elm.kill();
        commit(founder, "left");
        commit(oak, "right", "--parent", first);
        elm = network.node("elm");
        awaitComponents(elm);
        awaitVersions(elm, 3);
        assertThat(error(elm, "lineage", "commit", "notes", path("notes"))).contains("has forked", "--merge");
        assertThat(error(elm, "lineage", "restore", "notes", path("again"))).contains("--version");
        String merge = commit(elm, "both", "--merge");
        assertThat(commit(elm, "both")).isEqualTo(merge);
        assertThat(rows(elm, "lineage", "ancestors", merge)).hasSize(3);
        out(elm, "lineage", "restore", "notes", path("again"), "--version", first);
        assertThat(temp.resolve("again")).hasContent("first");
        assertThat(error(elm, "lineage", "restore", "notes", path("again"))).contains("exists already");
        out(elm, "lineage", "mark", "notes", "locked");
        awaitVersions(founder, 5);
        assertThat(error(founder, "lineage", "commit", "notes", path("notes"))).contains("is locked");
        assertThat(out(elm, "lineage", "unpin", "notes", "--yes")).contains("Unpinned");
        assertThat(rows(founder, "lineage", "sync", "--full")).hasSize(2).allMatch(row -> row.getInt("refused") == 0);
    }

    @Test
    @Order(6)
    void a_signer_who_was_revoked_later_is_reported() throws Exception {
        out(founder, "job", "export", result, path("before.seigr"));
        out(founder, "network", "revoke", "oak", "--yes");
        String twoLeft = "2 members of \"first\" signed the same result.";
        assertThat(out(founder, "job", "verify", path("before.seigr"))).contains(twoLeft, "The signer oak was revoked");
        out(founder, "job", "export", result, path("after.seigr"));
        assertThat(out(stranger, "job", "verify", path("after.seigr"), "--genesis", path("genesis.bin")))
                .contains(twoLeft, "The job asked for 3 runners.", "was revoked");
        assertThat(out(founder, "lineage", "of", path("result"))).contains("(revoked)");
    }

    @Test
    @Order(7)
    void the_dashboard_draws_the_graph() throws Exception {
        assumeTrue(Browser.program().isPresent(), "Chromium is missing");
        var http = HttpAccess.open(founder, "dashboard", "read-only");
        try (var browser = new Browser(temp.resolve("browser"))) {
            browser.open(http.dashboard());
            browser.awaitValue(
                    "document.querySelectorAll('#lineage .dag a').length",
                    rows(founder, "lineage", "graph").size());
            browser.value("location.hash = '#/capsule/%s'".formatted(job));
            browser.awaitValue("document.querySelectorAll('#capsule-lineage .dag a').length", 4);
            browser.awaitValue("document.querySelector('#capsule-lineage .current text').textContent", "count.wasm");
        }
    }

    @Test
    @Order(8)
    void the_page_runs_as_shown() throws Exception {
        try (var nodes = new DocumentedNodes(Files.createDirectory(temp.resolve("page")))) {
            nodes.prepare(List.of("mycelium up"));
            assertThat(nodes.follow("docs/lineage.md")).isEmpty();
        }
    }
}
