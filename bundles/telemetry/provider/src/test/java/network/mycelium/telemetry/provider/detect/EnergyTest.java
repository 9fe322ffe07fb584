package network.mycelium.telemetry.provider.detect;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.node.TestCommands;
import network.mycelium.telemetry.core.exposition.SeriesText;
import network.mycelium.telemetry.provider.MemoryTimeSeries;
import network.mycelium.telemetry.provider.collect.RaplZone;
import network.mycelium.telemetry.provider.collect.Round;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;

class EnergyTest {
    private static final String CONTAINER = "mycelium_container_processor_seconds_total{container=\"web\"}";
    private static final String JOB = "mycelium_jobs_cpu_seconds_total{job_id=\"j1\"}";

    private final MemoryTimeSeries series = new MemoryTimeSeries();
    private final EnergyMeter meter = new EnergyMeter();
    private final Map<String, Double> counters = new TreeMap<>(Map.of("up{job=\"mycelium\"}", 1.0));
    private EnergyMeter.Watts watts = new EnergyMeter.Watts(0, 0);
    private long now = 1_800_000_000_000L;

    /// Ten seconds of a host with one CPU.
    private void round(double busy, RaplZone... zones) {
        now += 10_000;
        counters.merge("node_cpu_seconds_total{mode=\"user\"}", busy, Double::sum);
        counters.merge("node_cpu_seconds_total{mode=\"idle\"}", 10 - busy, Double::sum);
        List<Sample> samples = new ArrayList<>();
        counters.forEach((name, value) -> samples.add(new Sample(SeriesText.parse(name), now, value)));
        series.append(samples);
        series.append(meter.read(new Round(now, Labels.of("node", "elm"), samples, List.of(zones)), watts));
    }

    private static RaplZone zone(String name, double joules) {
        return new RaplZone(name, 0, Path.of(name), joules, 100_000);
    }

    private String run(String... words) {
        return new TestCommands(new EnergyCommands(series, InstantSource.fixed(Instant.ofEpochMilli(now))))
                .run(words)
                .out();
    }

    private Map<String, Double> joules() {
        Map<String, Double> joules = new TreeMap<>();
        for (Object each : new JSONObject(run("metrics", "energy", "--json")).getJSONArray("energy")) {
            var row = (JSONObject) each;
            joules.put(
                    (row.get("source") + " " + row.get("kind") + " " + row.get("workload")).strip(),
                    row.getDouble("joules"));
        }
        return joules;
    }

    @Test
    void rapl_counts_packages_and_memory_once_across_a_wrap_and_ignores_a_reset() {
        round(5, zone("package", 99_900), zone("core", 10), zone("dram", 0), zone("psys", 0));
        round(5, zone("package", 100), zone("core", 90), zone("dram", 30), zone("psys", 500));
        round(5, zone("package", 1), zone("core", 1), zone("dram", 1), zone("psys", 1));
        assertThat(joules()).isEqualTo(Map.of("measured total", 230.0, "measured other", 230.0));
    }

    @Test
    void a_host_without_readable_rapl_or_watts_has_no_figure_and_the_command_names_the_settings() {
        round(5);
        round(5, zone("package", Double.NaN));
        assertThat(joules()).isEmpty();
        assertThat(run("metrics", "energy")).contains("No energy is recorded for elm", "full.watts");
    }

    @Test
    void the_owners_watts_give_an_estimate_that_is_divided_by_cpu_time() {
        watts = new EnergyMeter.Watts(10, 30);
        counters.put(CONTAINER, 9000.0);
        round(0, zone("package", Double.NaN));
        counters.put(CONTAINER, 9002.0);
        round(10);
        counters.put(JOB, 13.0);
        round(5);
        round(0);
        assertThat(joules())
                .isEqualTo(Map.of(
                        "estimated total", 600.0,
                        "estimated container web", 60.0,
                        "estimated job j1", 440.0,
                        "estimated other", 100.0));
        assertThat(run("metrics", "energy")).doesNotContain("CO2", "No energy");
        assertThat(run("metrics", "energy", "--carbon", "360")).contains("CO2 GRAMS", "0.06");
    }

    @Test
    void a_sleep_or_a_jump_of_the_clock_adds_no_energy() {
        watts = new EnergyMeter.Watts(10, 30);
        round(0);
        round(0);
        now += 3_600_000;
        round(0);
        assertThat(joules()).containsEntry("estimated total", 100.0);
    }
}
