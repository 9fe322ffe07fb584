package network.mycelium.component.director.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.node.command.JsonText;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// A file is read whole, or refused with the line that is wrong.
class StateFileTest {
    private static final int ROUNDS = Seeds.rounds("mutations", 5_000);
    private static final String FILE = """
            {
              "name": "home",
              "x-note": "whose this is",
              "directives": {
                "greeter": {},
                "weather.core": {
                  "on": 3,
                  "set": {"a \\"b\\"": "}]"},
                  "prefer": [
                    "zone=a:80",
                    "zone=b:20"
                  ]
                }
              },
              "tasks": {}
            }
            """;

    private static StateFile parse(String text) {
        return StateFile.parse("home.json", text);
    }

    @Test
    void parts_are_read_by_kind_and_name() {
        StateFile file = parse(FILE);
        assertThat(file.name()).isEqualTo("home");
        assertThat(file.kinds()).containsOnlyKeys("directives", "tasks");
        assertThat(file.parts("directives")).containsOnlyKeys("greeter", "weather.core");
        assertThat(file.parts("directives").get("weather.core")).containsEntry("on", 3L);
        assertThat(file.parts("roles")).isEmpty();
    }

    @Test
    void a_fault_names_its_line_and_field() {
        StateFile file = parse(FILE);
        assertThat(file.fault("directives", "weather.core", "on: this is no number"))
                .hasMessage("home.json line 7, directives.weather.core.on: this is no number");
        assertThat(file.fault("directives", "weather.core", "Invalid --on: x"))
                .hasMessage("home.json line 7, directives.weather.core.on: Invalid --on: x");
        assertThat(file.fault("directives", "weather.core", "prefer[1]: no weight"))
                .hasMessageStartingWith("home.json line 11, ");
        assertThat(file.fault("directives", "greeter", "No index lists greeter: none"))
                .hasMessage("home.json line 5, directives.greeter: No index lists greeter: none");
    }

    @Test
    void what_is_no_such_file_is_refused_with_what_to_do() {
        assertThatThrownBy(() -> parse("{\n  \"name\": \"home\",\n  \"tasks\" {}\n}"))
                .hasMessageStartingWith("home.json: This is no JSON: at line 3, character 11");
        assertThatThrownBy(() -> parse("[]")).hasMessageStartingWith("home.json line 1: expected an object");
        assertThatThrownBy(() -> parse("{}")).hasMessageContaining("as \"name\": \"home\"");
        assertThatThrownBy(() -> parse("{\"name\": \"two words\"}")).hasMessageStartingWith("home.json line 1, name: ");
        assertThatThrownBy(() -> parse("{\"name\": \"home\",\n\"tasks\": {\"forecast\": []}}"))
                .hasMessageStartingWith("home.json line 2, tasks.forecast: expected an object");
    }

    @Test
    void any_json_is_read_or_refused() {
        mutate(FILE, "{}[]\",:\\ \n\tx1-e.u/*#");
    }

    @Test
    void any_yaml_is_read_or_refused() {
        mutate("""
                name: home
                x-usual: &a {on: 3, versions: 1.10}
                directives:
                  greeter: *a
                  weather:
                    <<: *a
                    prefer:
                      - "zone=a:80\\U00000041"
                    set:
                      text: |
                        a line
                """, "{}[]\"',:\\ \n\tx1-.uUF&*!%?|>#<");
    }

    private static void mutate(String sample, String letters) {
        long seed = Seeds.first();
        var random = new Random(seed);
        int read = 0;
        for (int round = 0; round < ROUNDS; round++) {
            var text = new StringBuilder(sample);
            for (int n = random.nextInt(3); n >= 0; n--) {
                int at = random.nextInt(text.length());
                switch (random.nextInt(3)) {
                    case 0 -> text.setCharAt(at, letters.charAt(random.nextInt(letters.length())));
                    case 1 -> text.insert(at, letters.charAt(random.nextInt(letters.length())));
                    default -> text.delete(at, Math.min(text.length(), at + random.nextInt(1, 20)));
                }
            }
            try {
                StateFile file = parse(text.toString());
                // A place is found for whatever may be said of it.
                file.kinds()
                        .forEach((kind, parts) -> parts.forEach((part, fields) -> fields.keySet()
                                .forEach(field -> assertThat(file.fault(kind, part, field + ": x"))
                                        .hasMessageStartingWith("home.json line "))));
                read++;
            } catch (IllegalArgumentException e) {
                assertThat(e.getMessage()).startsWith("home.json");
            } catch (RuntimeException | StackOverflowError e) {
                fail("replay with -Dseed=" + seed + ", round " + round + ": " + text, e);
            }
        }
        assertThat(read).isPositive();
    }

    @Test
    void differences_are_told_field_by_field() {
        Map<String, Object> before = Map.of("on", 3, "set", Map.of("a", "1", "b", "2"));
        assertThat(Differences.between(Optional.of(before), Optional.of(before)))
                .isEmpty();
        assertThat(Differences.between(
                        Optional.of(before), Optional.of(Map.of("on", 4, "set", Map.of("b", "2", "c", List.of("x"))))))
                .containsExactlyInAnyOrder("on: 3 -> 4", "set.a: no more 1", "set.c: [\"x\"]");
        assertThat(Differences.between(Optional.empty(), Optional.of(Map.of("on", 4))))
                .containsExactly("on: 4");
    }

    @Test
    void what_is_written_reads_as_it_was() {
        Map<String, Object> file = Map.of(
                "directives",
                Map.of("greeter", Map.of(), "weather", Map.of("set", Map.of("a", "x".repeat(90)), "on", 3L)));
        String text = Layout.of(file);
        assertThat(JsonText.parse(text)).isEqualTo(file);
        assertThat(text.lines())
                .contains("  \"directives\": {")
                .anyMatch(line -> line.startsWith("    \"greeter\": {}"));
    }
}
