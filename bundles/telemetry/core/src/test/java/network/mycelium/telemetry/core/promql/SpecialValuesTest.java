package network.mycelium.telemetry.core.promql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpecialValuesTest {
    private static void check(String text) {
        Script script = new Script().run("script", text);
        assertThat(script.failed).isEmpty();
        assertThat(script.passed).hasSize((int)
                text.lines().filter(line -> line.startsWith("eval")).count());
    }

    @Test
    void nan_is_a_value_that_spreads_through_sums_and_loses_every_ranking() {
        check("""
                load 1m
                  m{a="1"} NaN 1
                  m{a="2"} 2 NaN
                eval instant at 0 count(m)
                  {} 2
                eval instant at 0 sum(m)
                  {} NaN
                eval instant at 0 min(m) + max(m)
                  {} 4
                eval instant at 0 bottomk(1, m) or topk(1, m)
                  m{a="2"} 2
                eval instant at 0 m != m
                  m{a="1"} NaN
                eval instant at 0 m{a="1"} > 0 or m{a="1"} <= 0
                eval instant at 0 absent(m{a="1"})
                eval instant at 1m max_over_time(m[5m])
                  {a="1"} 1
                  {a="2"} 2
                eval instant at 1m rate(m[5m])
                  {a="1"} NaN
                  {a="2"} NaN
                """);
    }

    @Test
    void infinities_survive_compensated_sums_and_an_average_does_not_overflow() {
        check("""
                load 1m
                  m{a="1"} Inf Inf 1e308
                  m{a="2"} 1 -Inf 1e308
                eval range from 0 to 2m step 1m sum(m)
                  {} Inf NaN Inf
                eval range from 0 to 2m step 1m avg(m)
                  {} Inf NaN 1e308
                eval instant at 2m sum_over_time(m[5m])
                  {a="1"} Inf
                  {a="2"} -Inf
                eval instant at 1m clamp(m, -5, 5)
                  {a="1"} 5
                  {a="2"} -5
                eval range from 0 to 2m step 1m (time() - 60) / 0
                  {} -Inf NaN Inf
                """);
    }

    @Test
    void a_counter_reset_counts_in_exactly_the_windows_that_contain_it() {
        check("""
                load 1m
                  c 1000 1060 1120 60 120 180 240 60 60
                eval range from 2m to 8m step 1m rate(c[3m])
                  {} 1 1 1 1 1 1 0.5
                eval range from 1m to 8m step 1m irate(c[3m])
                  {} 1 1 1 1 1 1 1 0
                eval range from 2m to 8m step 1m resets(c[3m])
                  {} 0 1 1 0 0 1 1
                eval instant at 8m increase(c[9m])
                  {} 472.5
                eval instant at 3m delta(c[2m])
                  {} -2120
                """);
    }

    @Test
    void a_stale_marker_ends_a_series_at_once_and_is_no_sample_of_a_range() {
        check("""
                load 1m
                  m 1 2 stale _ 5
                eval range from 0 to 10m step 1m m
                  m 1 2 _ _ 5 5 5 5 5 _ _
                eval range from 0 to 4m step 1m absent(m)
                  {} _ _ 1 1 _
                eval range from 0 to 4m step 1m timestamp(m) + -m
                  {} -1 58 _ _ 235
                eval range from 0 to 4m step 1m count_over_time(m[2m])
                  {} 1 2 1 _ 1
                eval instant at 3m last_over_time(m[5m])
                  m 2
                eval instant at 4m sum_over_time(m[5m:1m]) + resets(m[5m])
                  {} 8
                """);
    }

    @ParameterizedTest
    @CsvSource({
        "NaN, NaN",
        "Infinity, +Inf",
        "-Infinity, -Inf",
        "-0.0, -0",
        "1e20, 100000000000000000000",
        "1e21, 1e+21",
        "1e-6, 0.000001",
        "-1.5e-7, -1.5e-07"
    })
    void a_value_is_printed_as_prometheus_prints_it(double value, String text) {
        assertThat(PromQl.number(value)).isEqualTo(text);
    }
}
