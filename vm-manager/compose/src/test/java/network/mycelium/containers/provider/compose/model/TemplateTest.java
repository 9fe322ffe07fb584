package network.mycelium.containers.provider.compose.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The chapter "Interpolation" of the Compose specification, whose operators are those of the POSIX shell.
class TemplateTest {
    private final List<String> unset = new ArrayList<>();
    private final Template template = new Template(Map.of("SET", "x", "EMPTY", "", "RAW", "$SET")::get, unset::add);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            :- | x | d  | d
            -  | x | `` | d
            :+ | d | `` | ``
            +  | d | d  | ``
            """)
    void only_a_colon_treats_an_empty_variable_as_unset(String operator, String set, String empty, String none) {
        assertThat(Stream.of("SET", "EMPTY", "NONE").map(name -> template.expand("${" + name + operator + "d}")))
                .containsExactly(set, empty, none);
    }

    @ParameterizedTest
    @ValueSource(strings = {"${NONE:?why}", "${NONE?why}", "${EMPTY:?why}", "${NONE:-${EMPTY:?why}}"})
    void a_missing_required_variable_fails_with_its_message(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> template.expand(text))
                .withMessageEndingWith(": why");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ${EMPTY?why}          | ``
            ${SET:-${NONE:?why}}  | x
            ${NONE:-${EMPTY:-d}}  | d
            ${NONE:-a:-b}         | a:-b
            ${NONE:-a}-${NONE:-b} | a-b
            $SET.$SET             | x.x
            ${SET}_y              | x_y
            $${SET}               | ${SET}
            $$$SET                | $x
            $1 $ $-               | $1 $ $-
            $RAW                  | $SET
            """)
    void a_text_expands_once_and_without_a_warning(String text, String expanded) {
        assertThat(template.expand(text)).isEqualTo(expanded);
        assertThat(unset).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"${}", "${ SET}", "${1}", "${SET/x/y}", "${SET:1}", "${SET:=d}", "${#SET}"})
    void other_features_of_a_shell_are_refused(String text) {
        assertThatThrownBy(() -> template.expand(text)).hasMessageStartingWith("invalid variable");
    }

    @Test
    void endless_nesting_is_refused_before_the_stack_overflows() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> template.expand("${NONE:-".repeat(5_000) + "}".repeat(5_000)));
    }
}
