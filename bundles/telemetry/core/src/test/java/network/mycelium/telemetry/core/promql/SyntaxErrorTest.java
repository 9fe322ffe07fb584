package network.mycelium.telemetry.core.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.Random;
import network.mycelium.telemetry.core.promql.syntax.QueryLimits;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;
import network.mycelium.telemetry.series.QueryResult.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SyntaxErrorTest {
    private static String error(String query) {
        QueryException error = catchThrowableOfType(QueryException.class, () -> PromQl.check(query));
        assertThat(error).as(query).isNotNull();
        assertThat(error.kind()).isEqualTo(Kind.INVALID);
        return error.getMessage();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                       |  1 | Expected an expression but found the end
            sum(up                   |  7 | Expected ")"
            up +                     |  5 | Expected an expression
            up down                  |  4 | but found "down"
            up{job="a"               | 11 | Expected "," or "}"
            up{job=a}                |  8 | a string in quotes
            up{job=="a"}             |  8 | a string in quotes
            up{job="a}               |  8 | no closing quote
            up{job="\\d"}            |  9 | escape is invalid
            up{job=~"("}             |  9 | "(" is invalid
            up{job=~"(?=a)"}         |  9 | is invalid
            up{job=“a”}              |  8 | the character U+201C
            up\u00a0+ 1              |  3 | the character U+00A0
            up{__name__="a"}         |  1 | names its metric twice
            {job=~".*"}              |  1 | refuses the empty value
            rate(up)                 |  6 | needs a range vector here
            rate(up[5x])             |  9 | neither a number nor a duration
            rate(up[0s])             |  9 | at least 1ms
            rate(up[999y])           |  9 | 292 years
            rate(sum(up)[5m])        | 13 | write it like [5m:]
            rat(up[5m])              |  1 | no function or aggregation "rat"
            1 + limitk(1, up)        |  5 | experimental
            topk(3)                  |  1 | needs 2 arguments
            abs(up, up)              |  9 | 1 argument at most
            1 > 2                    |  3 | needs "bool"
            up and 1                 |  4 | an instant vector on each side
            up[5m] + 1               |  8 | not a range vector
            sum(up) offset 5m        |  9 | directly after a selector
            up @ 1e300               |  6 | too far from 1970
            1e999                    |  1 | too large
            """)
    void an_error_names_its_column_and_its_reason(String query, int column, String reason) {
        assertThat(error(query)).startsWith("At column " + column + ": ").contains(reason);
    }

    @Test
    void an_error_in_several_lines_names_its_line() {
        for (String end : List.of("\n", "\r\n")) {
            assertThat(error("sum( # all" + end + "  rate(up)" + end + ")")).startsWith("At line 2, column 8: ");
            assertThat(PromQl.check("sum( # all" + end + "  up" + end + ")")).isEqualTo(Type.VECTOR);
        }
    }

    @Test
    void a_damaged_query_is_answered_or_refused_but_never_fails_otherwise() {
        List<String> queries = List.of(
                "sum by (a) (rate(up{a=~'x.*|[\\\\d-z]{2}',b!='\\x41'}[5m] offset -1m)) / on(a) group_left(b) up > 0x1f",
                "topk(2, max_over_time((up @ end() or vector(-1e3))[10m:1m])) unless count_values('v', up)",
                "label_replace(histogram_quantile(.5, up), 'c', '${1}x', 'a', '(?i)(.)\\\\Q.\\\\E?') ^ -time()");
        String letters = String.join("", queries);
        var data = new ScriptData();
        data.load("up{a=\"x\", le=\"+Inf\"} 1 NaN stale 4", 60_000, false);
        var engine = new QueryEngine(QueryLimits.DEFAULT);
        var random = new Random(1);
        int answered = 0;

        for (int round = 0; round < 6000; round++) {
            var query = new StringBuilder(queries.get(round % queries.size()));
            int at = random.nextInt(query.length());
            int from = random.nextInt(letters.length() - 2);
            query.replace(at, at + random.nextInt(3), letters.substring(from, from + random.nextInt(3)));
            try {
                engine.range(data, query.toString(), 0, 240_000, 60_000, () -> false);
                answered++;
            } catch (QueryException e) {
                assertThat(e.getMessage()).as(query.toString()).endsWith(".");
            }
        }
        assertThat(answered).isBetween(500, 5500);
    }
}
