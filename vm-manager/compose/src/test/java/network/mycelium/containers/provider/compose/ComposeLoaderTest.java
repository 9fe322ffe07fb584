package network.mycelium.containers.provider.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import network.mycelium.containers.provider.compose.model.Node;
import network.mycelium.containers.provider.compose.model.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeLoaderTest {
    private static Object web(TestProject project, String... keys) {
        return project.load().service("web").get(keys).plain();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            $SET-${SET}           | x-x
            ${EMPTY:-d}${EMPTY-e} | d
            ${NONE-${SET}y}       | xy
            ${SET:+on}${NONE+off} | on
            $$SET costs 5$        | $SET costs 5$
            ${NONE:-{a}b}         | {a}b
            0644                  | 420
            '0644'                | 0644
            no                    | no
            True                  | true
            1.10                  | 1.1
            22:22                 | 22:22
            """)
    void a_value_is_read_as_compose_reads_it(String written, String value) {
        TestProject project = TestProject.web("environment:\n  A: " + written);
        project.environment.putAll(Map.of("SET", "x", "EMPTY", ""));

        assertThat(web(project, "environment", "A")).isEqualTo(value);
        assertThat(project.warnings).isEmpty();
    }

    @Test
    void the_caller_wins_over_dotenv_and_environment_over_env_file() {
        TestProject project = TestProject.web("""
                env_file: [a.env, {path: none.env, required: false}]
                environment: [A=$A, B=$B, C, D, E=own, F=$F]""")
                .file(".env", "A=file\r\nexport B=\"1\\n$A\" # comment\r\nC='$A'\r\n")
                .file("a.env", "E=file\nG=${E} # comment\n");
        project.environment.put("A", "caller");

        assertThat(web(project, "environment"))
                .isEqualTo(Map.of("A", "caller", "B", "1\ncaller", "C", "$A", "E", "own", "F", "", "G", "own"));
        assertThat(project.warnings)
                .containsExactly("/shop/compose.yaml line 5, services.web.environment[5]: "
                        + "the variable F is not set, so it is empty");
    }

    @Test
    void a_later_file_merges_replaces_and_resets() {
        var project = new TestProject("""
                services:
                  web:
                    command: a b
                    environment: {A: 1, B: 2}
                    volumes: [old:/data, logs:/logs]
                    cap_add: [A]
                    cap_drop: [A]
                    user: root
                """, """
                services:
                  web:
                    command: [c]
                    environment: [B=3]
                    volumes: [new:/data]
                    cap_add: [A, B]
                    cap_drop: !override [B]
                    user: !reset null
                """);
        Node web = project.load().service("web");

        assertThat(web.get("command").texts()).containsExactly("c");
        assertThat(web.get("environment").plain()).isEqualTo(Map.of("A", "1", "B", "3"));
        assertThat(web.get("volumes").list())
                .extracting(one -> one.get("source").text())
                .containsExactly("new", "logs");
        assertThat(web.get("cap_add").texts()).containsExactly("A", "B");
        assertThat(web.get("cap_drop").texts()).containsExactly("B");
        assertThat(web.map()).doesNotContainKey("user");
    }

    @Test
    void extended_and_included_files_have_their_own_directory() {
        Project project = new TestProject("""
                include: [db/compose.yaml]
                services:
                  web:
                    extends: {file: base/common.yaml, service: base}
                    depends_on: [db]
                """)
                .file("base/common.yaml", "services: {base: {image: nginx, volumes: ['./a:/a:ro']}}")
                .file("db/compose.yaml", "services: {db: {image: 'postgres:$TAG'}}")
                .file("db/.env", "TAG=16")
                .load();

        assertThat(project.enabled()).containsExactly("db", "web");
        assertThat(project.service("db").get("image").text()).isEqualTo("postgres:16");
        assertThat(project.service("web")
                        .get("volumes")
                        .list()
                        .getFirst()
                        .get("source")
                        .text())
                .isEqualTo("/shop/base/a");
    }

    @Test
    void a_profile_enables_its_services() {
        var project = new TestProject(
                "services: {web: {}, debug: {profiles: [dev], env_file: missing.env}, tool: {profiles: [ops]}}");
        assertThat(project.load().enabled()).containsExactly("web");

        project.environment.put("COMPOSE_PROFILES", "ops");
        assertThat(project.load().enabled()).containsExactly("web", "tool");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            user: ${U:?who runs it}        | user: the required variable U has no value: who runs it
            user: ${U                      | user: invalid variable
            user: !secret x                | user: the tag !secret is not supported
            depends_on: [db]               | depends_on[0]: there is no service db
            depends_on: [web]              | depends_on[0]: the dependencies form a cycle: web -> web
            extends: web                   | extends: the service extends itself
            env_file: none.env             | env_file: there is no file /shop/none.env
            ports: ['80:80:80']            | ports[0]: expected [[ADDRESS:]HOST:]CONTAINER
            ports: ['80-82:80-81']         | ports[0]: the two port ranges differ
            volumes: ['a:/a:readonly']     | volumes[0]: unknown option "readonly"
            environment: [A: b]            | environment[0]: expected text; quote
            command: echo "a               | command: the closing quote is missing
            """)
    void a_fault_names_its_file_and_line(String key, String message) {
        assertThatThrownBy(TestProject.web(key)::load)
                .hasMessageStartingWith("/shop/compose.yaml line 4, services.web." + message);
    }

    @Test
    void a_file_cannot_include_itself_and_a_bad_variable_is_not_quoted() {
        assertThatThrownBy(new TestProject("include: [compose.yaml]")::load).hasMessageEndingWith("includes itself");
        assertThatThrownBy(TestProject.web("").file(".env", "A=1\nPASSWORD='hunter2\n")::load)
                .hasMessage("/shop/.env line 2: the closing quote is missing");
    }
}
