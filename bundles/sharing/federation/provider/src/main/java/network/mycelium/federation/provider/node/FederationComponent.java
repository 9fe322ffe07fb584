package network.mycelium.federation.provider.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.Roles;
import network.mycelium.containers.federation.ServiceGateway;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.agreement.HomeNetwork;
import network.mycelium.federation.provider.bridge.Timing;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.Bridges;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.identity.Charters;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Runs a [FederationNode] while this node belongs to a network.
@Component(
        service = {FederationComponent.class, Bridges.class},
        immediate = true,
        configurationPid = FederationConfig.PID)
@Designate(ocd = FederationConfig.class)
public final class FederationComponent implements Bridges {
    private final FederationNode federation;
    private volatile ConfiguredHost.Settings settings;
    private ServiceGateway gateway;

    @Activate
    public FederationComponent(
            FederationConfig config,
            BundleContext context,
            @Reference NetworkIdentity identity,
            @Reference Statements statements,
            @Reference Charters charters,
            @Reference Presence presence,
            @Reference Roles roles,
            @Reference Host host,
            @Reference Envelopes envelopes,
            @Reference HostFactory hosts) {
        settings = ConfiguredHost.Settings.of(config);
        var home = new HomeNetwork(identity, charters);
        // By network, so that a node that moves has another key in its new one.
        Path state = Path.of(
                context.getProperty("mycelium.home"),
                "state",
                "federation",
                home.network().id());
        federation = new FederationNode(
                home,
                host,
                statements,
                presence,
                envelopes,
                peer -> roles.of(peer.toString()).contains(HomeNetwork.BRIDGE_ROLE),
                InstantSource.system(),
                state.resolve("partners"),
                () -> new ConfiguredHost(hosts, state.resolve("bridge"), settings),
                Timing.DEFAULT);
    }

    public FederationNode federation() {
        return federation;
    }

    @Modified
    void modified(FederationConfig config) {
        ConfiguredHost.Settings before = settings;
        settings = ConfiguredHost.Settings.of(config);
        if (!settings.equals(before)) {
            federation.restartBridge();
        }
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    synchronized void setGateway(ServiceGateway next) {
        gateway = next;
        federation.services.use(Optional.of(next));
    }

    synchronized void unsetGateway(ServiceGateway old) {
        if (gateway == old) {
            gateway = null;
            federation.services.use(Optional.empty());
        }
    }

    @Override
    public List<Grant> grants() {
        return federation.grants();
    }

    @Override
    public BridgeStream open(String network, Operation operation, byte[] request) throws IOException {
        return federation.open(network, operation, request);
    }

    @Override
    public AutoCloseable handle(Operation operation, OperationHandler handler) {
        return federation.handle(operation, handler);
    }

    @Override
    public AutoCloseable listen(Runnable listener) {
        return federation.listen(listener);
    }

    @Deactivate
    void deactivate() {
        federation.close();
    }
}
