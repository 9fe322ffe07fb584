package network.mycelium.federation.provider.service;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.containers.federation.ServiceGateway;
import network.mycelium.containers.federation.ServiceRefusedException;
import network.mycelium.containers.federation.SharedService;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.provider.bridge.ServiceSource;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.Closing;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.UnavailableException;

/// Connects the service proxy of the component `containers` with the bridges, while this node runs that component.
/// Thread-safe.
public final class SharedServices implements ServiceSource, OperationHandler, AutoCloseable {
    /// The exporting proxy waits for a ready replica.
    private static final Duration REPLICA_TIMEOUT = Duration.ofSeconds(45);

    private static final String NO_PROXY = "the bridge does not run the component containers";

    /// Opens streams to other networks; see [Bridges#open].
    public interface Opener {
        BridgeStream open(String network, Operation operation, byte[] request) throws IOException;
    }

    private final Opener opener;
    private final Runnable changed;
    private final AtomicLong version = new AtomicLong();
    private volatile Optional<ServiceGateway> gateway = Optional.empty();

    // Guarded by this.
    private Optional<AutoCloseable> listening = Optional.empty();
    private Map<String, List<SharedService>> imports = Map.of();

    /// @param changed called when this network's services have changed
    public SharedServices(Opener opener, Runnable changed) {
        this.opener = opener;
        this.changed = changed;
    }

    /// @param next empty if this node no longer runs `containers`
    public synchronized void use(Optional<ServiceGateway> next) {
        listening.ifPresent(Closing::close);
        gateway.ifPresent(old -> old.importServices(Map.of(), this::dial));
        gateway = next;
        listening = next.map(now -> now.listen(this::servicesChanged));
        next.ifPresent(now -> now.importServices(imports, this::dial));
        servicesChanged();
    }

    private void servicesChanged() {
        version.incrementAndGet();
        changed.run();
    }

    public boolean hasProxy() {
        return gateway.isPresent();
    }

    /// Gives local addresses to the services that the agreements allow connections to.
    public synchronized void importFrom(List<Partner> partners) {
        Map<String, List<SharedService>> next = new TreeMap<>();
        for (Partner partner : partners) {
            if (partner.grant().filter(grant -> grant.allows(Operation.SERVICE)).isPresent()) {
                next.put(
                        partner.own().name(),
                        partner.services().stream().map(SharedServices::shared).toList());
            } else {
                next.putIfAbsent(partner.own().name(), List.of());
            }
        }
        if (!next.equals(imports)) {
            imports = next;
            gateway.ifPresent(proxy -> proxy.importServices(next, this::dial));
        }
    }

    public Optional<InetAddress> address(String network, String service) {
        return gateway.flatMap(proxy -> proxy.address(network, service));
    }

    private ServiceConnection dial(String network, String service, int port, boolean udp) throws IOException {
        try {
            BridgeStream stream =
                    opener.open(network, Operation.SERVICE, new ServiceRequest(service, port, udp).toBytes());
            try {
                stream.timeout(REPLICA_TIMEOUT);
                Reply.expect(stream.input());
                stream.timeout(Duration.ZERO);
                return new BridgedConnection(stream);
            } catch (IOException e) {
                stream.reset();
                throw e;
            }
        } catch (RefusedException e) {
            throw new ServiceRefusedException(e.getMessage());
        }
    }

    @Override
    public List<ServiceListing> services(String network) {
        return gateway.map(proxy -> proxy.services(network)).orElse(List.of()).stream()
                .map(SharedServices::listing)
                .toList();
    }

    @Override
    public long version() {
        return version.get();
    }

    @Override
    public Optional<String> refusal(Grant grant, byte[] request) {
        String service = ServiceRequest.parse(request).service();
        return grant.exportsService(service) ? Optional.empty() : Optional.of(service + " is not exported");
    }

    @Override
    public Optional<String> obstacle() {
        return hasProxy() ? Optional.empty() : Optional.of(NO_PROXY);
    }

    @Override
    public void serve(Grant grant, byte[] request, BridgeStream stream) throws IOException {
        ServiceRequest wanted = ServiceRequest.parse(request);
        var accepted = new AtomicBoolean();
        try {
            gateway.orElseThrow(() -> new UnavailableException(NO_PROXY))
                    .serve(grant.name(), wanted.service(), wanted.port(), wanted.udp(), () -> {
                        accepted.set(true);
                        stream.send(Reply.OK.toBytes());
                        return new BridgedConnection(stream);
                    });
        } catch (IOException e) {
            if (accepted.get()) {
                throw e;
            }
            // The proxy's errors name this network's nodes and replicas.
            Reply reply = switch (e) {
                case ServiceRefusedException _ ->
                    new Reply(Reply.Code.REFUSED, "%s refuses port %d".formatted(wanted.service(), wanted.port()));
                case UnavailableException _ -> Reply.of(e);
                default -> new Reply(Reply.Code.UNAVAILABLE, "no replica of %s responds".formatted(wanted.service()));
            };
            stream.send(reply.toBytes());
        }
    }

    private static ServiceListing listing(SharedService service) {
        return new ServiceListing(
                service.service(),
                service.ports().stream()
                        .map(port -> new ServiceListing.Port(port.name(), port.number(), port.udp()))
                        .toList(),
                service.ready());
    }

    private static SharedService shared(ServiceListing listing) {
        return new SharedService(
                listing.service(),
                listing.ports().stream()
                        .map(port -> new SharedService.Port(port.name(), port.number(), port.udp()))
                        .toList(),
                listing.ready());
    }

    @Override
    public void close() {
        use(Optional.empty());
    }
}
