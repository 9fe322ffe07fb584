package network.mycelium.telemetry.core.detect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.util.List;
import network.mycelium.testing.PublicFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NabTest {
    private static final List<Nab.Window> WINDOW = List.of(new Nab.Window(400, 499));

    private static double raw(int... rows) {
        boolean[] detections = new boolean[1000];
        for (int row : rows) {
            detections[row] = true;
        }
        return Nab.rawScore(WINDOW, detections);
    }

    /// The values of the sigmoid are those in the documentation of NAB's `scaledSigmoid`.
    @Test
    void the_scorer_follows_the_definition() {
        assertThat(raw()).isEqualTo(-1);
        assertThat(raw(400, 401, 499)).isEqualTo(1);
        assertThat(raw(450)).isCloseTo(0.84828 / 0.98661, within(1e-5));
        assertThat(raw(149, 400)).as("the first 15 %% do not count").isEqualTo(1);
        assertThat(raw(150, 400)).isCloseTo(1 - 0.11, within(1e-9));
        assertThat(raw(400, 598)).isCloseTo(1 - 0.11 * 0.98661, within(1e-5));
        assertThat(raw(900)).isCloseTo(-1.11, within(1e-9));
    }

    @Test
    void the_default_detector_scores_at_least_70() throws IOException {
        assertThat(Nab.score(Nab.read(PublicFiles.path("nab")), series -> Nab.detect(series, false)))
                .isGreaterThanOrEqualTo(70);
    }

    @Test
    @Tag("slow")
    void with_the_forest_it_scores_at_least_70() throws IOException {
        assertThat(Nab.score(Nab.read(PublicFiles.path("nab")), series -> Nab.detect(series, true)))
                .isGreaterThanOrEqualTo(70);
    }

    @Test
    @Tag("slow")
    void forecasts_of_daily_cycles_beat_seasonal_naive_and_their_intervals_hold() throws IOException {
        List<DailyCycles> cycles = DailyCycles.of(Nab.read(PublicFiles.path("nab")));
        assertThat(cycles).hasSizeGreaterThanOrEqualTo(5).allMatch(file -> file.ratio() <= 1);
        assertThat(DailyCycles.meanRatio(cycles)).isLessThanOrEqualTo(0.8);
        assertThat(DailyCycles.meanCoverage(cycles)).isBetween(0.8, 0.97);
    }
}
