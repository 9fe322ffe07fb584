package network.mycelium.containers.provider.serve;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.federation.ServiceGateway;
import network.mycelium.containers.federation.ServiceRefusedException;
import network.mycelium.containers.federation.SharedService;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.ByteStream;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.endpoint.Endpoints;
import network.mycelium.containers.network.endpoint.Refused;

/// The services of other networks at local addresses. The key of an import is its whole DNS name, so it never equals
/// that of an own service. [#refresh] is for one thread; the other methods are thread-safe.
final class ImportedServices {
    private record Wanted(Map<String, List<SharedService>> services, ServiceGateway.Dialer dialer) {}

    private final ServiceAddresses range;
    private volatile Optional<Wanted> wanted = Optional.empty();
    private volatile Map<String, ServiceView> served = Map.of();
    private volatile Optional<String> problem = Optional.empty();
    private Optional<Wanted> applied = Optional.empty();

    ImportedServices(ServiceAddresses range) {
        this.range = range;
    }

    void replace(Map<String, List<SharedService>> services, ServiceGateway.Dialer dialer) {
        wanted = Optional.of(new Wanted(Map.copyOf(services), dialer)).filter(_ -> !services.isEmpty());
    }

    /// Serves the wanted imports. Every node chooses the same addresses, and an own service displaces an import.
    ///
    /// @param own this network's services
    /// @param ownChanged whether they differ from those of the last call
    /// @return whether the names may have changed
    boolean refresh(Endpoints endpoints, Collection<ServiceView> own, boolean ownChanged) {
        Optional<Wanted> now = wanted;
        if (now.equals(applied) && (now.isEmpty() || !ownChanged)) {
            return false;
        }
        applied = now;
        Map<String, ServiceView> before = served;
        Map<String, ServiceView> views = views(now.map(Wanted::services).orElse(Map.of()), own);
        before.forEach((key, view) -> {
            if (!views.containsKey(key) || !views.get(key).address().equals(view.address())) {
                endpoints.drop(key);
            }
        });
        views.values().stream()
                .filter(view -> !view.equals(before.get(view.key())))
                .forEach(endpoints::serve);
        served = views;
        return true;
    }

    private Map<String, ServiceView> views(Map<String, List<SharedService>> services, Collection<ServiceView> own) {
        Set<String> taken = new HashSet<>();
        for (ServiceView view : own) {
            taken.add(view.address().getHostAddress());
            view.exposure().blocks().forEach(block -> taken.add(block.getHostAddress()));
        }
        Map<String, SharedService> byKey = new TreeMap<>();
        services.forEach((network, all) -> all.forEach(one -> byKey.put(key(network, one.service()), one)));
        Map<String, ServiceView> views = new TreeMap<>();
        try {
            byKey.forEach((key, service) -> {
                String address = range.choose(key, taken);
                taken.add(address);
                views.put(key, view(key, InetAddress.ofLiteral(address), service));
            });
            problem = Optional.empty();
        } catch (IllegalStateException e) {
            problem = Optional.of(e.getMessage());
        }
        return views;
    }

    private static ServiceView view(String key, InetAddress address, SharedService service) {
        int dot = key.indexOf('.');
        return new ServiceView(
                key.substring(0, dot),
                key.substring(dot + 1),
                address,
                service.ports().stream()
                        .map(port -> new ServicePort(
                                port.name(), port.number(), port.number(), port.udp() ? Protocol.UDP : Protocol.TCP))
                        .toList(),
                EndpointPolicy.DEFAULT,
                Access.ALL,
                1,
                List.of(Replica.IMPORTED.serving(service.ready())));
    }

    private static String key(String network, String service) {
        return service + "." + domain(network);
    }

    private static String domain(String network) {
        return "svc." + network + ".internal";
    }

    Collection<ServiceView> views() {
        return served.values();
    }

    /// The DNS domains of the other networks.
    Set<String> domains() {
        return wanted.stream()
                .flatMap(now -> now.services().keySet().stream())
                .map(ImportedServices::domain)
                .collect(Collectors.toSet());
    }

    Optional<InetAddress> address(String network, String service) {
        return Optional.ofNullable(served.get(key(network, service))).map(ServiceView::address);
    }

    /// Why some imports have no address.
    Optional<String> problem() {
        return problem;
    }

    ByteStream open(String key, ServicePort port) throws IOException {
        Wanted now = wanted.orElseThrow(() -> new Refused(key + " is no longer imported"));
        // NAME.NAMESPACE.svc.NETWORK.internal
        String[] labels = key.split("\\.");
        try {
            return new ConnectionBytes(now.dialer()
                    .dial(labels[3], labels[0] + "." + labels[1], port.port(), port.protocol() == Protocol.UDP));
        } catch (ServiceRefusedException e) {
            throw new Refused(e.getMessage());
        }
    }
}
