package network.mycelium.libp2p.provider;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Host.Usage;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Connections, their traffic, and how much of each limit is in use. It counts from when somebody first asks.
@Component(service = MetricSource.class)
public final class HostMetrics implements MetricSource, ConnectionListener {
    private final Host host;
    private AutoCloseable listening;
    private final Traffic in = new Traffic(Connection::bytesIn);
    private final Traffic out = new Traffic(Connection::bytesOut);

    /// Bytes of connections that ended, and of those that there are. Guarded by itself.
    private static final class Traffic {
        private final ToLongFunction<Connection> bytes;
        private long ended;
        private long told;

        Traffic(ToLongFunction<Connection> bytes) {
            this.bytes = bytes;
        }

        synchronized void end(Connection connection) {
            ended += bytes.applyAsLong(connection);
        }

        /// Never less than before, also while a connection is just ending.
        synchronized long total(List<Connection> open) {
            told = Math.max(told, ended + open.stream().mapToLong(bytes).sum());
            return told;
        }
    }

    @Activate
    public HostMetrics(@Reference Host host) {
        this.host = host;
    }

    @Activate
    void activate() {
        listening = host.listen(this);
    }

    @Deactivate
    void deactivate() throws Exception {
        listening.close();
    }

    @Override
    public void disconnected(Connection connection) {
        in.end(connection);
        out.end(connection);
    }

    @Override
    public List<Metric> read() {
        List<Connection> open = host.connections();
        Map<String, Map<String, Usage>> limits = host.limits();
        return List.of(
                one("mycelium_libp2p_connections", Type.GAUGE, "Connections to peers.", open.size()),
                one("mycelium_libp2p_received_bytes_total", Type.COUNTER, "Bytes received from peers.", in.total(open)),
                one("mycelium_libp2p_sent_bytes_total", Type.COUNTER, "Bytes sent to peers.", out.total(open)),
                limit(
                        "mycelium_libp2p_limit_used",
                        Type.GAUGE,
                        "Current usage of a resource limit.",
                        limits,
                        Usage::used),
                limit(
                        "mycelium_libp2p_limit_refused_total",
                        Type.COUNTER,
                        "Requests refused by a resource limit.",
                        limits,
                        Usage::refused));
    }

    private static Metric one(String name, Type type, String help, long value) {
        return new Metric(name, type, help, List.of(new Sample("", Map.of(), value)));
    }

    private static Metric limit(
            String name,
            Type type,
            String help,
            Map<String, Map<String, Usage>> limits,
            ToDoubleFunction<Usage> value) {
        List<Sample> samples = new ArrayList<>();
        limits.forEach((scope, resources) -> resources.forEach((resource, usage) -> {
            Map<String, String> labels = new LinkedHashMap<>();
            labels.put("scope", scope);
            labels.put("resource", resource);
            samples.add(new Sample("", labels, value.applyAsDouble(usage)));
        }));
        return new Metric(name, type, help, samples);
    }
}
