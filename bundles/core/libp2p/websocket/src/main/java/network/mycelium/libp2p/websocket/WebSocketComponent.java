package network.mycelium.libp2p.websocket;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Transport;
import network.mycelium.libp2p.core.dns.TxtRecords;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// The component `websocket`: registers the transport, and provides its command, metrics and health check.
@Component(
        immediate = true,
        configurationPid = WebSocketComponent.PID,
        service = {CommandGroup.class, HealthCheck.class, MetricSource.class})
@Designate(ocd = WebSocketSettings.Config.class)
public final class WebSocketComponent implements CommandGroup, HealthCheck, MetricSource {
    static final String PID = "network.mycelium.libp2p.websocket";

    private final Host host;
    private final Metrics metrics = new Metrics();
    private final WebSocketTransport transport;
    private final ServiceRegistration<Transport> registration;

    @Activate
    public WebSocketComponent(
            BundleContext context,
            WebSocketSettings.Config config,
            @Reference Host host,
            @Reference AddressManager addresses) {
        this.host = host;
        Path home = Path.of(context.getProperty("mycelium.home"));
        this.transport = new WebSocketTransport(WebSocketSettings.of(config, home), TxtRecords.system(), metrics);
        metrics.gauge(
                "mycelium_websocket_connections", "Open connections over WebSocket.", () -> count(true) + count(false));
        // By hand, so that the host has the transport before a port opens.
        this.registration = context.registerService(Transport.class, transport, null);
        transport.listen(host, addresses);
    }

    private int count(boolean outbound) {
        return (int) host.connections().stream()
                .filter(connection -> connection.outbound() == outbound
                        && WebSocketAddress.of(connection.remote()).isPresent())
                .count();
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "websocket",
                Command.named("status", "Show the WebSocket listeners and connections")
                        .access(Access.READ_ONLY)
                        .answers("{listening:texts, inbound:integer, outbound:integer, certificateExpires:time?,"
                                + " problems:texts}")
                        .runs(arguments -> status()));
    }

    private Table status() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put(
                "listening",
                transport.listening().stream().map(Multiaddr::toString).toList());
        values.put("inbound", count(false));
        values.put("outbound", count(true));
        values.put("certificateExpires", transport.certificateExpiry());
        values.put(
                "problems", transport.problems().stream().map(Problem::problem).toList());
        return Table.single(values);
    }

    @Override
    public String name() {
        return "websocket";
    }

    @Override
    public Finding look() {
        int ports = transport.listening().size();
        return new Finding(ports == 0 ? "dials only" : "listening ports: " + ports, transport.problems());
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }

    @Deactivate
    void deactivate() throws Exception {
        try {
            transport.stop();
        } finally {
            registration.unregister();
        }
    }
}
