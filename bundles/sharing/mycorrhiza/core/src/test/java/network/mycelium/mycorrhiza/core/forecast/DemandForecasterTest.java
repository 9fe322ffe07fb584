package network.mycelium.mycorrhiza.core.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.core.forecast.Prediction.Estimate;
import network.mycelium.mycorrhiza.core.forecast.Prediction.Forecast;
import network.mycelium.mycorrhiza.core.forecast.Prediction.PastError;
import network.mycelium.mycorrhiza.core.forecast.Prediction.TooLittleHistory;
import org.junit.jupiter.api.Test;

class DemandForecasterTest {
    private static final long HOUR = 3_600_000;

    private static double[] series(int hours, IntToDoubleFunction demand) {
        return IntStream.range(0, hours).mapToDouble(demand).toArray();
    }

    private static Forecast forecast(double[] hourly, int horizon) {
        return (Forecast) DemandForecaster.predict(hourly, horizon);
    }

    private static double mape(Estimate estimate) {
        return estimate.pastError().orElseThrow().mape().orElseThrow();
    }

    @Test
    void the_forecast_is_the_level_times_the_cycle_times_the_growth() {
        Forecast forecast = forecast(SeasonalDemand.hourly(700, 1), 30);
        double growth = 1 + forecast.weeklyRate().orElseThrow() * 30 / 168;
        assertThat(forecast.formula().demand()).isEqualTo(forecast.historical() * forecast.cycle() * growth);
        assertThat(forecast.seasonHours()).isEqualTo(168);
    }

    @Test
    void a_straight_line_is_continued() {
        Forecast forecast = forecast(series(504, hour -> 100 + hour), 168);
        assertThat(forecast.historical()).isCloseTo(603, within(1e-9));
        assertThat(forecast.cycle()).isCloseTo(1, within(1e-9));
        assertThat(forecast.weeklyRate().orElseThrow()).isCloseTo(168 / 603.0, within(1e-9));
        assertThat(forecast.formula().demand()).isCloseTo(771, within(1e-9));
        assertThat(forecast.seasonalNaive().demand()).isEqualTo(603);
    }

    @Test
    void two_days_give_a_daily_cycle_but_no_growth_and_no_past_error() {
        Forecast forecast = forecast(series(48, hour -> hour % 24 == 2 ? 25 : 1), 27);
        assertThat(forecast.seasonHours()).isEqualTo(24);
        assertThat(forecast.historical()).isEqualTo(2);
        assertThat(forecast.cycle()).isEqualTo(12.5);
        assertThat(forecast.weeklyRate()).isEmpty();
        assertThat(forecast.formula().demand()).isEqualTo(25);
        assertThat(forecast.seasonalNaive().demand()).isEqualTo(25);
        assertThat(forecast.lastValue().demand()).isEqualTo(1);
        assertThat(forecast.formula().pastError()).isEmpty();
    }

    @Test
    void the_error_on_seasonal_demand_is_below_15_percent_and_below_that_of_the_last_value() {
        for (int seed = 1; seed <= 20; seed++) {
            for (int horizon : new int[] {1, 6, 24, 72, 168}) {
                Forecast forecast = forecast(SeasonalDemand.hourly(6 * 168, seed), horizon);
                assertThat(mape(forecast.formula()))
                        .as("seed %d, horizon %d", seed, horizon)
                        .isLessThan(15)
                        .isLessThan(mape(forecast.lastValue()));
            }
        }
    }

    @Test
    void the_past_error_is_that_of_forecasts_which_did_not_know_the_future() {
        double[] hourly = SeasonalDemand.hourly(600, 3);
        double expected = IntStream.range(600 - 168, 600)
                .mapToDouble(hour -> Math.abs(
                        forecast(Arrays.copyOf(hourly, hour - 5), 6).formula().demand() - hourly[hour]))
                .average()
                .orElseThrow();
        PastError error = forecast(hourly, 6).formula().pastError().orElseThrow();
        assertThat(error.forecasts()).isEqualTo(168);
        assertThat(error.meanAbsolute()).isCloseTo(expected, within(1e-9));
    }

    @Test
    void no_demand_has_no_percentage_error() {
        Estimate estimate = forecast(new double[400], 1).formula();
        assertThat(estimate.demand()).isZero();
        assertThat(estimate.pastError().orElseThrow().meanAbsolute()).isZero();
        assertThat(estimate.pastError().orElseThrow().mape()).isEmpty();
    }

    @Test
    void falling_demand_is_never_predicted_below_zero() {
        double[] hourly = series(504, hour -> hour < 168 ? 1000 : 1);
        for (int horizon : new int[] {1, 100, 672}) {
            assertThat(forecast(hourly, horizon).formula().demand()).isBetween(0.0, 2.0);
        }
    }

    @Test
    void too_little_history_is_reported() {
        assertThat(DemandForecaster.predict(new double[47], 1)).isEqualTo(new TooLittleHistory(47, 48));
        assertThat(new TooLittleHistory(0, 48).reason()).contains("48 hours", "has 0");
    }

    @Test
    void invalid_input_is_refused() {
        for (int horizon : new int[] {0, -1, 673}) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> DemandForecaster.predict(new double[48], horizon))
                    .withMessageContaining("1 to 672 hours");
        }
        for (double demand : new double[] {-1, Double.NaN, Double.POSITIVE_INFINITY}) {
            assertThatIllegalArgumentException().isThrownBy(() -> DemandForecaster.predict(new double[] {demand}, 1));
            assertThatIllegalArgumentException().isThrownBy(() -> new DemandHistory(0, HOUR).add(0, 1, demand));
        }
    }

    @Test
    void an_interval_counts_in_each_hour_by_its_overlap() {
        DemandHistory history = new DemandHistory(-HOUR / 2, 3 * HOUR)
                .add(HOUR / 2, 2 * HOUR + HOUR / 4, 4)
                .add(Long.MIN_VALUE, Long.MAX_VALUE, 1)
                .add(2 * HOUR, HOUR, 9);
        assertThat(history.hourly()).containsExactly(3, 5, 2);
    }

    @Test
    void the_history_is_limited_and_survives_a_clock_that_was_set_back() {
        assertThat(new DemandHistory(0, 100_000 * HOUR).hourly()).hasSize(DemandHistory.MAX_HOURS);
        assertThat(new DemandHistory(HOUR, 0).add(0, HOUR, 1).hourly()).isEmpty();
    }
}
