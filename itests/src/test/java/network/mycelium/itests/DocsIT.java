package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What the pages show is what happens: their commands are run in order, and print what stands below them.
@Timeout(value = 30, unit = java.util.concurrent.TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("docs")
class DocsIT {
    @TempDir
    Path temp;

    @Test
    void whoever_follows_a_page_sees_what_it_shows() throws Exception {
        followAll("README.md");
    }

    @Test
    void a_node_becomes_a_cluster_and_is_directed_and_configured_as_the_pages_show() throws Exception {
        try (var nodes = new DocumentedNodes(temp)) {
            assertThat(nodes.follow(
                            "docs/operators.md", "docs/cluster.md", "docs/rollouts.md", "docs/configuration.md"))
                    .isEmpty();
        }
    }

    @Test
    void the_tutorial_works_from_an_installed_distribution() throws Exception {
        try (var nodes = DocumentedNodes.installed(temp)) {
            assertThat(nodes.follow("docs/tutorial.md")).isEmpty();
        }
    }

    @Test
    void so_does_whoever_has_one_node_and_follows_the_page_of_a_task() throws Exception {
        followAll("docs/ipfs.md", "ipfs-bundle/README.md", "docs/node-backup.md", "docs/dashboard.md");
    }

    @Test
    void so_do_operators_who_sign_together_and_lose_their_keys() throws Exception {
        followAll("docs/keys.md");
    }

    /// Each page on nodes of its own, all at once.
    private void followAll(String... names) throws Exception {
        List<Future<List<String>>> pages = new ArrayList<>();
        try (var all = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String page : names) {
                Path scratch = Files.createDirectory(temp.resolve(Path.of(page).getFileName() + ".nodes"));
                pages.add(all.submit(() -> follow(page, scratch)));
            }
        }
        List<String> problems = new ArrayList<>();
        for (Future<List<String>> page : pages) {
            problems.addAll(page.get());
        }
        assertThat(problems).isEmpty();
    }

    /// @return what is not as it is shown
    private static List<String> follow(String page, Path scratch) throws Exception {
        try (var nodes = new DocumentedNodes(scratch)) {
            return nodes.follow(page);
        }
    }

    @Test
    void output_fits_if_only_numbers_times_and_keys_differ() {
        List<String> shown = List.of("NAME     VERSION  SINCE", "greeter  1.0.0    2026-11-24T10:00:00Z", "...");
        assertThat(OutputShape.fits(shown, List.of("NAME VERSION SINCE", "greeter 12.3.1 2027-01-01T00:00:00.5Z", "x")))
                .isTrue();
        assertThat(OutputShape.fits(shown, List.of("NAME VERSION SINCE", "greeter 12.3.1 2027-01-01T00:00:00.5Z")))
                .isTrue();
        for (List<String> other : List.of(
                List.<String>of(),
                List.of("NAME VERSION SINCE"),
                List.of("NAME VERSION", "greeter 1.0.0 2026-11-24T10:00:00Z"),
                List.of("NAME VERSION SINCE", "other 1.0.0 2026-11-24T10:00:00Z"),
                List.of("NAME VERSION SINCE", "greeter 1.0.0 1331 s"))) {
            assertThat(OutputShape.fits(shown, other)).as(other.toString()).isFalse();
        }
        assertThat(OutputShape.fits(List.of("peer ...", "end"), List.of("peer 12D3KooWx at a", "end")))
                .isTrue();
        assertThat(OutputShape.fits(List.of(), List.of("more"))).isFalse();
        for (String hash : List.of("20dd01ea", "12345678", "deadbeef")) {
            assertThat(OutputShape.fits(List.of("order 3f9a12bc done"), List.of("order " + hash + " done")))
                    .as(hash)
                    .isTrue();
        }
    }

    @Test
    void a_block_says_whether_it_is_run_or_why_not() {
        List<String> lines = List.of("# A", "```console run exit=1", "$ a b", "out", "$ c", "```", "```", "x", "```");
        ConsoleBlock block = ConsoleBlock.of("p", lines).getFirst();
        assertThat(block.heading()).isEqualTo("A");
        assertThat(block.exit()).isEqualTo(1);
        assertThat(block.steps())
                .containsExactly(new ConsoleBlock.Step("a b", List.of("out")), new ConsoleBlock.Step("c", List.of()));
        assertThat(ConsoleBlock.of("p", List.of("```console run on=oak", "$ a", "```"))
                        .getFirst()
                        .machine())
                .isEqualTo("oak");
        assertThat(ConsoleBlock.of("p", List.of("```console not run: slow", "$ a", "```"))
                        .getFirst()
                        .why())
                .isEqualTo("slow");
        assertThatThrownBy(() -> ConsoleBlock.of("p", List.of("```console", "$ a", "```")))
                .hasMessageContaining("p line 1");
        assertThatThrownBy(() -> ConsoleBlock.of("p", List.of("```console run", "out", "```")))
                .hasMessageContaining("output before a command");
    }
}
