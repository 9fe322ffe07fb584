package network.mycelium.capsules.provider.capsule;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.capsules.provider.capsule.TestMembers.ACTION;
import static network.mycelium.capsules.provider.capsule.TestMembers.content;
import static network.mycelium.capsules.provider.capsule.TestMembers.job;
import static network.mycelium.capsules.provider.capsule.TestMembers.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CapsuleCommandsTest {
    private final ContentStore noContent = Fakes.of(ContentStore.class, Map.of());
    private final TestCommands senary = new TestCommands(new SenaryCommands());

    @TempDir
    private Path directory;

    private TestMembers members;
    private CapsuleNode oak;

    @BeforeEach
    void open() throws Exception {
        members = new TestMembers(directory);
        oak = members.open("oak");
    }

    @AfterEach
    void close() throws Exception {
        members.close();
    }

    private Capsule signResult(String runner, Capsule job, Cid output) throws Exception {
        CapsuleNode node = members.open(runner);
        node.capsules.fetch(job.id(), List.of());
        return oak.capsules.fetch(
                node.capsules.sign(result(job, output), List.of()).id(), List.of());
    }

    @Test
    void a_trace_follows_dependencies_and_names_the_task() throws Exception {
        Capsule count = oak.capsules.sign(job(ACTION, 1), List.of());
        Capsule counted = signResult("elm", count, content("counts"));
        var template = new Action("wasm", "", ACTION.program(), List.of(), Map.of(), Map.of(), ACTION.limits(), "");
        Capsule plot = oak.capsules.sign(
                JobBody.builder(template)
                        .each(Optional.of(content("styles")))
                        .dependencies(Map.of("data", count.id()))
                        .nonce(2)
                        .name("plot.wasm")
                        .build(),
                List.of());
        Action task = template.withInput("data", content("counts")).withInput(JobBody.ITEM, content("dark"));
        Outcome outcome = result(count, content("plot")).outcome();
        oak.capsules.sign(
                new ResultBody(plot.id(), "dark.css", task, outcome, ResultBody.Usage.NONE), List.of(counted.id()));

        var answer = new TestCommands(new LineageCommands(oak, noContent))
                .run("lineage", "of", content("plot").toString());
        assertThat(answer.out().lines())
                .containsExactly(
                        "%s <- plot.wasm on oak <- data (from job %s), dark.css (added by oak)"
                                .formatted(content("plot"), Capsules.brief(count.id())),
                        "data <- count.wasm on elm <- books/ (added by oak)");
        assertThat(new Exports(oak, noContent, plot).capsules()).hasSize(4).contains(count, counted, plot);
    }

    @Test
    void a_job_exports_the_result_that_most_members_signed() throws Exception {
        Capsule job = oak.capsules.sign(job(ACTION, 1), List.of());
        Capsule lie = signResult("yew", job, content("lie"));
        Capsule elm = signResult("elm", job, content("truth"));
        Capsule ash = signResult("ash", job, content("truth"));
        assertThat(new Exports(oak, noContent, job).capsules()).containsExactlyInAnyOrder(job, elm, ash);
        assertThat(new Exports(oak, noContent, lie).capsules()).containsExactly(job, lie);
    }

    @Test
    void a_failed_export_leaves_no_file() throws Exception {
        Capsule job = oak.capsules.sign(job(ACTION, 1), List.of());
        Path exports = Files.createDirectory(directory.resolve("exports"));
        String file = exports.resolve("proof").toString();
        var commands = new TestCommands(new ProofCommands(oak, noContent));
        String id = job.id().toString();
        assertThat(commands.run("job", "export", id, file, "--format", "in-toto")
                        .err())
                .contains("not a successful result");
        assertThat(commands.run("job", "export", id, file, "--format", "prov", "--data")
                        .err())
                .contains("applies only");
        assertThat(commands.run("job", "export", id, file).err()).contains("membership cannot be proved");
        assertThat(commands.run("job", "export", content("x").toString(), file).err())
                .contains("not the id of a capsule");
        assertThat(commands.run("job", "verify", file).err()).contains("does not exist");
        assertThat(exports).isEmptyDirectory();
    }

    @Test
    void a_locked_fork_can_be_unlocked_and_merged_and_old_content_is_a_restore() throws Exception {
        var versions = new Versions(oak);
        var plain = new Versions.Request("notes", "", "", List.of(), false);
        Capsule first = versions.commit(plain, content("first")).version();
        versions.commit(plain, content("left"));
        versions.commit(new Versions.Request("notes", "", "", List.of(first), false), content("right"));
        assertThat(versions.mark("notes", VersionBody.Status.LOCKED, "")).hasSize(2);
        var merge = new Versions.Request("notes", "", "", List.of(), true);
        assertThatThrownBy(() -> versions.check(merge)).hasMessageContaining("is locked");
        versions.mark("notes", VersionBody.Status.ACTIVE, "");
        assertThat(Versions.body(versions.commit(merge, content("both")).version())
                        .action())
                .isEqualTo("merge");
        assertThat(Versions.body(versions.commit(plain, content("first")).version())
                        .action())
                .isEqualTo("restore");
        assertThatThrownBy(() -> versions.check(new Versions.Request("a\nb", "", "", List.of(), false)))
                .hasMessageContaining("Invalid name");
    }

    @Test
    void ids_survive_senary() {
        for (String id : List.of(
                oak.signers.self().toString(),
                content("x").toString(),
                new Cid(0, 0x70, content("x").hash()).toString())) {
            String digits = senary.run("senary", "encode", "--id", id).out().strip();
            assertThat(digits).matches("[0-5]+");
            assertThat(senary.run("senary", "decode", "--id", digits).out()).isEqualToIgnoringNewLines(id);
        }
        assertThat(senary.run("senary", "encode", "--id", "notes").err()).contains("expected a whole CID or peer id");
        assertThat(senary.run("senary", "decode", "--id", "0323425").err()).contains("neither a CID nor a peer id");
        assertThat(senary.run("senary", "decode", "file", "--id", "0000").err()).contains("either");
    }

    @Test
    void a_file_survives_senary_also_as_json() throws Exception {
        String text = Files.writeString(directory.resolve("text"), "hi").toString();
        String digits = Files.writeString(
                        directory.resolve("digits"),
                        senary.run("senary", "encode", text).out())
                .toString();
        assertThat(senary.run("senary", "decode", digits).out()).isEqualTo("hi");
        assertThat(new JSONObject(senary.run("senary", "encode", text, "--json").out()).get("digits"))
                .isEqualTo("0323425");
        assertThat(new JSONObject(
                                senary.run("senary", "decode", digits, "--json").out())
                        .get("base64"))
                .isEqualTo("aGk=");
        assertThat(senary.run("senary", "encode", directory.toString()).err()).contains("is a directory");
    }

    @Test
    void senary_decodes_as_editors_and_shells_save_it() throws Exception {
        Path file = directory.resolve("digits");
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            for (String text : List.of("0323425", "0323425\r\n\r\n", " 032 3425\t\r")) {
                Files.writeString(file, "\uFEFF" + text, charset);
                assertThat(senary.run("senary", "decode", file.toString()).out())
                        .isEqualTo("hi");
                assertThat(senary.run("senary", "decode", file.toString(), "--json")
                                .out())
                        .contains("aGk=");
            }
            // The low byte of this letter is the digit 0.
            Files.writeString(file, "\uFEFF\u0130323425", charset);
            assertThat(senary.run("senary", "decode", file.toString()).err()).contains("not a digit");
        }
    }

    @Test
    void an_export_stops_loading_at_the_limit() throws Exception {
        List<String> arguments = Collections.nCopies(250_000, "");
        var action = new Action("wasm", "", ACTION.program(), arguments, Map.of(), Map.of(), ACTION.limits(), "");
        List<Cid> last = List.of();
        for (int i = 0; i < 3; i++) {
            last = List.of(oak.capsules.sign(job(action, i), last).id());
        }
        var exports =
                new Exports(oak, noContent, oak.capsules.find(last.getFirst()).orElseThrow());
        assertThatThrownBy(exports::capsules).hasMessageContaining("16 MiB");
    }
}
