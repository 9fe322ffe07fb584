package network.mycelium.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilerLintTest {
    @TempDir
    Path module;

    @BeforeEach
    void built() throws IOException {
        write("target/lint.classpath", "");
    }

    @Test
    void warnings_of_javac_and_errorprone_are_listed_for_source_and_tests_until_they_are_fixed() throws IOException {
        write("src/main/java/a/Raw.java", "package a;\nclass Raw { java.util.List list; }");
        write("src/test/java/a/RawTest.java", "package a;\nclass RawTest { private int count; }");
        for (int run = 0; run < 2; run++) {
            assertThat(CompilerLint.check(module))
                    .satisfiesExactlyInAnyOrder(
                            problem -> assertThat(problem).contains("Raw.java:2: found raw type"),
                            problem -> assertThat(problem).contains("RawTest.java:2: [UnusedVariable]"));
        }
        write("src/main/java/a/Raw.java", "package a;\nclass Raw {}");
        write("src/test/java/a/RawTest.java", "package a;\nclass RawTest {}");
        assertThat(CompilerLint.check(module)).isEmpty();
    }

    @Test
    void a_file_that_passed_is_checked_again_only_when_it_changes() throws IOException {
        write("src/test/java/a/Fixture.java", "package a;\nclass Fixture {}");
        write("src/test/java/a/OneTest.java", "package a;\nclass OneTest extends Fixture {}");
        assertThat(CompilerLint.check(module)).isEmpty();

        // A check would fail without the class path.
        Files.delete(module.resolve("target/lint.classpath"));
        assertThat(CompilerLint.check(module)).isEmpty();

        built();
        write("src/test/java/a/OneTest.java", "package a;\nclass OneTest extends Fixture { private int count; }");
        assertThat(CompilerLint.check(module)).singleElement().asString().contains("[UnusedVariable]");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(module.resolve(file).getParent());
        Files.writeString(module.resolve(file), text);
    }
}
