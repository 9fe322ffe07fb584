package network.mycelium.containers.provider.compose.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import network.mycelium.containers.provider.compose.TestProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The name, the profiles and the included files of a project.
class ProjectTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                      | ``           | ``    | shop
            name: first             | ``           | ``    | first
            name: first             | name: second | ``    | second
            name: first             | name: second | outer | outer
            name: ${NONE:-fallback} | ``           | ``    | fallback
            """)
    void the_name_comes_from_the_variable_then_the_last_file_then_the_directory(
            String first, String second, String variable, String name) {
        var project = new TestProject("services: {}\n" + first, "services: {}\n" + second);
        project.environment.put("COMPOSE_PROJECT_NAME", variable);

        assertThat(project.load().name()).isEqualTo(name);
    }

    @Test
    void the_name_is_a_variable_of_the_file() {
        Project project = new TestProject("name: blog\nservices: {web: {user: $COMPOSE_PROJECT_NAME}}").load();

        assertThat(project.service("web").get("user").text()).isEqualTo("blog");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``         | ``          | foo
            test       | ``          | foo bar baz
            test debug | ``          | foo bar baz zot
            *          | ``          | foo bar baz zot
            ``         | test, debug | foo bar baz zot
            test       | debug       | foo bar baz
            """)
    void profiles_of_the_option_or_else_of_the_variable_enable_services(String option, String variable, String names) {
        TestProject project = withProfiles();
        project.profiles.addAll(option.isEmpty() ? List.of() : List.of(option.split(" ")));
        project.environment.put("COMPOSE_PROFILES", variable);

        assertThat(project.load().enabled()).containsExactly(names.split(" "));
    }

    @Test
    void a_dependency_does_not_enable_a_service_of_another_profile() {
        TestProject project = withProfiles();
        project.profiles.add("debug");

        assertThatThrownBy(project::load).hasMessageContaining("no active profile enables the service bar");
    }

    /// The example of the specification's chapter "Profiles".
    private static TestProject withProfiles() {
        return new TestProject("""
                services:
                  foo: {}
                  bar: {profiles: [test]}
                  baz: {profiles: [test], depends_on: [bar]}
                  zot: {profiles: [debug], depends_on: [bar]}
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            db/a.yaml                                   | beside
            {path: db/a.yaml, env_file: named.env}      | named
            {path: db/a.yaml, project_directory: other} | other
            {path: [db/a.yaml, db/b.yaml]}              | overridden
            """)
    void an_included_project_has_its_own_variables(String include, String user) {
        Project project = new TestProject("include: [" + include + "]")
                .file("db/a.yaml", "services: {db: {user: $WHO}}")
                .file("db/b.yaml", "services: {db: {user: overridden}}")
                .file("db/.env", "WHO=beside")
                .file("named.env", "WHO=named")
                .file("other/.env", "WHO=other")
                .load();

        assertThat(project.service("db").get("user").text()).isEqualTo(user);
    }

    @Test
    void the_variables_of_the_including_project_win() {
        Project project = new TestProject("include: [db/a.yaml]")
                .file("db/a.yaml", "services: {db: {user: $WHO}}")
                .file("db/.env", "WHO=inner")
                .file(".env", "WHO=outer")
                .load();

        assertThat(project.service("db").get("user").text()).isEqualTo("outer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            env_file: [a.env, b.env]              | b
            env_file: [b.env, a.env]              | a
            env_file: [{path: b.env, format: raw}]  | "b"
            env_file: a.env, environment: {A: ''} | ``
            env_file: a.env, environment: [A]     |
            """)
    void the_last_env_file_wins_and_environment_wins_even_without_a_value(String keys, String value) {
        Project project = new TestProject("services: {web: {%s}}".formatted(keys))
                .file("a.env", "A=a")
                .file("b.env", "A=\"b\"")
                .load();

        assertThat(project.service("web").get("environment", "A").plain()).isEqualTo(value);
    }

    @Test
    void labels_win_over_label_files() {
        Project project = TestProject.web("label_file: l\nlabels: [a=own]")
                .file("l", "a=file\nb=file")
                .load();

        assertThat(project.service("web").get("labels").plain()).isEqualTo(Map.of("a", "own", "b", "file"));
    }
}
