package network.mycelium.telemetry.core.promql.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import network.mycelium.telemetry.core.promql.QueryEngine;
import network.mycelium.telemetry.core.series.SeriesSource;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.Series;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/// Each limit ends a query with its name. The number of series that were read shows that it ends early.
class QueryLimitsTest {
    private static final long[] TIMES =
            LongStream.range(0, 100).map(i -> i * 1000).toArray();

    private final QueryEngine engine = new QueryEngine(new QueryLimits(10_000, 1000, 100, 2500));
    private int seriesCount = 1000;
    private int read;

    private final class Counted implements SeriesSource.Selected {
        private final Labels labels;

        Counted(int id) {
            labels = Labels.of("__name__", "up", "id", Integer.toString(id), "long", "a".repeat(1000));
        }

        @Override
        public Labels labels() {
            return labels;
        }

        @Override
        public Series read() {
            read++;
            return new Series(labels, TIMES, new double[TIMES.length], TIMES.length);
        }
    }

    private SeriesSource source() {
        read = 0;
        return (_, _, _) -> IntStream.range(0, seriesCount)
                .<SeriesSource.Selected>mapToObj(Counted::new)
                .toList();
    }

    private QueryResult range(String query) {
        return engine.range(source(), query, 0, 99_000, 1000, () -> false);
    }

    private static void assertRefused(Kind kind, String limit, ThrowingCallable query) {
        assertThatThrownBy(query)
                .hasMessageContaining(limit)
                .isInstanceOfSatisfying(
                        QueryException.class, e -> assertThat(e.kind()).isEqualTo(kind));
    }

    @Test
    void each_operation_that_keeps_series_ends_at_the_limit_of_samples() {
        for (String query : List.of(
                "up",
                "sum by (id) (up)",
                "quantile(0.5, up)",
                "topk(1000, up)",
                "sum(topk by (id) (0, up))",
                "sum(up + up)",
                "sum(count_values without () ('v', up))",
                "sum(histogram_quantile(0.5, label_join(up, 'le', '', 'id')))",
                "sum(max_over_time((up or up)[1m:1s]))")) {
            assertRefused(Kind.LIMIT, "limit of 10000 samples", () -> range(query));
            assertThat(read).as(query).isLessThan(250);
        }
        assertRefused(Kind.LIMIT, "10000 samples", () -> engine.instant(source(), "up[1h]", 99_000, () -> false));
    }

    @Test
    void an_aggregation_reads_more_samples_than_it_may_keep() {
        assertThat(range("count(rate(up[1m]))").series().getFirst().value(0)).isEqualTo(1000);
    }

    @Test
    void too_many_series_are_refused_before_any_is_read() {
        seriesCount = 1001;

        assertRefused(Kind.LIMIT, "limit of 1000 series", () -> range("sum(up)"));
        assertThat(read).isZero();
    }

    @Test
    void too_many_steps_are_refused_before_any_series_is_read() {
        assertRefused(
                Kind.LIMIT,
                "101 steps, and the limit is 100",
                () -> engine.range(source(), "up", 0, 101, 1, () -> false));
        assertRefused(Kind.LIMIT, "the limit is 250000", () -> range("max_over_time(up[100y:1ms])"));
        assertRefused(
                Kind.INVALID,
                "too far",
                () -> engine.range(source(), "up", Long.MIN_VALUE, Long.MAX_VALUE, 1, () -> false));
        assertThat(read).isZero();
    }

    @Test
    void a_deep_or_long_query_is_refused_by_the_parser() {
        for (String query : List.of(
                "(".repeat(30_000) + "1",
                "-".repeat(30_000) + "1",
                "abs(".repeat(10_000) + "up",
                "1+".repeat(30_000) + "1",
                "2^".repeat(30_000) + "1")) {
            assertRefused(Kind.LIMIT, "limit of 200 nested or chained", () -> range(query));
        }
        assertRefused(Kind.LIMIT, "the limit is 65536", () -> range("1" + " ".repeat(65_536)));
        assertRefused(Kind.LIMIT, "limit of 100 matchers", () -> range("up{" + "a!='b',".repeat(101) + "}"));
        assertThat(engine.instant(source(), "1+".repeat(199) + "1", 0, () -> false)
                        .series()
                        .getFirst()
                        .value(0))
                .isEqualTo(200);
    }

    @Test
    void a_label_cannot_grow_without_bounds() {
        seriesCount = 1;
        String doubled = "label_join(".repeat(40) + "up" + ", 'long', '', 'long', 'long')".repeat(40);

        assertRefused(Kind.LIMIT, "limit of 16384 characters", () -> range(doubled));
    }

    @Test
    void a_query_ends_soon_after_its_time_is_up() {
        var roomy = new QueryEngine(new QueryLimits(2_000_000, 1000, 11_000, 2500));
        for (String query : List.of(
                "sum(up)",
                "sum(quantile_over_time(0.5, up[1h]))",
                "sum_over_time(sum_over_time(vector(1)[1d:1s])[1d:1s])")) {
            var checks = new AtomicInteger();
            assertRefused(
                    Kind.TIMEOUT,
                    "time limit of 2.5 s",
                    () -> roomy.range(source(), query, 0, 99_000, 10, () -> checks.incrementAndGet() > 2));
            assertThat(read).as(query).isLessThan(20);
        }
    }

    @Test
    void the_time_limit_also_ends_a_costly_label_replace() {
        var checks = new AtomicInteger();
        String query = "label_replace(up, 'b', '', 'long', '(?:.*a){50}b')";

        assertRefused(
                Kind.TIMEOUT,
                "time limit",
                () -> engine.instant(source(), query, 0, () -> checks.incrementAndGet() > 2));
        assertThat(read).isLessThan(5);
    }

    @Test
    void a_large_regular_expression_is_refused_before_it_is_compiled() {
        String bomb = "'((a{1000}){1000}){1000}'";
        String groups = IntStream.range(0, 101).mapToObj(_ -> "(a)").collect(Collectors.joining());

        assertRefused(Kind.LIMIT, "At column 8: ", () -> range("up{id=~" + bomb + "}"));
        assertRefused(
                Kind.LIMIT,
                "limit of 10000 instructions",
                () -> range("label_replace(up, 'a', '', 'id', " + bomb + ")"));
        assertRefused(
                Kind.LIMIT, "limit of 100 groups", () -> range("label_replace(up, 'a', '', 'id', '" + groups + "')"));
        assertThat(read).isZero();
    }
}
