package network.mycelium.containers.provider.compose.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import network.mycelium.containers.provider.compose.TestProject;
import network.mycelium.node.command.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The chapters "Merge" and "extends" of the Compose specification.
class MergeTest {
    private static final String MERGES = """
            image: a                        | image: b                    | image            | 'b'
            user: a                         | image: b                    | user             | 'a'
            command: [a, a]                 | image: b                    | command          | ['a', 'a']
            entrypoint: [a]                 | entrypoint: b c             | entrypoint       | ['b', 'c']
            healthcheck: {test: a}          | healthcheck: {test: [NONE]} | healthcheck      | {'test': ['NONE']}
            healthcheck: {retries: 1}       | healthcheck: {timeout: 1s}  | healthcheck | {'retries': 1, 'timeout': '1s'}
            labels: [a=1, b=1]              | labels: {b: 2}              | labels           | {'a': '1', 'b': '2'}
            sysctls: {a: 1}                 | sysctls: [a=2]              | sysctls          | {'a': '2'}
            environment: {A: 1, B: 1}       | environment: {A: !reset ''} | environment      | {'B': '1'}
            environment: {A: 1, B: 1}       | environment: [A]            | environment      | {'B': '1'}
            environment: {A: 1}             | environment: !override [B=2] | environment     | {'B': '2'}
            dns: 192.0.2.1                  | dns: [192.0.2.2]            | dns       | ['192.0.2.1', '192.0.2.2']
            expose: [80]                    | expose: ['80', 81]          | expose           | ['80', 81]
            ports: ['80:80']                | ports: !reset []            | ports            | null
            networks: [a]                   | networks: [b]               | networks         | {'a': null, 'b': null}
            networks: {a: {aliases: [x]}}   | networks: [a]               | networks         | {'a': {'aliases': ['x']}}
            ulimits: {nofile: 1}            | ulimits: {nofile: {hard: 2}} | ulimits | {'nofile': {'soft': 1, 'hard': 2}}
            secrets: [a] | secrets: [{source: b, target: a}] | secrets | [{'source': 'b', 'target': '/run/secrets/a'}]
            configs: [a] | configs: [{source: b, target: /a}] | configs | [{'source': 'b', 'target': '/a'}]
            volumes: ['a:/d/'] | volumes: ['b:/d'] | volumes | [{'type': 'volume', 'source': 'b', 'target': '/d'}]
            """;

    private static String web(String keys) {
        return "services: {web: {%s}}".formatted(keys);
    }

    private static Object json(String text) {
        return JsonText.parse(text.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = MERGES)
    void a_later_file_merges_into_an_earlier_one(String first, String second, String key, String merged) {
        Project project = new TestProject(web(first), web(second)).load();

        assertThat(project.service("web").get(key).plain()).isEqualTo(json(merged));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = MERGES)
    void a_service_merges_into_the_one_that_it_extends(String first, String second, String key, String merged) {
        Project project =
                new TestProject("services: {base: {%s}, web: {extends: base, %s}}".formatted(first, second)).load();

        assertThat(project.service("web").get(key).plain()).isEqualTo(json(merged));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            '8080:80'                     | 1
            {target: 80, published: 8080} | 1
            '0.0.0.0:8080:80/tcp'         | 1
            '8081:80'                     | 2
            '8080:80/udp'                 | 2
            '127.0.0.1:8080:80'           | 2
            """)
    void a_port_is_unique_by_address_ports_and_protocol(String second, int count) {
        Project project = new TestProject(web("ports: ['8080:80']"), web("ports: [" + second + "]")).load();

        assertThat(project.service("web").get("ports").list()).hasSize(count);
    }

    @Test
    void a_third_file_sets_again_what_the_second_has_reset() {
        Project project = new TestProject(web("cap_add: [A]"), web("cap_add: !reset []"), web("cap_add: [B]")).load();

        assertThat(project.service("web").get("cap_add").texts()).containsExactly("B");
    }

    @Test
    void a_reset_removes_a_whole_service() {
        Project project = new TestProject("services: {web: {}, db: {}}", "services: {db: !reset null}").load();

        assertThat(project.services()).containsExactly("web");
    }

    @Test
    void a_chain_of_extends_resolves_each_path_in_its_own_file() {
        Project project = new TestProject(web("extends: {file: a/a.yaml, service: a}"))
                .file("a/a.yaml", "services: {a: {extends: {file: b/b.yaml, service: b}, env_file: x.env}}")
                .file("a/b/b.yaml", "services: {b: {env_file: x.env}}")
                .file("a/x.env", "A=a")
                .file("a/b/x.env", "A=b\nB=b")
                .load();

        assertThat(project.service("web").get("environment").plain()).isEqualTo(Map.of("A", "a", "B", "b"));
    }

    @Test
    void a_cycle_of_extends_through_two_files_is_refused() {
        TestProject project = new TestProject(web("extends: {file: a.yaml, service: a}"))
                .file("a.yaml", "services: {a: {extends: {file: compose.yaml, service: web}}}");

        assertThatThrownBy(project::load).hasMessageEndingWith("the service extends itself");
    }
}
