package network.mycelium.telemetry.core.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelRegexTest {
    private static List<LabelMatcher> matcher(String expression) {
        return List.of(new LabelMatcher("a", LabelMatcher.Type.REGEX, expression));
    }

    private static boolean matches(String expression, String value) {
        return LabelFilter.metered(matcher(expression)).test(Labels.of("a", value));
    }

    private static String join(Random random, int most, String... parts) {
        return random.ints(random.nextInt(most + 1), 0, parts.length)
                .mapToObj(i -> parts[i])
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "((a{1000}){1000}){1000}",
                "(?:(?:a{0,999}){999,}){999}",
                "a{999}(?i){999}\\Q\\E{999}",
                "[+-[:alpha:](a{999}){999}]",
                "((a{999}[)]\\)){999}[]()]){999}"
            })
    void nested_counts_are_refused(String expression) {
        assertThatThrownBy(() -> LabelRegex.compile(expression)).hasMessageContaining("limit of 10000 instructions");
    }

    @Test
    void the_estimate_bounds_the_size_of_the_compiled_program() {
        String[] parts = "( ( ) ) (?: (?i) [ ] ^ - [:alpha:] \\ \\Q \\E \\d \\x41 a a | * ? {30} {30} {0,30} {30,}"
                .split(" ", -1);
        var random = new Random(1);
        int valid = 0;
        for (int round = 0; round < 20_000; round++) {
            String expression = join(random, 10, parts);
            long estimate = new RegexSize(expression).instructions();
            if (estimate <= RegexSize.MAX && isValid(expression)) {
                valid++;
                assertThat((long) Pattern.compile(expression).programSize())
                        .as(expression)
                        .isLessThan(3 * estimate + 70);
            }
        }
        assertThat(valid).isGreaterThan(2000);
    }

    private static boolean isValid(String expression) {
        try {
            Pattern.compile(expression);
            return true;
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    @Test
    void the_shortcuts_match_what_the_compiled_expression_matches() {
        var random = new Random(1);
        for (int round = 0; round < 10_000; round++) {
            String expression = join(random, 5, "a", "b", "|", "(", ")", "\\", ".", "*", "+");
            String value = join(random, 2, "a", "b", ".", "|", ")", "\\", "\n");
            if (isValid(expression)) {
                assertThat(matches(expression, value))
                        .as("%s on %s", expression, value)
                        .isEqualTo(Pattern.compile(expression, Pattern.DOTALL).matches(value));
            } else {
                assertThatThrownBy(() -> matches(expression, value)).hasMessageContaining("is invalid");
            }
        }
    }

    @Test
    void common_expressions_and_long_lists_of_values_are_within_the_limits() {
        String hosts = IntStream.range(0, 3000)
                .mapToObj(i -> "host-" + i + "\\.example")
                .collect(Collectors.joining("|", "(", ")"));

        assertThat(matches(hosts, "host-2999.example")).isTrue();
        assertThat(matches(hosts, "host-2999-example")).isFalse();
        assertThat(matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "01234567-89ab-cdef-0123-456789abcdef"))
                .isTrue();
        assertThat(matches("(?i)\\pL+ 温度 [а-я]", "Küche 温度 Ж")).isTrue();
        assertThat(matches("(a+)+b", "a".repeat(4000))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"(?i)\u1c80", "(?i:\\x{1c88})", "(?si)[\\x{1000}-\\x{2000}]", "(?i)\\Q\u1c81", "(?i)[^а-温]"})
    void letters_whose_case_the_library_cannot_fold_are_refused(String expression) {
        assertThatThrownBy(() -> LabelRegex.compile(expression)).hasMessageContaining("U+1C80");
    }

    @Test
    void an_overflow_of_the_stack_is_an_error_of_the_query() {
        assertThatThrownBy(() -> LabelRegex.guarded("a", () -> recurse(0))).hasMessageContaining("limit of the stack");
    }

    private static int recurse(int depth) {
        return depth < 0 ? 0 : recurse(depth + 1) + 1;
    }

    @Test
    void the_expressions_of_one_selector_share_a_limit() {
        List<LabelMatcher> many = Collections.nCopies(30, matcher("a{1000}").getFirst());

        assertThatThrownBy(() -> new LabelFilter(many)).hasMessageContaining("limit of 20000 instructions");
    }

    @Test
    void a_pass_over_a_store_matches_each_value_once_and_ends_at_the_limit_of_steps() {
        LabelFilter filter = LabelFilter.metered(matcher("(x{1000}){4}"));
        String padding = "a".repeat(4000);

        assertThat(Collections.nCopies(1000, Labels.of("a", padding))).noneMatch(filter);
        assertThatThrownBy(() -> IntStream.range(0, 20).forEach(i -> filter.test(Labels.of("a", i + padding))))
                .hasMessageContaining("limit of 200 million steps");
    }
}
