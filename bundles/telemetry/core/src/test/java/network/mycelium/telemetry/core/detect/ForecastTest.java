package network.mycelium.telemetry.core.detect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ForecastTest {
    private static double[] values(int size, IntToDoubleFunction value) {
        return IntStream.range(0, size).mapToDouble(value).toArray();
    }

    @Test
    void a_line_is_extended() {
        Forecast forecast = Forecast.of(values(100, i -> 1000 - 2.0 * i), 24, 10);
        assertThat(forecast.model()).isEqualTo("linear");
        assertThat(forecast.points().getLast().value()).isCloseTo(782, within(1e-6));
        assertThat(forecast.error()).isCloseTo(0, within(1e-6));
    }

    @Test
    void an_exact_cycle_is_repeated() {
        Forecast forecast = Forecast.of(values(100, i -> i % 24), 24, 30);
        assertThat(forecast.model()).isEqualTo("seasonal-naive");
        assertThat(forecast.points().getLast()).isEqualTo(new Forecast.Point(9, 9, 9));
    }

    @Test
    void a_noisy_cycle_with_a_trend_gets_holt_winters_and_an_interval_of_the_size_of_its_noise() {
        var random = new Random(1);
        IntToDoubleFunction truth = i -> 100 + 0.1 * i + 20 * Math.sin(i * Math.PI / 12);
        Forecast forecast = Forecast.of(values(480, i -> truth.applyAsDouble(i) + random.nextGaussian()), 24, 24);
        Forecast.Point last = forecast.points().getLast();
        assertThat(forecast.model()).isEqualTo("holt-winters");
        assertThat(last.value()).isCloseTo(truth.applyAsDouble(503), within(1.5));
        assertThat(last.high() - last.value()).isBetween(1.4, 2.6);
        assertThat(forecast.error()).isBetween(0.7, 1.2);
    }

    @Test
    void a_series_that_was_never_negative_stays_so() {
        assertThat(Forecast.of(values(50, i -> 50 - i), 1, 20).points().getLast())
                .isEqualTo(new Forecast.Point(0, 0, 0));
    }

    @Test
    void every_length_of_history_gives_ordered_intervals_that_never_narrow() {
        var random = new Random(1);
        for (int size = Forecast.LEAST_VALUES; size < 60; size++) {
            Forecast forecast = Forecast.of(values(size, _ -> random.nextGaussian() - 9), 1 + size % 13, 40);
            assertThat(forecast.testedSteps()).isBetween(1, size / 2);
            assertThat(forecast.points()).hasSize(40).allMatch(point -> point.low() < point.value());
            assertThat(forecast.points().stream().map(point -> (float) (point.high() - point.low())))
                    .isSorted();
        }
        assertThatIllegalArgumentException().isThrownBy(() -> Forecast.of(new double[11], 1, 1));
    }
}
