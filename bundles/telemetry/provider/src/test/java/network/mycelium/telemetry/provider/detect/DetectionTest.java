package network.mycelium.telemetry.provider.detect;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import network.mycelium.node.TestCommands;
import network.mycelium.node.command.UsageException;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.telemetry.provider.MemoryTimeSeries;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Sample;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DetectionTest {
    private static final long START = Instant.parse("2026-12-24T12:00:00Z").toEpochMilli();
    private static final Labels HEAT = Labels.of("__name__", "heat", "node", "elm", "metric", "yes");

    private final MemoryTimeSeries series = new MemoryTimeSeries();
    private TestStores stores;
    private Detection detection;
    private long now = START;

    @BeforeEach
    void start(@TempDir Path directory) {
        stores = TestStores.in(directory, "telemetry");
        activate();
    }

    /// The tests feed its board themselves, so it listens to an empty store.
    private void activate() {
        detection = new Detection(new MemoryTimeSeries(), stores.stores(), 1000);
        detection.activate();
    }

    @AfterEach
    void stop() throws Exception {
        detection.deactivate();
        stores.close();
    }

    private void feed(List<Labels> all, int rounds, IntToDoubleFunction value) {
        for (int i = 0; i < rounds; i++) {
            now += 10_000;
            double next = value.applyAsDouble(i);
            series.record(detection.board.score(
                    all.stream().map(labels -> new Sample(labels, now, next)).toList(), now));
        }
    }

    private static List<Labels> many(int count) {
        return IntStream.range(0, count).mapToObj(i -> HEAT.with("i", "" + i)).toList();
    }

    private int firing() {
        return series.query("anomaly_score > 0.9", now, QueryScope.NODE)
                .series()
                .size();
    }

    private TestCommands.Answer run(String... words) {
        return new TestCommands(new AnomalyCommands(detection, series, InstantSource.fixed(Instant.ofEpochMilli(now))))
                .run(words);
    }

    @Test
    void a_normal_series_stores_no_score_and_an_anomaly_makes_a_rule_true_for_five_minutes() {
        feed(List.of(HEAT), 400, _ -> 20);
        assertThat(series.samples()).isEmpty();
        feed(List.of(HEAT), 30, i -> i == 0 ? 90 : 20);
        assertThat(firing()).isOne();
        assertThat(series.samples().getFirst().labels().toString())
                .isEqualTo("anomaly_score{exported_metric=\"yes\", metric=\"heat\", node=\"elm\"}");
        feed(List.of(HEAT), 1, _ -> 20);
        assertThat(firing()).isZero();
    }

    @Test
    void anomalies_are_listed_with_their_series_and_missing_members() {
        feed(List.of(HEAT), 600, i -> i == 400 ? 21 : i == 500 ? 90 : 20);
        series.missing("oak");
        JSONArray found = new JSONObject(run("metrics", "anomalies", "--json").out()).getJSONArray("anomalies");
        assertThat(found).hasSize(2);
        assertThat(found.getJSONObject(0).getJSONObject("labels").toMap()).isEqualTo(HEAT.toMap());
        assertThat(run("metrics", "anomalies", "heat", "--since", "20m").out())
                .contains("elm", "heat{metric=\"yes\"}", "no data from oak")
                .hasLineCount(3);
        assertThat(run("metrics", "anomalies", "cold", "--local").out()).startsWith("No anomalies");
        assertThat(run("metrics", "anomalies", "{").exit()).isEqualTo(UsageException.EXIT);
    }

    @Test
    void a_series_that_ends_ends_its_score_and_scores_get_no_scores() {
        feed(List.of(HEAT, ScoreBoard.scoreOf(HEAT)), 401, i -> i == 400 ? 90 : 20);
        assertThat(firing()).isOne();
        feed(List.of(HEAT), 1, _ -> Sample.STALE);
        assertThat(firing()).isZero();
    }

    @Test
    void scores_never_double_the_series_and_detectors_have_a_limit() {
        feed(many(2000), 302, i -> i == 301 ? 90 : 20);
        assertThat(detection.board.size()).isEqualTo(1500);
        assertThat(firing()).isEqualTo(750);
        assertThat(detection.board.omitted()).isEqualTo(750);
    }

    @Test
    void detectors_and_selectors_survive_a_restart() throws Exception {
        feed(List.of(HEAT), 400, _ -> 20);
        run("metrics", "watch", "cold");
        detection.deactivate();
        activate();
        feed(List.of(HEAT), 1, _ -> 90);
        assertThat(firing()).isOne();
        assertThat(detection.selectors()).containsExactly("cold");
    }

    @Test
    void at_most_50_series_are_watched_and_each_stores_every_score() {
        feed(many(51), 1, _ -> 20);
        assertThat(run("metrics", "watch", "heat").err()).contains("51 series, and the limit is 50");
        assertThat(run("metrics", "watch", "rate(heat[1m])").exit()).isEqualTo(UsageException.EXIT);
        assertThat(run("metrics", "watch", "heat{i=~'('}").exit()).isEqualTo(UsageException.EXIT);
        assertThat(run("metrics", "watch", "heat{i!='0'}").exit()).isZero();
        feed(many(60), 1, _ -> 20);
        assertThat(series.samples()).hasSize(50);
        assertThat(run("metrics", "watch", "--json").out()).contains("\"series\":59,\"watched\":50,\"ready\":0");

        assertThat(run("metrics", "watch", "heat{ i != \"0\" }", "--remove").exit())
                .isZero();
        feed(many(60), 1, _ -> 20);
        assertThat(series.query("anomaly_score", now, QueryScope.NODE).series()).isEmpty();
        assertThat(run("metrics", "watch", "heat", "--remove").err()).startsWith("This node does not watch");
    }
}
