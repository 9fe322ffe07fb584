package network.mycelium.checks.style;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RetiredWordsTest {
    private static final SourceFile JAVA = new SourceFile(
            "src/main/A.java",
            List.of(
                    "/// Safe from any thread; see `patience`.",
                    "int patience = '\"'; /* first line",
                    "   starts anew */",
                    "fail(\"a \\\"quote\\\" // goes on\"); // \"quoted\"",
                    "String help = \"\"\"",
                    "    Lists roll-outs.",
                    "    \"\"\";"));

    private static List<Problem> inPage(String... lines) {
        return new RetiredWords(List.of(Prose.MARKDOWN)).check(List.of(new SourceFile("a.md", List.of(lines))));
    }

    @Test
    void a_problem_names_the_line_the_word_and_its_replacement() {
        assertThat(inPage("# Title", "", "Start the Roll-out."))
                .singleElement()
                .hasToString("a.md:3: retired-word: replace \"Roll-out\" with: rollout");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The node starts anew.",
                "## Who lives",
                "| `a` | the VM goes on | `b` |",
                "See [the folder](a.md).",
                "It sends a *sign of life*."
            })
    void prose_with_a_retired_word_is_refused(String line) {
        assertThat(inPage(line)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Set `patience`, or ``a `folder` name``.",
                "Set patience.seconds or --processors.",
                "[processor seconds:number, processors:number]",
                "See [ADR 37](0037-connections.md#roll-out) and https://example.org/?folder.",
                "Amend the charter, then roll out the version; the VM fails over.",
                "Go `1.25` on Linux needs no annotation processor."
            })
    void names_links_and_standard_terms_are_accepted(String line) {
        assertThat(inPage(line)).isEmpty();
    }

    @Test
    void code_blocks_are_skipped_up_to_their_own_closing_fence() {
        assertThat(inPage("````", "```", "anew", "```", "````", "anew", "  ```console", "  anew", "  ```", "anew"))
                .extracting(Problem::line)
                .containsExactly(6, 10);
    }

    @Test
    void java_comments_and_strings_can_be_checked_separately() {
        assertThat(new RetiredWords(List.of(Prose.JAVA_COMMENTS)).check(List.of(JAVA)))
                .extracting(Problem::line)
                .containsExactly(1, 3);
        assertThat(new RetiredWords(List.of(Prose.JAVA_STRINGS)).check(List.of(JAVA)))
                .extracting(Problem::line)
                .containsExactly(4, 6);
    }

    @Test
    void parameter_names_and_json_fields_are_accepted() {
        SourceFile file = new SourceFile(
                "src/main/A.java",
                List.of("/// @param folder the home", "/// @param home a folder", "put(\"folder\", \"a folder\");"));
        assertThat(new RetiredWords(List.of(Prose.JAVA_COMMENTS, Prose.JAVA_STRINGS)).check(List.of(file)))
                .extracting(Problem::line)
                .containsExactly(2, 3);
    }

    @Test
    void the_build_checks_pages_and_product_code_but_not_tests() {
        List<SourceFile> files =
                List.of(JAVA, new SourceFile("src/test/A.java", JAVA.lines()), new SourceFile("a.md", List.of("anew")));
        assertThat(Rules.ALL.stream()
                        .filter(rule -> rule.name().equals("retired-word"))
                        .flatMap(rule -> rule.check(files).stream()))
                .extracting(problem -> problem.path() + ":" + problem.line())
                .containsExactlyInAnyOrder(
                        "src/main/A.java:1", "src/main/A.java:3", "src/main/A.java:4", "src/main/A.java:6", "a.md:1");
    }
}
