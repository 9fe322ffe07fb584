package network.mycelium.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// JSON is read as RFC 8259 has it, and nothing else is.
class JsonTextTest {
    @Test
    void values_are_read() {
        assertThat(JsonText.parse(" {\"a\": [1, -2.5e1, true, null, \"x\\u00e9\\n\"], \"b\": {}} "))
                .isEqualTo(Map.of("a", Arrays.asList(1L, -25.0, true, null, "xé\n"), "b", Map.of()));
        assertThat(JsonText.parse("[]")).isEqualTo(List.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[1,]",
                "{\"a\":1,}",
                "01",
                "1.",
                "nul",
                "\"a",
                "\"\n\"",
                "\"\\x\"",
                "\"\\u12g4\"",
                "1 2",
                "{\"a\":1,\"a\":2}",
                "{a:1}",
                "NaN",
                "+1",
                "'a'"
            })
    void other_text_is_refused(String text) {
        assertThatThrownBy(() -> JsonText.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_fault_is_told_with_its_place() {
        assertThatThrownBy(() -> JsonText.parse("{\n  \"a\": 1,\n  b: 2\n}"))
                .hasMessage("This is no JSON: at line 3, character 3 there should be a name in quotes.");
        assertThatThrownBy(() -> JsonText.parse("[1 2]")).hasMessageContaining("at character 4 there");
        assertThatThrownBy(() -> JsonText.parse("{\"a\": 1,\n\"a\": 2}")).hasMessageContaining("again at line 2");
    }

    @Test
    void comments_and_trailing_commas_are_an_option() {
        String text = "# a\n{\"a\" /* b\n */ : [1, 2,], // c\n \"//\": \"#\",} // d";
        var options = new JsonText.Options().comments();

        assertThat(JsonText.parse(text, options)).isEqualTo(Map.of("a", List.of(1L, 2L), "//", "#"));
        assertThat(JsonText.isValue(text)).isFalse();
        for (String invalid : List.of("[,]", "{,}", "[1,,]", "1,", "/ 1", "// 1")) {
            assertThatThrownBy(() -> JsonText.parse(invalid, options), invalid).hasMessageContaining("no JSON");
        }
        assertThatThrownBy(() -> JsonText.parse("[\n/*/ 1]", options)).hasMessageContaining("line 2 has no closing");
    }

    @Test
    void a_repeated_name_can_be_reported_and_its_last_value_counts() {
        List<String> paths = new ArrayList<>();
        var options = new JsonText.Options().duplicates(path -> paths.add(path.toString()));

        assertThat(JsonText.parse("{\"a\": [0, {\"b\": 1, \"b\": 2}], \"a\": 3}", options))
                .isEqualTo(Map.of("a", 3L));
        assertThat(paths).containsExactly("a[1].b", "a");
    }

    @Test
    void a_listener_learns_the_path_and_line_of_each_value_and_the_text_of_numbers() {
        List<String> values = new ArrayList<>();
        var options = new JsonText.Options()
                .comments()
                .listener((path, line, number) -> values.add(path + ":" + line + ":" + number));

        JsonText.parse("/*\n*/ {\"a\":\n [1.10,\n true], \"b\": \"2\"}", options);

        assertThat(values).containsExactly(":2:", "a:2:", "a[0]:3:1.10", "a[1]:4:", "b:4:");
    }

    @Test
    void the_limit_of_depth_and_the_type_of_numbers_are_options() {
        var options = new JsonText.Options().maxDepth(1).numbers(BigDecimal::new);
        String large = "9".repeat(100);

        assertThat(JsonText.parse("[" + large + "]", options)).isEqualTo(List.of(new BigDecimal(large)));
        assertThat(JsonText.isValue(large)).isFalse();
        assertThatThrownBy(() -> JsonText.parse("01", options)).hasMessageContaining("no JSON");
        assertThatThrownBy(() -> JsonText.parse("[[1]]", options)).hasMessageContaining("deeper than 1");
    }

    @Test
    void depth_is_bounded() {
        assertThatThrownBy(() -> JsonText.parse("[".repeat(100_000))).hasMessageContaining("deeper");
    }
}
