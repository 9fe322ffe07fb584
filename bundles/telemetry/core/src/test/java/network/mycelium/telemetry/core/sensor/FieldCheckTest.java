package network.mycelium.telemetry.core.sensor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntToDoubleFunction;
import network.mycelium.telemetry.core.wire.SensorFieldState;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// One reading a minute, and a day of learning.
class FieldCheckTest {
    private static final int DAY = 1440;
    private static final long MINUTE = 60_000;

    private static final class Signal {
        final FieldCheck check = new FieldCheck(SensorFieldState.getDefaultInstance());
        int minute;

        void add(double value) {
            check.add(value, MINUTE * minute++, MINUTE * DAY);
        }

        Signal healthy(int days, IntToDoubleFunction value) {
            for (int i = 0; i <= days * DAY; i++) {
                add(value.applyAsDouble(minute));
                if (check.stuck() || check.drifting()) {
                    throw new AssertionError("a false finding at minute " + minute);
                }
            }
            return this;
        }

        int readingsUntil(BooleanSupplier found, IntToDoubleFunction value) {
            int count = 0;
            while (!found.getAsBoolean() && count < 10 * DAY) {
                add(value.applyAsDouble(++count));
            }
            return count;
        }
    }

    private static double cycle(int minute) {
        return Math.sin(2 * Math.PI * minute / DAY);
    }

    @Test
    void a_drift_of_one_deviation_a_reading_is_noticed_within_ten_readings_and_ends_after_a_calibration() {
        Seeds.each(200, seed -> {
            var random = new SplittableRandom(seed);
            double slope = random.nextBoolean() ? 1 : -1;
            Signal signal = new Signal().healthy(1, _ -> 20 + random.nextGaussian());
            assertThat(signal.readingsUntil(signal.check::drifting, i -> 20 + slope * i + random.nextGaussian()))
                    .isBetween(3, 10);
            assertThat(signal.readingsUntil(() -> !signal.check.drifting(), _ -> 20 + random.nextGaussian()))
                    .isBetween(3, 10);
        });
    }

    @Test
    void a_drift_too_slow_to_see_between_readings_is_noticed_under_a_daily_cycle() {
        var random = new SplittableRandom(Seeds.first());
        IntToDoubleFunction usual = minute -> 20 + 2 * cycle(minute) + 0.1 * random.nextGaussian();
        Signal signal = new Signal().healthy(2, usual);
        assertThat(signal.readingsUntil(signal.check::drifting, i -> usual.applyAsDouble(i) + i / (double) DAY))
                .isBetween(3 * DAY, 5 * DAY);
    }

    @Test
    void a_noisy_value_that_freezes_is_stuck_after_ten_readings_until_it_changes() {
        Seeds.each(50, seed -> {
            var random = new SplittableRandom(seed);
            Signal signal = new Signal().healthy(1, _ -> random.nextGaussian());
            assertThat(signal.readingsUntil(signal.check::stuck, _ -> 0.25)).isEqualTo(10);
            signal.add(0.5);
            assertThat(signal.check.stuck()).isFalse();
        });
    }

    @Test
    void a_coarse_sensor_is_stuck_only_after_a_longer_run() {
        Seeds.each(20, seed -> {
            var random = new SplittableRandom(seed);
            Signal signal = new Signal().healthy(7, _ -> Math.round(20 + 0.6 * random.nextGaussian()));
            assertThat(signal.readingsUntil(signal.check::stuck, _ -> 20)).isBetween(25, 150);
        });
    }

    @Test
    void ordinary_signals_raise_nothing_in_a_month() {
        Seeds.each(10, seed -> {
            var random = new SplittableRandom(seed);
            IntToDoubleFunction[] signals = {
                _ -> random.nextGaussian(),
                // A greenhouse, in steps of a tenth of a degree.
                minute -> Math.round(200 + 50 * cycle(minute) + 20 * cycle(minute / 7) + random.nextGaussian()) / 10.0,
                // A solar panel, which is 0 all night.
                minute -> Math.max(0, cycle(minute)) * (900 + 100 * random.nextDouble()),
                // A meter, a meter that is reset each day, and a battery.
                minute -> minute * 0.01,
                minute -> minute % DAY,
                minute -> 100 - Math.floorDiv(minute, 900),
                // A door that is busy on the first day only.
                minute -> minute < DAY ? minute % 2 : 0,
                // Single spikes.
                minute -> random.nextGaussian() + (minute % 2000 == 1999 ? 1000 : 0),
            };
            for (IntToDoubleFunction signal : signals) {
                assertThat(new Signal().healthy(30, signal).check.learning()).isFalse();
            }
        });
    }
}
