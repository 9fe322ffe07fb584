package network.mycelium.libp2p.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.node.metrics.Metric.Sample;
import org.junit.jupiter.api.Test;

/// What is told of a host: traffic that only grows, whoever comes and goes.
class HostMetricsTest {
    private final List<Connection> open = new ArrayList<>();
    private final HostMetrics metrics = new HostMetrics(host());

    private Host host() {
        return (Host) Proxy.newProxyInstance(
                Host.class.getClassLoader(),
                new Class<?>[] {Host.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "connections" -> List.copyOf(open);
                    case "limits" -> Map.of("system", Map.of("streams", new Host.Usage(5, 100, 2)));
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private static Connection connection(long in, long out) {
        return (Connection) Proxy.newProxyInstance(
                Connection.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "bytesIn" -> in;
                    case "bytesOut" -> out;
                    case "hashCode" -> System.identityHashCode(self);
                    case "equals" -> self == arguments[0];
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private Sample sample(String name) {
        return metrics.read().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow()
                .samples()
                .getFirst();
    }

    @Test
    void traffic_counts_connections_that_ended_too_and_never_twice() {
        Connection first = connection(100, 10);
        open.add(first);
        open.add(connection(1, 2));
        assertThat(sample("mycelium_libp2p_connections").value()).isEqualTo(2);
        assertThat(sample("mycelium_libp2p_received_bytes_total").value()).isEqualTo(101);
        open.remove(first);
        assertThat(sample("mycelium_libp2p_received_bytes_total").value()).isEqualTo(101);
        metrics.disconnected(first);
        assertThat(sample("mycelium_libp2p_received_bytes_total").value()).isEqualTo(101);
        assertThat(sample("mycelium_libp2p_sent_bytes_total").value()).isEqualTo(12);
    }

    @Test
    void limits_are_told_by_scope_and_resource() {
        assertThat(sample("mycelium_libp2p_limit_refused_total"))
                .isEqualTo(new Sample("", Map.of("scope", "system", "resource", "streams"), 2));
    }
}
