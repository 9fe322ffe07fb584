package network.mycelium.telemetry.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DetectorTest {
    private static final long STEP = 300_000;
    private static final int DAY = 288;

    private final Random random = new Random(1);

    /// From -0.5 to 0.5, irregular, and without the long runs of random numbers.
    private static double ripple(int i) {
        return (i * Math.sqrt(2)) % 1 - 0.5;
    }

    private static List<Integer> anomalies(SeriesScorer scorer, int samples, IntToDoubleFunction value) {
        return IntStream.range(0, samples)
                .filter(i -> scorer.score(i * STEP, value.applyAsDouble(i)) > Detector.THRESHOLD)
                .boxed()
                .toList();
    }

    private static List<Integer> anomalies(String metric, int samples, IntToDoubleFunction value) {
        return anomalies(new SeriesScorer(metric, new Detector()), samples, value);
    }

    @Test
    void a_spike_is_one_anomaly_at_any_scale() {
        for (double scale : new double[] {1e-12, 1, -1, 1e15}) {
            assertThat(anomalies("x", 500, i -> scale * (i == 400 ? 13 : 10 + ripple(i))))
                    .containsExactly(400);
        }
    }

    @Test
    void constants_and_steady_ramps_are_normal() {
        assertThat(anomalies("x", 3000, _ -> 0)).isEmpty();
        assertThat(anomalies("x", 3000, _ -> 0.1)).isEmpty();
        assertThat(anomalies("x", 3000, i -> 1e9 + (i == 2000 ? 4096 : 0))).isEmpty();
        assertThat(anomalies("x", 2 * DAY, i -> i)).isEmpty();
    }

    @Test
    void plain_noise_gives_few_false_alarms_once_the_detector_has_seen_a_day() {
        int samplesPerDay = 8640;
        int alarms = 0;
        for (int series = 0; series < 20; series++) {
            var detector = new Detector();
            for (int i = 0; i < 7 * samplesPerDay; i++) {
                boolean alarm = detector.score(i * 10_000L, random.nextGaussian()) > Detector.THRESHOLD;
                alarms += alarm && i >= samplesPerDay ? 1 : 0;
            }
        }
        assertThat(alarms / (20 * 6.0)).as("alarms for each series and day").isLessThan(0.5);
    }

    @Test
    void nothing_is_reported_during_the_warm_up() {
        assertThat(anomalies("x", 400, i -> i == Detector.WARM_UP - 50 ? 1000 : ripple(i)))
                .isEmpty();
    }

    @Test
    void a_day_without_its_usual_peak_is_an_anomaly_though_every_value_is_usual() {
        List<Integer> found = anomalies("x", 7 * DAY, i -> (i % DAY >= 108 && i % DAY < 216 && i / DAY != 6) ? 80 : 20);
        assertThat(found).first().isIn(6 * DAY + 108, 6 * DAY + 109);
    }

    @Test
    void a_counter_is_scored_by_its_rate_and_a_reset_is_no_anomaly() {
        assertThat(anomalies("x_total", 560, i -> 7.0 * (i % 400) + (i >= 500 ? 100 : 0)))
                .containsExactly(500);
        assertThat(anomalies("node_vmstat_oom_kill", 560, i -> i >= 500 ? 1 : 0))
                .containsExactly(500);
    }

    @Test
    void nan_infinities_and_a_wild_value_do_not_blind_the_detector() {
        List<Integer> found = anomalies("x", 560, i -> switch (i) {
            case 0, 310 -> Double.NaN;
            case 1, 320 -> Double.POSITIVE_INFINITY;
            case 350 -> Double.MAX_VALUE;
            case 550 -> 50;
            default -> 10 + ripple(i);
        });
        assertThat(found).containsExactly(350, 550);
    }

    @Test
    void any_values_and_times_give_scores_from_0_to_1() {
        double[] odd = {0, Double.MIN_VALUE, Double.MAX_VALUE, -Double.MAX_VALUE, Double.NaN, 1e-40, 1e38, -1};
        for (int run = 0; run < 40; run++) {
            var scorer = new SeriesScorer(run % 2 == 0 ? "x" : "x_total", new Detector());
            scorer.watch(run < 4);
            int kinds = 1 + run % odd.length;
            for (int i = 0; i < 700; i++) {
                long time = random.nextInt(50) == 0 ? random.nextLong(4_000_000_000_000L) : i * STEP;
                double value = run % 3 == 0 ? Double.longBitsToDouble(random.nextLong()) : odd[random.nextInt(kinds)];
                assertThat(scorer.score(time, value)).isBetween(0.0, 1.0);
            }
        }
    }

    @Test
    void a_much_larger_event_is_reported_while_the_detector_adopts_a_small_one() {
        assertThat(anomalies("x", 500, i -> i == 400 ? 10.7 : i == 405 ? 100 : 10 + ripple(i)))
                .containsExactly(400, 405);
    }

    @Test
    void a_score_stays_for_five_minutes() {
        var scorer = new SeriesScorer("x", new Detector());
        List<Integer> high = IntStream.range(0, 500)
                .filter(i -> scorer.score(i * 10_000L, i == 400 ? 9 : 1) > Detector.THRESHOLD)
                .boxed()
                .toList();
        assertThat(high).hasSize(30).startsWith(400);
    }

    @Test
    void a_restored_detector_continues_with_the_same_scores() {
        var first = new Detector();
        IntStream.range(0, 1000).forEach(i -> first.score(i * STEP, random.nextGaussian()));
        ByteBuffer saved = ByteBuffer.allocate(Detector.BYTES);
        first.write(saved);
        assertThat(saved.hasRemaining()).isFalse();
        Detector second = Detector.read(saved.flip());
        for (int i = 1000; i < 2000; i++) {
            double value = random.nextGaussian() * i / 1000;
            assertThat(second.score(i * STEP, value)).isEqualTo(first.score(i * STEP, value));
        }
    }

    @Test
    void only_the_forest_finds_an_unusual_shape_within_the_usual_range() {
        double[] values = IntStream.range(0, 560)
                .mapToDouble(i -> (i == 509 || i == 510 ? 0.5 : i % 20 < 10 ? 0 : 1) + 0.05 * ripple(i))
                .toArray();
        var watched = new SeriesScorer("x", new Detector());
        watched.watch(true);
        assertThat(anomalies("x", values.length, i -> values[i])).isEmpty();
        assertThat(anomalies(watched, values.length, i -> values[i]))
                .isNotEmpty()
                .allMatch(i -> i >= 508 && i < 525);
    }
}
