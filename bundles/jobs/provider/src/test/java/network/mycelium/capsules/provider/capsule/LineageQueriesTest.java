package network.mycelium.capsules.provider.capsule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.VersionBody;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Versions and the queries about them. The tests share one store, and each uses names and content of its own.
class LineageQueriesTest {
    private static TestMembers members;
    private static CapsuleNode oak;

    private final Versions versions = new Versions(oak);
    private final ContentStore noContent = Fakes.of(ContentStore.class, Map.of());
    private final TestCommands queries = new TestCommands(new LineageCommands(oak, noContent));
    private final TestCommands commands = new TestCommands(new VersionCommands(oak, noContent));

    @BeforeAll
    static void open(@TempDir Path directory) throws IOException {
        members = new TestMembers(directory);
        oak = members.open("oak");
    }

    @AfterAll
    static void close() throws Exception {
        members.close();
    }

    private Capsule commit(String name, String text, Capsule... parents) throws CapsuleException {
        return versions.commit(new Versions.Request(name, "", "", List.of(parents), false), TestMembers.content(text))
                .version();
    }

    private List<Capsule> chain(String name, int length) throws CapsuleException {
        List<Capsule> chain = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            List<Cid> parents =
                    chain.isEmpty() ? List.of() : List.of(chain.getLast().id());
            chain.add(oak.capsules.sign(TestMembers.version(name, name + i), parents));
        }
        return chain;
    }

    @Test
    void a_commit_without_a_change_creates_no_version() throws Exception {
        Capsule first = commit("same", "same");
        assertThat(commit("same", "same")).isEqualTo(first);
    }

    @Test
    void content_of_another_name_is_an_update_and_not_a_restore() throws Exception {
        commit("original", "copied");
        commit("copy", "blank");
        assertThat(Versions.body(commit("copy", "copied")).action()).isEqualTo("update");
    }

    @Test
    void a_parent_with_another_name_joins_the_latest_version_and_forks_nothing() throws Exception {
        Capsule source = commit("source", "source");
        Capsule first = commit("derived", "first");
        Capsule second = commit("derived", "second", source);

        assertThat(second.parents()).containsExactlyInAnyOrder(first.id(), source.id());
        assertThat(oak.lineage.heads("derived")).containsExactly(second);
        assertThat(oak.lineage.heads("source")).containsExactly(source);
    }

    @Test
    void a_fork_refuses_a_commit_and_a_restore_that_choose_no_branch() throws Exception {
        List<Capsule> chain = chain("forked", 2);
        String left = Capsules.brief(chain.getLast().id());
        String right =
                Capsules.brief(commit("forked", "right", chain.getFirst()).id());

        assertThatThrownBy(() -> commit("forked", "next")).hasMessageContainingAll(left, right, "--merge");
        assertThat(commands.run("lineage", "restore", "forked", "unused").err()).contains(left, right, "--version");
    }

    @ParameterizedTest
    @ValueSource(strings = {"locked", "archived", "retired"})
    void a_marked_name_refuses_commits_also_from_an_earlier_version(String status) throws Exception {
        Capsule first = chain(status, 1).getFirst();
        assertThat(commands.run("lineage", "mark", status, status).exit()).isZero();

        assertThatThrownBy(() -> commit(status, "next")).hasMessageContaining("is " + status);
        assertThatThrownBy(() -> commit(status, "branch", first)).hasMessageContaining("is " + status);
    }

    @Test
    void a_version_of_another_name_is_not_restored() throws Exception {
        chain("mine", 1);
        String other = chain("theirs", 1).getFirst().id().toString();
        assertThat(commands.run("lineage", "restore", "mine", "unused", "--version", other)
                        .err())
                .contains("not a version of \"mine\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"log absent", "mark absent locked", "restore absent unused", "unpin absent --yes"})
    void an_unknown_name_is_an_error(String line) {
        assertThat(commands.run(("lineage " + line).split(" ", -1)).err()).contains("\"absent\" has no versions");
    }

    /// The capsule is the third in a chain of five.
    @ParameterizedTest
    @CsvSource({
        "ancestors, 2, 1 0, false",
        "ancestors, 1, 1, true",
        "descendants, 2, 3 4, false",
        "descendants, 1, 3, true",
        "graph, 5, 2 1 3 0 4, false",
        "graph, 3, 2 1 3, true",
        "graph, 1, 2, true"
    })
    void a_query_lists_the_nearest_capsules_first_and_says_if_it_was_cut(
            String query, String limit, String positions, boolean isCut) throws Exception {
        List<String> ids = chain(query + limit, 5).stream()
                .map(capsule -> Capsules.brief(capsule.id()))
                .toList();

        String out = queries.run("lineage", query, ids.get(2), "--limit", limit).out();

        assertThat(out.lines()
                        .filter(line -> line.startsWith("bafyr"))
                        .map(line -> "" + ids.indexOf(line.split(" ", 2)[0])))
                .containsExactly(positions.split(" ", -1));
        assertThat(out.contains("Raise --limit")).isEqualTo(isCut);
    }

    @Test
    void a_trace_names_the_first_version_with_the_content_and_not_a_later_mark() throws Exception {
        Capsule first = commit("traced", "traced");
        versions.mark("traced", VersionBody.Status.LOCKED, "");
        String content = TestMembers.content("traced").toString();

        assertThat(queries.run("lineage", "of", content).out().lines())
                .containsExactly(
                        "%s <- version %s of traced, signed by oak".formatted(content, Capsules.brief(first.id())));
    }

    @Test
    void a_trace_of_unknown_content_fails() {
        TestCommands.Answer answer =
                queries.run("lineage", "of", TestMembers.content("unknown").toString());
        assertThat(answer.exit()).isEqualTo(1);
        assertThat(answer.err()).contains("No task or version on this node produced");
    }

    @Test
    void a_trace_ends_at_a_task_whose_output_is_its_input() throws Exception {
        Cid copied = TestMembers.content("copied in a circle");
        Capsule job = oak.capsules.sign(TestMembers.job(TestMembers.ACTION.withInput("books", copied), 1), List.of());
        oak.capsules.sign(TestMembers.result(job, copied), List.of());

        assertThat(queries.run("lineage", "of", copied.toString()).out().lines())
                .containsExactly(copied + " <- count.wasm on oak <- books/ (added by oak)");
    }
}
