package network.mycelium.telemetry.provider.detect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.node.TestCommands;
import network.mycelium.node.command.UsageException;
import network.mycelium.telemetry.provider.MemoryTimeSeries;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;

class ForecastCommandsTest {
    private static final Instant NOW = Instant.parse("2026-12-24T18:00:00Z");

    private final MemoryTimeSeries series = new MemoryTimeSeries();

    /// One sample each minute. The function takes minutes from now, which are negative.
    private void history(String disk, int from, int to, IntToDoubleFunction value) {
        Labels labels = Labels.of("__name__", "free", "disk", disk);
        series.append(IntStream.rangeClosed(from, to)
                .mapToObj(i -> new Sample(labels, NOW.toEpochMilli() + 60_000L * i, value.applyAsDouble(i)))
                .toList());
    }

    private TestCommands.Answer run(String... words) {
        return new TestCommands(new ForecastCommands(series, InstantSource.fixed(NOW)))
                .run(Stream.concat(Stream.of("metrics", "forecast"), Stream.of(words))
                        .toArray(String[]::new));
    }

    private static JSONObject first(TestCommands.Answer answer) {
        return new JSONObject(answer.out()).getJSONArray("series").getJSONObject(0);
    }

    private static double last(JSONArray values) {
        return values.getDouble(values.length() - 1);
    }

    @Test
    void a_short_history_with_gaps_and_nan_gives_its_trend() {
        history("a", -600, -300, i -> i % 7 == 0 ? Double.NaN : 1000 - i);
        history("a", -250, 0, i -> i == -9 ? Double.POSITIVE_INFINITY : 1000 - i);
        JSONObject forecast = first(run("free", "--for", "1h", "--json"));
        assertThat(last(forecast.getJSONArray("values"))).isCloseTo(940, within(1.0));
        assertThat(last(forecast.getJSONArray("times"))).isEqualTo(NOW.toEpochMilli() + 3.6e6);
        assertThat(run("free").out()).contains("IN 1 DAY", "PAST ERROR", "the past error covers only");
    }

    @Test
    void a_daily_cycle_continues_in_phase_though_the_last_hours_are_missing() {
        history("a", -5 * 1440, -180, i -> 50 + 40 * Math.sin(i * Math.PI / 720));
        assertThat(last(first(run("free", "--for", "6h", "--json")).getJSONArray("values")))
                .isCloseTo(90, within(1.0));
    }

    @Test
    void series_without_a_forecast_are_named() {
        history("new", 0, 0, _ -> 1);
        history("old", -600, -500, _ -> 1);
        assertThat(run("free").out()).contains("{disk=\"new\"} has too little history", "{disk=\"old\"} has no recent");
        assertThat(run("none").out()).startsWith("No series match");
        assertThat(run("free[").exit()).isEqualTo(UsageException.EXIT);
        IntStream.range(0, 50).forEach(i -> history("d" + i, 0, 0, _ -> 1));
        assertThat(run("free").err()).contains("52 series, and the limit is 50");
    }
}
