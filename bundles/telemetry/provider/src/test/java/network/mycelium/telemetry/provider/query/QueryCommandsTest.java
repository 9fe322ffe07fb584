package network.mycelium.telemetry.provider.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.node.TestCommands;
import network.mycelium.node.TestCommands.Answer;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.UsageException;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryResult.Type;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;

class QueryCommandsTest {
    private static final long NOW = Instant.parse("2026-12-24T18:00:00Z").toEpochMilli();
    private static final long HOUR = 3_600_000;

    private Supplier<QueryResult> result = () -> new QueryResult(Type.VECTOR, List.of(), "", List.of(), List.of());
    private List<Object> asked;

    private final TimeSeries series = (TimeSeries) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {TimeSeries.class}, (_, _, arguments) -> {
                asked = List.of(arguments);
                return result.get();
            });
    private final TestCommands commands =
            new TestCommands(new QueryCommands(series, Clock.fixed(Instant.ofEpochMilli(NOW), ZoneOffset.ofHours(1))));

    private Answer run(String... words) {
        return commands.run(
                Stream.concat(Stream.of("metrics"), Stream.of(words)).toArray(String[]::new));
    }

    private void answer(Type type, List<Series> all, String... missing) {
        result = () -> new QueryResult(type, all, "", List.of(), List.of(missing));
    }

    /// One value each hour, up to now.
    private static Series hourly(Labels labels, double... values) {
        long[] times = IntStream.range(0, values.length)
                .mapToLong(i -> NOW - (values.length - 1 - i) * HOUR)
                .toArray();
        return new Series(labels, times, values, values.length);
    }

    private static List<Series> many(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> hourly(Labels.of("i", "" + i), i))
                .toList();
    }

    @Test
    void a_period_gives_the_last_value_and_a_sparkline() {
        answer(Type.MATRIX, List.of(hourly(Labels.of("device", "bed-1"), 18, 19, 22, 25, 23, 21.4)));
        assertThat(run("query", "x", "--since", "6h", "--step", "1h").out())
                .isEqualTo("DEVICE  LAST  6 HOURS\nbed-1   21.4  ·▁▂▅█▆▄\n");
        assertThat(asked).containsExactly("x", NOW - 6 * HOUR, NOW, HOUR, QueryScope.NETWORK);
    }

    @Test
    void an_instant_query_shows_the_labels_that_differ() {
        answer(
                Type.VECTOR,
                List.of(hourly(Labels.of("job", "a", "node", "elm"), 1), hourly(Labels.of("job", "a"), 0.5)));
        assertThat(run("query", "x", "--local").out()).isEqualTo("NODE  VALUE\nelm   1\n-     0.5\n");
        assertThat(asked).containsExactly("x", NOW, QueryScope.NODE);
    }

    @Test
    void scalars_strings_raw_samples_and_nothing_are_shown() {
        assertThat(run("query", "x").out()).startsWith("No series match.");
        answer(Type.SCALAR, List.of(hourly(Labels.EMPTY, 2)));
        assertThat(run("query", "1+1").out()).isEqualTo("VALUE\n2\n");
        answer(Type.MATRIX, List.of(hourly(Labels.of(Labels.NAME, "x"), 1, 8, 2)));
        assertThat(run("query", "x[3h]").out()).isEqualTo("METRIC  LAST  2 HOURS\nx       2     ▁█▂\n");
        result = () -> new QueryResult(Type.STRING, List.of(), "a\u001b", List.of(), List.of());
        assertThat(run("query", "'a'").out()).isEqualTo("a\\u001b\n");
    }

    @Test
    void json_has_values_that_are_not_finite_as_strings() {
        answer(Type.MATRIX, List.of(hourly(Labels.of("a", "b"), 1.5, Double.NaN, Double.POSITIVE_INFINITY)), "elm");
        assertThat(run("query", "x", "--since", "2h", "--step", "1h", "--json").out())
                .isEqualToIgnoringWhitespace("""
                        {"series":[{"labels":{"a":"b"},"last":"+Inf",
                          "times":[1798128000000,1798131600000,1798135200000],"values":[1.5,"NaN","+Inf"]}],
                         "total":1,"start":1798128000000,"end":1798135200000,"step":3600000,"text":null,
                         "missing":["elm"],"warnings":[]}""");
    }

    @Test
    void a_list_that_was_cut_says_so() {
        answer(Type.VECTOR, many(60));
        assertThat(run("query", "x").out()).hasLineCount(52).contains("Only the first 50 of 60 series are shown.");
        assertThat(new JSONObject(run("query", "x", "--json").out()).getJSONArray("series"))
                .hasSize(60);
        var cut = new JSONObject(run("query", "x", "--json", "--limit", "3").out());
        assertThat(cut.getJSONArray("series")).hasSize(3);
        assertThat(cut.getJSONArray("warnings")).containsExactly("Only the first 3 of 60 series are shown.");
        assertThat(run("export", "x", "--since", "1h", "--format", "svg").out())
                .contains("Only the first 20 of 60 series are shown.");
    }

    @Test
    void labels_members_and_warnings_stay_text() {
        String escape = "\u001b[2J\r\n";
        result = () -> new QueryResult(
                Type.MATRIX,
                List.of(hourly(Labels.of(Labels.NAME, escape, escape, escape), 1)),
                "",
                List.of("careful" + escape),
                List.of("elm" + escape));
        assertThat(run("query", "x", "--since", "1h").out())
                .hasLineCount(4)
                .contains("no data from elm\\u001b[2J", "careful\\u001b[2J")
                .doesNotContain("\u001b", "\r");
        assertThat(run("list").out()).hasLineCount(4).doesNotContain("\u001b", "\r");
        assertThat(run("export", "x", "--since", "1h", "--partial").out()).doesNotContain("\u001b", "\r");
    }

    @Test
    void a_time_is_a_duration_a_date_or_seconds() {
        for (String time : List.of("19h", "2026-12-24", "2026-12-24 00:00", "2026-12-23T23:00:00Z", "1798066800")) {
            assertThat(run("query", "x", "--at", time).err()).isEmpty();
            assertThat(asked.get(1)).as(time).isEqualTo(NOW - 19 * HOUR);
        }
        run("query", "x", "--since", "7h", "--until", "1h");
        assertThat(asked).containsSequence(NOW - 7 * HOUR, NOW - HOUR, 120_000L);
    }

    @Test
    void options_that_cannot_be_honoured_are_refused() {
        for (String line : List.of(
                "--since soon",
                "--since 60",
                "--since 200000d",
                "--since 99y",
                "--since 0s",
                "--at 2026-13-01",
                "--at +999999999-01-01T00:00Z",
                "--step 1m",
                "--until 1h",
                "--since 1h --until 2h",
                "--since 1h --at 1h",
                "--since 1h --step 0")) {
            Answer answer = run(("query x " + line).split(" "));
            assertThat(answer.exit()).as(line).isEqualTo(UsageException.EXIT);
            assertThat(answer.err()).as(line).contains("--");
        }
        assertThat(asked).isNull();
    }

    @Test
    void an_invalid_query_is_a_usage_error_and_a_limit_a_failure() {
        result = () -> {
            throw new QueryException(QueryException.Kind.INVALID, "At 1:2.");
        };
        assertThat(run("query", "x(")).isEqualTo(new Answer(UsageException.EXIT, "", "At 1:2."));
        assertThat(run("list", "x{").exit()).isEqualTo(UsageException.EXIT);
        result = () -> {
            throw new QueryException(QueryException.Kind.LIMIT, "Too large.");
        };
        assertThat(run("query", "x")).isEqualTo(new Answer(1, "", "Too large."));
    }

    @Test
    void the_list_counts_the_series_of_each_metric() {
        answer(
                Type.MATRIX,
                List.of(
                        hourly(Labels.of(Labels.NAME, "up", "node", "elm")),
                        hourly(Labels.of(Labels.NAME, "up", "job", "a")),
                        hourly(Labels.of(Labels.NAME, "load"))));
        assertThat(run("list", "{node=\"elm\"}").out())
                .isEqualTo("METRIC  SERIES  LABELS\nload    1       -\nup      2       job, node\n");
        assertThat(asked)
                .containsExactly(List.of(LabelMatcher.equal("node", "elm")), NOW - 24 * HOUR, NOW, QueryScope.NETWORK);
    }

    @Test
    void an_export_refuses_an_incomplete_or_huge_result() {
        answer(Type.MATRIX, List.of(hourly(Labels.EMPTY, 1, 2)), "elm");
        assertThat(run("export", "x", "--since", "1h").err()).contains("no data from elm", "--partial");
        assertThat(run("export", "x", "--since", "1h", "--step", "1h", "--partial")
                        .out())
                .isEqualTo("time,value\n2026-12-24T17:00:00Z,1\n2026-12-24T18:00:00Z,2\n");
        answer(Type.MATRIX, many(300));
        assertThat(run("export", "x", "--since", "1h", "--step", "1s").err()).contains("the limit is 1000000");
    }

    @Test
    void an_export_of_no_series_fails() {
        answer(Type.MATRIX, List.of());
        Answer answer = run("export", "mistyped", "--since", "1h");
        assertThat(answer.exit()).isEqualTo(1);
        assertThat(answer.err()).startsWith("No series match");
        assertThat(answer.out()).isEmpty();
    }

    @Test
    void read_only_access_is_enough() {
        assertThat(commands.group().commands().commands()).allMatch(command -> command.access() == Access.READ_ONLY);
    }
}
