package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.files.Sha256;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// The component `portmap`: runs the mapper, and provides its command, metrics and health check.
@Component(
        immediate = true,
        configurationPid = PortmapComponent.PID,
        service = {CommandGroup.class, HealthCheck.class, MetricSource.class})
@Designate(ocd = PortmapConfig.class)
public final class PortmapComponent implements CommandGroup, HealthCheck, MetricSource {
    static final String PID = "network.mycelium.libp2p.portmap";
    private static final Set<String> PROTOCOLS = Set.of(Pcp.NAME, NatPmp.NAME, Upnp.NAME);
    private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(3);

    private final Metrics metrics = new Metrics();
    private final Envelopes envelopes;
    private final List<String> names;
    private final PortMapper mapper;

    @Activate
    public PortmapComponent(
            PortmapConfig config,
            @Reference Host host,
            @Reference AddressManager addresses,
            @Reference Envelopes envelopes) {
        this.envelopes = envelopes;
        // The shell sets a list as one text with commas.
        this.names = Arrays.stream(String.join(",", config.protocols()).split(","))
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        Duration interval = Duration.ofSeconds(Math.clamp(config.renew_seconds(), 2, 300));
        this.mapper = new PortMapper(host, addresses, this::route, this::protocols, interval, metrics);
        metrics.gauge(
                "mycelium_portmap_mapped",
                "1 while the router forwards a port to this node.",
                () -> mapper.status().external().isEmpty() ? 0 : 1);
        mapper.start();
    }

    private Optional<String> invalidSetting() {
        return names.isEmpty() || !PROTOCOLS.containsAll(names)
                ? Optional.of("invalid protocols \"%s\": expected any of pcp, nat-pmp and upnp"
                        .formatted(String.join(",", names)))
                : Optional.empty();
    }

    private Route route() throws IOException {
        Optional<String> invalid = invalidSetting();
        if (invalid.isPresent()) {
            throw new IOException(invalid.get());
        }
        return Route.ofThisHost();
    }

    private List<MappingProtocol> protocols(Route route) {
        return names.stream()
                .<MappingProtocol>map(name -> switch (name) {
                    case Pcp.NAME -> new Pcp(new UdpExchange(route), nonce());
                    case NatPmp.NAME -> new NatPmp(new UdpExchange(route));
                    default -> new Upnp(new Ssdp(route), new GatewayHttp(route, HTTP_TIMEOUT));
                })
                .toList();
    }

    /// The hash of a deterministic signature. Others cannot guess it, and after a crash the node still owns its
    /// mapping.
    private byte[] nonce() {
        return Sha256.bytes(envelopes.seal("mycelium-pcp-nonce", new byte[0], new byte[0]));
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "portmap",
                Command.named("status", "Show the port that the router forwards to this node")
                        .access(Access.READ_ONLY)
                        .answers("{state, protocol, gateway, internal, external, detail}")
                        .runs(arguments -> status()));
    }

    private Table status() {
        PortMapper.Status status = mapper.status();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("state", status.state());
        values.put("protocol", status.protocol());
        values.put("gateway", status.gateway());
        values.put("internal", status.internal());
        values.put("external", status.external());
        values.put("detail", status.detail());
        return Table.single(values);
    }

    @Override
    public String name() {
        return "portmap";
    }

    /// A router without port mapping is normal, so that is no problem.
    @Override
    public Finding look() {
        PortMapper.Status status = mapper.status();
        List<Problem> problems = new ArrayList<>();
        invalidSetting()
                .ifPresent(problem ->
                        problems.add(new Problem(problem, "correct it: `node config " + PID + " protocols=...`")));
        if (mapper.renewalFails()) {
            problems.add(
                    new Problem(status.detail(), "check that the router " + status.gateway() + " allows port mapping"));
        }
        return new Finding((status.state() + " " + status.external()).strip(), problems);
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }

    @Deactivate
    void deactivate() throws Exception {
        mapper.stop();
    }
}
