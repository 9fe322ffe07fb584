package network.mycelium.containers.provider.compose.translate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import network.mycelium.containers.provider.compose.TestProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Secrets, configs and files of the caller, as a container sees them.
class StoredValuesTest {
    private static TestProject project(String keys, String top) {
        var project = new TestProject("services: {web: {image: a, %s}}\n%s".formatted(keys, top)).file("f", "file");
        project.environment.put("VAR", "variable");
        project.stored.put("outer", "stored");
        return project;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            secrets | a                           | file: f                     | /run/secrets/a=file
            secrets | {source: a, target: b}      | environment: VAR            | /run/secrets/b=variable
            secrets | {source: a, target: /etc/b} | file: ./f                   | /etc/b=file
            secrets | a                           | external: true, name: outer | /run/secrets/a=stored
            secrets | a                           | external: {name: outer}     | /run/secrets/a=stored
            configs | a                           | content: is $VAR            | /a=is variable
            configs | {source: a, target: /etc/b} | file: f                     | /etc/b=file
            """)
    void a_value_appears_at_its_target(String kind, String use, String definition, String file) {
        TestProject project = project("%s: [%s]".formatted(kind, use), "%s: {a: {%s}}".formatted(kind, definition));

        var web = project.document("web").deployment();

        assertThat(kind.equals("secrets") ? web.secrets() : web.config())
                .map(one -> one.file() + "=" + project.stored.get(one.name()))
                .containsExactly(file);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                        | expected exactly one of
            file: f, environment: VAR | expected exactly one of
            file: none                | there is no file /shop/none
            environment: NONE         | the variable NONE is not set
            external: true            | create it first: container secret set a
            file: f, driver: vault    | not supported
            """)
    void a_secret_without_one_source_is_refused(String definition, String fault) {
        assertThatThrownBy(project("secrets: [a]", "secrets: {a: {%s}}".formatted(definition))::translate)
                .hasMessageContaining(fault);
    }

    @Test
    void a_directory_of_64_files_is_copied() {
        assertThat(directoryOf(64).document("web").deployment().config()).hasSize(64);
    }

    @Test
    void a_directory_of_65_files_is_refused() {
        assertThatThrownBy(directoryOf(65)::translate).hasMessageContaining("has more than 64 files");
    }

    private static TestProject directoryOf(int files) {
        TestProject project = project("volumes: ['./site:/site:ro']", "");
        IntStream.range(0, files).forEach(i -> project.file("site/" + i, "page " + i));
        return project;
    }

    @Test
    void a_script_is_copied_with_a_warning_that_it_is_not_executable() {
        TestProject project = project("volumes: ['./a.sh:/a.sh:ro']", "").file("a.sh", "true");

        project.translate();

        assertThat(project.warnings).singleElement().asString().endsWith("the copy of a.sh is not executable");
    }
}
