package network.mycelium.checks.style;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulesTest {
    private static final String MAIN = "bundles/x/src/main/java/A.java";
    private static final String TEST = "bundles/x/src/test/java/ATest.java";

    private static List<Problem> broken(String rule, SourceFile... files) {
        return Rules.ALL.stream()
                .filter(one -> one.name().equals(rule))
                .flatMap(one -> one.check(List.of(files)).stream())
                .toList();
    }

    private static SourceFile file(String path, String... lines) {
        return new SourceFile(path, List.of(lines));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            left-over         | docs/a.md | later: TO%sDO
            left-over         | docs/a.md | <<<<<<< main
            path-of-a-machine | docs/a.md | see /work/%sx/y
            path-of-a-machine | TEST      | Path.of(/root/%sx)
            white-space       | docs/a.md | 'ends with a space '
            sleeping-test     | TEST      | Thread.sleep(10);
            disabled-test     | TEST      | @Disabled
            swallowed-error   | MAIN      | } catch (IOException e) { }
            printed-stack     | MAIN      | e.printStackTrace();
            lost-log-argument | MAIN      | log(INFO, "the node's {0}", one);
            console-output    | MAIN      | System.out.println(1);
            """)
    void a_line_that_breaks_a_rule_is_told(String rule, String path, String line) {
        String file = path.replace("TEST", TEST).replace("MAIN", MAIN);
        List<Problem> problems = broken(rule, file(file, "fine", line.replace("%s", "")));
        assertThat(problems).singleElement().satisfies(problem -> {
            assertThat(problem.toString()).startsWith(file + ":2: " + rule + ": ");
            assertThat(problem.fix()).isNotBlank();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            left-over         | docs/a.md | a method is no hack
            path-of-a-machine | docs/a.md | state/work/log, ~/.mycelium
            sleeping-test     | MAIN      | Thread.sleep(10);
            sleeping-test     | TEST      | activator("Thread.sleep(10);")
            disabled-test     | TEST      | // @Disabled says nothing
            swallowed-error   | MAIN      | } catch (IOException e) {
            console-output    | TEST      | System.out.println(1);
            """)
    void what_only_looks_like_it_is_not(String rule, String path, String line) {
        assertThat(broken(rule, file(path.replace("TEST", TEST).replace("MAIN", MAIN), line)))
                .isEmpty();
    }

    @Test
    void a_line_is_long_by_its_code_and_not_by_its_texts() {
        String text = "x".repeat(130);
        assertThat(broken("long-line", file(MAIN, "// " + text))).hasSize(1);
        assertThat(broken("long-line", file(MAIN, "say(\"" + text + "\");"))).isEmpty();
        assertThat(broken("long-line", file(MAIN, "a = \"\"\"", text, "\"\"\";")))
                .isEmpty();
        assertThat(broken("long-line", file("docs/a.md", text))).isEmpty();
    }

    @Test
    void a_file_is_split_before_nobody_reads_it() {
        assertThat(broken("long-file", file(MAIN, "\n".repeat(400).split("", -1))))
                .hasSize(1);
        assertThat(broken("long-file", file(MAIN, "a", "b"))).isEmpty();
    }

    @Test
    void a_file_that_nobody_names_is_of_no_use() {
        SourceFile unused = file(MAIN, "class A {}");
        assertThat(broken("unused-file", unused, file(TEST, "class ATest {}"))).hasSize(1);
        assertThat(broken("unused-file", unused, file(TEST, "new A();"))).isEmpty();
        assertThat(broken("unused-file", file(MAIN, "@Component", "class A {}")))
                .isEmpty();
        SourceFile page = file("docs/how-it-works.md", "It works.");
        assertThat(broken("unused-file", page)).hasSize(1);
        assertThat(broken("unused-file", page, file("README.md", "[how](docs/how-it-works.md)")))
                .isEmpty();
    }

    @Test
    void a_test_that_a_page_names_is_there() {
        SourceFile page = file("docs/a.md", "All of it (`ATest`, `KillIT`), under `MIT`; see `Tests`.");
        assertThat(broken("missing-test", page, file(TEST, "class ATest {}")))
                .singleElement()
                .asString()
                .contains("docs/a.md:1", "there is no KillIT");
        assertThat(broken("missing-test", page, file(TEST, ""), file("itests/src/test/java/KillIT.java", "")))
                .isEmpty();
    }

    @Test
    void a_class_that_a_path_of_data_names_is_there() {
        SourceFile page = file(
                "ARCHITECTURE.md",
                "```",
                "component load greeter",
                "  Planner, Journal.append     asks BundleStore; The Rest of it is text",
                "```",
                "OutsideOfIt is text.");
        SourceFile planner = file("x/src/main/java/Planner.java", "");
        assertThat(broken("missing-class", page, planner))
                .extracting(Problem::fix)
                .satisfiesExactly(
                        first -> assertThat(first).contains("Journal"),
                        then -> assertThat(then).contains("BundleStore"));
        assertThat(broken("missing-class", file("README.md", page.lines().toArray(String[]::new))))
                .isEmpty();
    }

    @Test
    void an_exception_covers_its_rule_and_file_and_says_why() {
        Exceptions exceptions = Exceptions.parse(Stream.of("# why", "", "long-file A.java it is one thing"));
        assertThat(exceptions.cover(new Problem(MAIN, 1, "long-file", ""))).isTrue();
        assertThat(exceptions.cover(new Problem(MAIN, 1, "long-line", ""))).isFalse();
        assertThat(exceptions.cover(new Problem("src/BA.java", 1, "long-file", "")))
                .isFalse();
        assertThat(exceptions.unneeded(List.of())).hasSize(1);
        assertThatThrownBy(() -> Exceptions.parse(Stream.of("long-file A.java")))
                .hasMessageContaining("REASON");
    }

    @Test
    void what_is_made_or_no_text_is_not_read(@TempDir Path checkout) throws Exception {
        Files.writeString(checkout.resolve("a.txt"), "a\n");
        Files.write(checkout.resolve("image"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});
        Files.createDirectory(checkout.resolve("target"));
        Files.writeString(checkout.resolve("target/b.txt"), "b\n");
        assertThat(StyleCheck.files(checkout)).extracting(SourceFile::path).containsExactly("a.txt");
    }

    @Test
    void a_link_leads_to_a_file_a_folder_or_a_heading() {
        SourceFile page = file(
                "docs/a.md",
                "# Of links & ways",
                "[a](b/c.md) [b](../bundles) [c](#of-links--ways) [d](b/c.md#two) [e](https://example.org/x) `[f](x)`",
                "[g](c.md)",
                "[h](b/c.md#three)",
                "[i](#two)");
        assertThat(broken("dead-link", page, file("docs/b/c.md", "## Two"), file("bundles/x/pom.xml", "")))
                .extracting(Problem::line)
                .containsExactly(3, 4, 5);
    }
}
