package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.report.DirectionMetrics;
import network.mycelium.node.metrics.Metric;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is told of the network and its directives.
class DirectionMetricsTest {
    @Test
    void members_and_directives_are_counted(@TempDir Path home) throws Exception {
        var network = new FakeNetwork(home, 1);
        network.manager.offer("weather", "1.0.0");
        NetworkDirector director = network.director();
        director.start();
        try {
            director.direct(Members.directive("weather", "1.0.0", Directive.ALL, 0, null), true);
            var metrics = new DirectionMetrics(director);
            await().until(() -> value(metrics, "mycelium_directives") == 1);
            assertThat(value(metrics, "mycelium_directives_ignored")).isZero();
            assertThat(value(metrics, "mycelium_network_members")).isOne();
        } finally {
            director.deactivate();
        }
    }

    private static double value(DirectionMetrics metrics, String name) {
        return metrics.read().stream()
                .collect(Collectors.toMap(
                        Metric::name, metric -> metric.samples().getFirst().value()))
                .get(name);
    }
}
