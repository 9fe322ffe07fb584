package network.mycelium.component.director.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// YAML and JSON with comments give the same result as plain JSON, or an error with the line.
class SavedFilesTest {
    private static final String JSON = """
            {"name": "home", "directives": {"greeter": {}, "weather": {"on": 3, "once": true, "versions": 1.10,
              "labels": {"site": "Köln 🌳"}, "set": {"url": "http://a/*#,]"}, "prefer": ["zone=a:80", "zone=b:20"]}}}
            """;
    private static final String YAML = """
            # What runs at home
            ---
            $schema: mycelium.schema.json
            name: home
            directives:
              greeter:
              weather:
                on: 3 # one for each site
                once: true
                versions: 1.10
                labels: {site: Köln 🌳}
                set:
                  url: "http://a/*#,]"

                prefer:
                  - zone=a:80
                  - zone=b:20
            ---
            """;

    private static StateFile yaml(String text) {
        return StateFile.parse("home.yaml", text);
    }

    private static void assertSame(String name, String text) {
        StateFile file = StateFile.parse(name, text);
        assertThat(file.name()).isEqualTo("home");
        assertThat(file.kinds()).isEqualTo(StateFile.parse("home.json", JSON).kinds());
    }

    @Test
    void yaml_is_read_whatever_the_file_is_called() {
        assertSame("home.yaml", YAML);
        assertSame("the standard input", YAML);
        assertSame("home.yml", JSON);
        assertSame("home.yml", JSON.replace("\"name\": \"home\"", "name: home"));
    }

    @Test
    void trailing_spaces_and_tabs_change_nothing() {
        assertSame("home.yaml", YAML.replace("\n", "  \n"));
        assertSame("home.yaml", YAML.replace("\n", " \t\n"));
        assertSame("home.yaml", YAML.replace("name: ", "name:\t"));
        assertSame("home.json", JSON.replace("\n", " \t\n"));
    }

    @Test
    void json_may_have_comments_and_trailing_commas() {
        String text = "// \"home\"\n/* two\nlines */ # and\n" + JSON.replace("]}}}", ",],}, // last\n},}");
        assertSame("home.jsonc", text);
        assertSame("the standard input", text);
        assertThat(StateFile.parse("home.json", text).fault("directives", "weather", "labels: x"))
                .hasMessage("home.json line 5, directives.weather.labels: x");
        assertThatThrownBy(() -> StateFile.parse("home.json", "{\n/* open"))
                .hasMessageContaining("line 2 has no closing");
        assertThatThrownBy(() -> StateFile.parse("home.json", "{,}")).hasMessageContaining("character 2");
    }

    @Test
    void scalars_stay_as_they_are_written() {
        List<String> written = List.of("no", "off", "True", "007", "0x1F", "1.10", "1e3", "+1", "-0", "22:22", ".inf");
        StateFile file =
                yaml("name: 2026\nroles:\n  1.10:\n    components: [%s]".formatted(String.join(", ", written)));
        assertThat(file.name()).isEqualTo("2026");
        assertThat(file.parts("roles")).isEqualTo(Map.of("1.10", Map.of("components", written)));
    }

    @Test
    void other_kinds_get_numbers_booleans_and_block_text() {
        StateFile file = yaml("""
                name: a
                deployments:
                  web: {replicas: 2, cpus: 0.50, once: false, user: "0", tag: !!str 1.10}
                  vm:
                    userData: |
                      a:\t
                      \tb
                """);
        assertThat(file.parts("deployments"))
                .containsEntry("web", Map.of("replicas", 2L, "cpus", 0.5, "once", false, "user", "0", "tag", "1.10"))
                .containsEntry("vm", Map.of("userData", "a:\t\n\tb\n"));
    }

    @Test
    void aliases_and_merge_keys_are_expanded() {
        StateFile file = yaml("""
                name: a
                x-usual: &usual
                  versions: 1.10
                  on: 2
                directives:
                  a: *usual
                  b: {on: 5, <<: *usual}
                  c: {<<: [{on: 7}, *usual]}
                """);
        assertThat(file.parts("directives"))
                .containsEntry("a", Map.of("versions", "1.10", "on", 2L))
                .containsEntry("b", Map.of("versions", "1.10", "on", 5L))
                .containsEntry("c", Map.of("versions", "1.10", "on", 7L));
        assertThat(file.fault("directives", "b", "versions: x")).hasMessageStartingWith("home.yaml line 3, ");
    }

    @Test
    void an_error_names_its_line_and_field() {
        assertThat(yaml(YAML).fault("directives", "weather", "prefer[1]: no weight"))
                .hasMessage("home.yaml line 17, directives.weather.prefer[1]: no weight");
        Map.of(
                        "name: a\ntasks:\n  x: {}\n  x: {}", "line 4, tasks.x: this key is given twice",
                        "name: a\ntasks:\n\tx: {}", "line 3, column 1",
                        "name: a\ntasks: [secret\n", "from line 2",
                        "name: a\n---\nname: b", "line 3: a second document",
                        "name: a\ntasks: !include b", "line 2, tasks: the tag !include",
                        "name: a\ntasks: &x {b: *x}", "line 2, tasks.b: no anchor &x",
                        "name: a\n[b]: c", "line 2: a key must be text",
                        "name: a\n\n\u0007", "line 3: the character U+0007",
                        "name: a\ntasks: {<<: 1}", "line 2, tasks.<<: expected a mapping",
                        "# nothing", "line 1, name: ")
                .forEach((text, message) -> assertThatThrownBy(() -> yaml(text))
                        .hasMessageStartingWith("home.yaml")
                        .hasMessageContaining(message)
                        .hasMessageNotContaining("secret"));
    }

    @Test
    void a_small_file_cannot_exhaust_the_heap_or_the_stack() {
        var laughs = new StringBuilder("name: a\nx-0: &a0 lol\n");
        for (int i = 1; i < 12; i++) {
            laughs.append("x-%d: &a%d [%s]\n"
                    .formatted(i, i, "*a%d, ".formatted(i - 1).repeat(10)));
        }
        String longText = "x-a: &a %s\nx-b: [%s]".formatted("a".repeat(3 << 20), "*a, ".repeat(100));
        String emptyObjects = "[" + "{},".repeat(1 << 20) + "]";
        for (String text : List.of(laughs.toString(), longText, emptyObjects, "a: " + emptyObjects)) {
            assertThatThrownBy(() -> StateFile.parse("home", text)).hasMessageContaining("Too many values at line");
        }
        assertThatThrownBy(() -> yaml("a: " + "[".repeat(1 << 20))).hasMessageContaining("deeper than 32 levels");
    }
}
