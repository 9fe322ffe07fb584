package network.mycelium.containers.provider.compose.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The "Env_file format" of the Compose specification.
class EnvFileTest {
    private static final Map<String, String> CALLER = Map.of("OTHER", "x");

    private final List<String> warnings = new ArrayList<>();

    private Map<String, Node> read(String text) {
        return EnvFile.dotenv("a.env", text, CALLER::get, warnings::add);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            VAR=VAL                         | VAL
            VAR="VAL"                       | VAL
            VAR='VAL'                       | VAL
            VAR: VAL                        | VAL
            VAR = VAL                       | VAL
            export VAR=VAL                  | VAL
            VAR=                            | ``
            VAR=a=b                         | a=b
            VAR=VAL # comment               | VAL
            VAR=VAL# not a comment          | VAL# not a comment
            VAR="VAL # not a comment"       | VAL # not a comment
            VAR="VAL" # comment             | VAL
            VAR='$OTHER'                    | $OTHER
            VAR='${OTHER}'                  | ${OTHER}
            VAR="${OTHER}"                  | x
            VAR=$OTHER/bin                  | x/bin
            VAR="\\$OTHER"                  | $OTHER
            VAR='Let\\'s go!'               | Let's go!
            VAR="{\\"hello\\": \\"json\\"}" | {"hello": "json"}
            VAR='some\\tvalue'              | some\\tvalue
            VAR=some\\tvalue                | some\\tvalue
            VAR="a\\\\b"                    | a\\b
            """)
    void a_line_has_the_value_that_the_specification_gives(String line, String value) {
        assertThat(read(line).get("VAR").text()).isEqualTo(value);
    }

    @Test
    void double_quotes_decode_control_characters() {
        assertThat(read("VAR=\"a\\tb\\nc\\r\"").get("VAR").text()).isEqualTo("a\tb\nc\r");
    }

    @Test
    void a_quoted_value_spans_lines() {
        assertThat(read("KEY='a\n# b\nc'\n").get("KEY").text()).isEqualTo("a\n# b\nc");
    }

    @Test
    void a_line_sees_the_lines_before_it() {
        assertThat(read("A=1\nA=${A}2\nB=${A}3").get("B").text()).isEqualTo("123");
    }

    @Test
    void a_name_alone_takes_the_value_of_the_caller_or_stays_unset() {
        assertThat(read("OTHER\nNONE\n"))
                .containsOnlyKeys("OTHER")
                .extractingByKey("OTHER")
                .returns("x", Node::text);
    }

    @Test
    void a_warning_counts_the_lines_of_comments_and_quoted_values() {
        read("# one\nA='two\nthree'\n\nB=$NONE");

        assertThat(warnings).singleElement().asString().startsWith("a.env line 5: the variable NONE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MY KEY=hunter2", "=hunter2", "KEY=\"hunter2", "KEY=${hunter2", "KEY!=hunter2"})
    void an_invalid_line_is_named_but_not_quoted(String line) {
        assertThatThrownBy(() -> read("A=1\n" + line))
                .hasMessageStartingWith("a.env line 2: ")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"quoted\"", "$OTHER", "a # b", "a=b", "trailing ", ""})
    void the_raw_format_passes_a_value_as_it_is(String value) {
        assertThat(EnvFile.raw("a.env", "# comment\n\nVAR=" + value, CALLER::get)
                        .get("VAR")
                        .text())
                .isEqualTo(value);
    }
}
