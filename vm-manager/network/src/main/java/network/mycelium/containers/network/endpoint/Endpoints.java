package network.mycelium.containers.network.endpoint;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.containers.network.ByteStream;
import network.mycelium.containers.network.Dialer;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.pump.Buffers;
import network.mycelium.containers.network.pump.Pump;
import network.mycelium.support.loop.ControlLoop;

/// The addresses of all services on this node. A client that connects to one is proxied to a replica on any node.
///
/// The addresses must be local ones: the bridge's `NodeNetwork` makes them so.
///
/// Threading: thread-safe. Connections have virtual threads of their own.
public final class Endpoints implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Endpoints.class.getName());

    /// How often to see whether there is something to look at.
    private static final Duration LOOK = Duration.ofMillis(100);
    /// How often to try for an address that somebody else has.
    private static final long RETRY = TimeUnit.SECONDS.toNanos(5);

    /// Where a service, or one replica of it, is reached.
    private record Binding(InetSocketAddress address, Protocol protocol, Optional<String> replica) {}

    private final Common common;
    private final Map<String, ServiceEndpoint> services = new ConcurrentHashMap<>();
    private final Map<String, Map<Binding, AutoCloseable>> listeners = new HashMap<>();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private final Set<String> lost = new HashSet<>();
    private final Inbound inbound;
    private final ControlLoop loop =
            ControlLoop.every("endpoints-watch", LOOK, this::watch).delayed();
    private long retried = System.nanoTime();

    public Endpoints(EndpointSettings settings, Dialer remote) {
        common = new Common(
                settings,
                new ReplicaDialer(settings, remote),
                new Pump(new Buffers(settings.buffers())),
                new Semaphore(settings.connections()),
                new AtomicReference<>(Map.of()));
        inbound = new Inbound(common, services);
        loop.start();
    }

    /// Looks at what is in use, and tries again for addresses that could not be had.
    private void watch() {
        services.values().forEach(ServiceEndpoint::look);
        if (System.nanoTime() - retried > RETRY) {
            retried = System.nanoTime();
            listenAgain();
        }
    }

    private synchronized void listenAgain() {
        for (String key : List.copyOf(problems.keySet())) {
            ServiceEndpoint endpoint = services.get(key);
            listen(endpoint, places(endpoint.service()));
        }
    }

    /// Serves it from now on as it is here: called for a new service, and again with each change of its replicas.
    /// What is open stays open. If an address cannot be had, [#problems()] says why, and it is tried again.
    public synchronized void serve(ServiceView service) {
        ServiceEndpoint endpoint = services.get(service.key());
        if (endpoint == null) {
            endpoint = new ServiceEndpoint(common, service);
            lost.forEach(endpoint::lost);
            services.put(service.key(), endpoint);
        } else {
            endpoint.update(service);
        }
        updateSources();
        listen(endpoint, places(service));
    }

    /// Ends the service on this node, with all its connections.
    ///
    /// @param service its [ServiceView#key()]
    public synchronized void drop(String service) {
        ServiceEndpoint endpoint = services.remove(service);
        if (endpoint != null) {
            listen(endpoint, Set.of());
            listeners.remove(service);
            problems.remove(service);
            endpoint.close();
            updateSources();
        }
    }

    /// Skips all replicas of a node that is not heard any more, and resets the connections to them.
    public synchronized void lost(String node) {
        if (lost.add(node)) {
            services.values().forEach(endpoint -> endpoint.lost(node));
        }
    }

    /// A lost node is heard again.
    public synchronized void returned(String node) {
        if (lost.remove(node)) {
            services.values().forEach(endpoint -> endpoint.returned(node));
        }
    }

    /// Serves a stream of `/mycelium/tcp/1` from another node. Returns when it is over.
    ///
    /// @param node who opened it: a member, known by its connection
    public void take(String node, ByteStream stream) {
        inbound.take(node, stream);
    }

    /// Why a service is not reached on this node: by its key, in words for people.
    public Map<String, String> problems() {
        return new TreeMap<>(problems);
    }

    /// What a service's endpoint on this node does now.
    ///
    /// @param connections that are open
    /// @param failures connections that found no replica, since the service came
    public record Usage(int connections, long failures) {}

    /// By the service's key.
    public Map<String, Usage> usage() {
        Map<String, Usage> usage = new TreeMap<>();
        services.forEach((key, endpoint) -> usage.put(key, new Usage(endpoint.open(), endpoint.failures())));
        return usage;
    }

    /// Bytes that were copied since the node began, in both directions together.
    public long bytes() {
        return common.pump().bytes();
    }

    private void updateSources() {
        Map<InetAddress, String> sources = new HashMap<>();
        services.forEach((key, endpoint) -> endpoint.service()
                .replicas()
                .forEach(replica -> replica.container().ifPresent(address -> sources.put(address, key))));
        common.sources().set(Map.copyOf(sources));
    }

    private static Set<Binding> places(ServiceView service) {
        Set<Binding> places = new HashSet<>();
        for (ServicePort port : service.ports()) {
            places.add(new Binding(
                    new InetSocketAddress(service.address(), port.port()), port.protocol(), Optional.empty()));
            service.replicas()
                    .forEach(replica -> replica.address()
                            .ifPresent(address -> places.add(new Binding(
                                    new InetSocketAddress(address, port.port()),
                                    port.protocol(),
                                    Optional.of(replica.name())))));
        }
        return places;
    }

    private void listen(ServiceEndpoint endpoint, Set<Binding> wanted) {
        String key = endpoint.service().key();
        Map<Binding, AutoCloseable> open = listeners.computeIfAbsent(key, any -> new HashMap<>());
        for (Binding place : List.copyOf(open.keySet())) {
            if (!wanted.contains(place)) {
                close(open.remove(place));
            }
        }
        problems.remove(key);
        for (Binding place : wanted) {
            if (!open.containsKey(place)) {
                try {
                    open.put(place, listener(endpoint, place));
                } catch (IOException e) {
                    String problem = "Cannot listen on %s: %s".formatted(place.address(), e.getMessage());
                    LOG.log(Level.WARNING, "{0}: {1}", key, problem);
                    problems.put(key, problem);
                }
            }
        }
    }

    private AutoCloseable listener(ServiceEndpoint endpoint, Binding place) throws IOException {
        return switch (place.protocol()) {
            case TCP -> new TcpListener(endpoint, common, place.address(), place.replica());
            case UDP -> new UdpListener(endpoint, common, place.address(), place.replica());
        };
    }

    private static void close(AutoCloseable listener) {
        try {
            listener.close();
        } catch (Exception e) {
            LOG.log(Level.DEBUG, "A listener did not close properly", e);
        }
    }

    /// Ends all services and their connections.
    @Override
    public synchronized void close() {
        loop.close();
        List.copyOf(services.keySet()).forEach(this::drop);
        common.pump().close();
        common.dialer().close();
    }
}
