package network.mycelium.containers.provider.serve;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.federation.ServiceGateway;
import network.mycelium.containers.federation.ServiceRefusedException;
import network.mycelium.containers.federation.SharedService;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.endpoint.ForeignClient;
import network.mycelium.containers.network.endpoint.Refused;
import network.mycelium.containers.provider.Engine;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The service [ServiceGateway].
@Component
public final class NodeGateway implements ServiceGateway {
    private final Services services;
    private final String node;

    @Activate
    public NodeGateway(@Reference Services services, @Reference Engine engine) {
        this.services = services;
        this.node = engine.node();
    }

    @Override
    public List<SharedService> services(String network) {
        Access.Source source = Access.Source.ofNetwork(node, network);
        return services.proxied().stream()
                .filter(view -> view.access().allows(source))
                .map(view -> shared(view, source))
                .toList();
    }

    private static SharedService shared(ServiceView view, Access.Source source) {
        return new SharedService(
                view.key(),
                view.ports().stream()
                        .map(port -> new SharedService.Port(port.name(), port.port(), port.protocol() == Protocol.UDP))
                        .toList(),
                view.replicas().stream().anyMatch(replica -> replica.serving() && view.allows(source, replica)));
    }

    @Override
    public AutoCloseable listen(Runnable listener) {
        services.listeners.add(listener);
        return () -> services.listeners.remove(listener);
    }

    @Override
    public void serve(String network, String service, int port, boolean udp, Client client) throws IOException {
        try {
            services.take(new ForeignClient(
                    network,
                    service,
                    port,
                    udp ? Protocol.UDP : Protocol.TCP,
                    () -> new ConnectionBytes(client.accept())));
        } catch (Refused e) {
            throw new ServiceRefusedException(e.getMessage());
        }
    }

    @Override
    public void importServices(Map<String, List<SharedService>> imported, Dialer dialer) {
        services.imports.replace(imported, dialer);
        services.wake();
    }

    @Override
    public Optional<InetAddress> address(String network, String service) {
        return services.imports.address(network, service);
    }
}
