package network.mycelium.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import org.junit.jupiter.api.Test;

class MetricsTest {
    private final Metrics metrics = new Metrics();

    private List<Sample> samples(String name) {
        return metrics.read().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow()
                .samples();
    }

    @Test
    void a_counter_counts_what_several_threads_add_and_never_falls() throws InterruptedException {
        Counter dials = metrics.counter("mycelium_dials_total", "Connections that were tried.");
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            threads.add(Thread.ofPlatform().start(() -> {
                for (int n = 0; n < 10_000; n++) {
                    dials.add();
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        dials.add(20);
        dials.add(-5);

        assertThat(samples("mycelium_dials_total")).containsExactly(new Sample("", Map.of(), 80_020));
    }

    @Test
    void a_label_that_prometheus_refuses_is_refused_here() {
        assertThatThrownBy(() -> new Metric.Sample("", Map.of("store-name", "x"), 1))
                .hasMessage("\"store-name\" names no label: it has letters, digits and '_'.");
    }

    @Test
    void a_gauge_goes_up_and_down_or_is_read_when_asked() {
        Gauge open = metrics.gauge("mycelium_open_files", "Files that are open.");
        open.add(3);
        open.add(-1);
        List<String> queue = new ArrayList<>();
        metrics.gauge("mycelium_queue", "What waits.", queue::size);
        queue.add("one");

        assertThat(samples("mycelium_open_files")).containsExactly(new Sample("", Map.of(), 2));
        assertThat(samples("mycelium_queue")).containsExactly(new Sample("", Map.of(), 1));
    }

    @Test
    void a_histogram_counts_in_each_bucket_all_that_is_not_larger() {
        Histogram time = metrics.histogram("mycelium_request_seconds", "How long requests take.", 0.1, 1);
        time.record(0.1);
        time.record(Duration.ofMillis(500));
        time.record(7);
        time.record(Double.NaN);

        assertThat(samples("mycelium_request_seconds"))
                .containsExactly(
                        new Sample("_bucket", Map.of("le", "0.1"), 1),
                        new Sample("_bucket", Map.of("le", "1.0"), 2),
                        new Sample("_bucket", Map.of("le", "+Inf"), 3),
                        new Sample("_sum", Map.of(), 7.6),
                        new Sample("_count", Map.of(), 3));
    }

    @Test
    void labels_keep_values_apart() {
        Labelled<Counter> bytes = metrics.counter("mycelium_bytes_total", "Bytes.", "protocol", "direction");
        bytes.with("ping", "in").add(4);
        bytes.with("ping", "out").add(5);
        bytes.with("ping", "in").add(6);

        assertThat(samples("mycelium_bytes_total"))
                .containsExactlyInAnyOrder(
                        new Sample("", Map.of("protocol", "ping", "direction", "in"), 10),
                        new Sample("", Map.of("protocol", "ping", "direction", "out"), 5));
        assertThatThrownBy(() -> bytes.with("ping"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("2 labels take as many values, not 1");
    }

    @Test
    void labels_beyond_the_bound_are_counted_together() {
        Labelled<Counter> peers = metrics.counter("mycelium_peers_total", "By peer.", "peer");
        for (int i = 0; i < 3 * Labelled.MAX_SERIES; i++) {
            peers.with("peer " + i).add();
        }
        List<Sample> samples = samples("mycelium_peers_total");

        assertThat(samples)
                .hasSize(Labelled.MAX_SERIES)
                .contains(new Sample("", Map.of("peer", Labelled.OTHERS), 2 * Labelled.MAX_SERIES + 1));
        assertThat(samples.stream().mapToDouble(Sample::value).sum()).isEqualTo(3 * Labelled.MAX_SERIES);
    }

    @Test
    void names_are_as_prometheus_has_them() {
        assertThatThrownBy(() -> metrics.counter("mycelium_dials", "")).hasMessageContaining("ends in _total");
        assertThatThrownBy(() -> metrics.gauge("mycelium_dials_total", "")).hasMessageContaining("ends in _total");
        assertThatThrownBy(() -> metrics.gauge("mycelium-dials", "")).hasMessageContaining("names no metric");
        assertThatThrownBy(() -> metrics.gauge("mycelium_dials", "", "le")).hasMessageContaining("names no label");
        assertThatThrownBy(() -> metrics.histogram("mycelium_seconds", "", 2, 1))
                .hasMessageContaining("bounds");
        assertThat(metrics.read()).isEmpty();

        metrics.gauge("mycelium_dials", "");
        assertThatThrownBy(() -> metrics.gauge("mycelium_dials", "")).hasMessageContaining("already");
        assertThat(metrics.read()).extracting(Metric::type).containsExactly(Type.GAUGE);
    }
}
