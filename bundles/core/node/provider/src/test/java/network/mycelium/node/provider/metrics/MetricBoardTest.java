package network.mycelium.node.provider.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.provider.ask.Registry;
import org.junit.jupiter.api.Test;

class MetricBoardTest {
    private final MetricBoard board = new MetricBoard(Registry.with(null));

    private String text() throws Exception {
        var out = new StringBuilder();
        board.write(out);
        return out.toString();
    }

    @Test
    void all_sources_are_written_as_prometheus_reads_them() throws Exception {
        var metrics = new Metrics();
        metrics.counter("test_dials_total", "Dials.\nAll.", "to")
                .with("a \"b\" \\c\n")
                .add(3);
        metrics.histogram("test_seconds", "Time.", 0.5).record(0.25);
        board.sources = List.of(metrics);
        assertThat(text()).contains("""
                # HELP test_dials_total Dials.\\nAll.
                # TYPE test_dials_total counter
                test_dials_total{to="a \\"b\\" \\\\c\\n"} 3
                # HELP test_seconds Time.
                # TYPE test_seconds histogram
                test_seconds_bucket{le="0.5"} 1
                test_seconds_bucket{le="+Inf"} 1
                test_seconds_sum 0.25
                test_seconds_count 1
                """);
        assertThat(text()).contains("# TYPE process_cpu_seconds_total counter", "jvm_heap_used_bytes ");
    }

    @Test
    void a_source_that_fails_or_has_too_much_is_named_and_the_others_are_written() throws Exception {
        var good = new Metrics();
        good.gauge("test_good", "Good.").add(1);
        MetricSource fails = () -> {
            throw new IllegalStateException("broken");
        };
        List<Sample> many = Collections.nCopies(MetricSource.MAX_SAMPLES, new Sample("", Map.of(), 1));
        MetricSource floods = () -> List.of(new Metric("test_flood", Type.GAUGE, "", many));
        board.sources = List.of(fails, good, floods);
        assertThat(text())
                .contains("test_good 1\n", "mycelium_metrics_missing{bundle=", "problem=\"broken\"", "more than 10000")
                .doesNotContain("test_flood");
    }

    @Test
    void of_two_metrics_of_one_name_the_first_counts_and_nobody_takes_those_of_the_process() throws Exception {
        var first = new Metrics();
        first.gauge("test_one", "First.").add(1);
        var second = new Metrics();
        second.gauge("test_one", "Second.").add(2);
        second.gauge("jvm_threads", "Mine.").add(-5);
        // As the registry gives them: the one that came first is the last.
        board.sources = List.of(second, first);
        assertThat(text()).contains("test_one 1\n").doesNotContain("test_one 2", "jvm_threads -5");
    }
}
