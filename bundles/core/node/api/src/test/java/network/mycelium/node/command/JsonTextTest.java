package network.mycelium.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
    void depth_is_bounded() {
        assertThatThrownBy(() -> JsonText.parse("[".repeat(100_000))).hasMessageContaining("deeper");
    }
}
