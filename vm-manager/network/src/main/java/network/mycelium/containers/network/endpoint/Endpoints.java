package network.mycelium.containers.network.endpoint;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import network.mycelium.containers.network.ByteStream;
import network.mycelium.containers.network.Dialer;
import network.mycelium.containers.network.Exposure.Publication;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.bridge.HostAddresses;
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
    ///
    /// @param port at the service's address
    private record Binding(InetSocketAddress address, Protocol protocol, int port, Kind kind) {}

    private enum Kind {
        SERVICE,
        REPLICA,
        PUBLISHED
    }

    private final Common common;
    private final Map<String, ServiceEndpoint> services = new ConcurrentHashMap<>();
    private final Map<String, Map<Binding, AutoCloseable>> listeners = new HashMap<>();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private final Map<String, String> unpublished = new ConcurrentHashMap<>();
    private final Set<String> lost = new HashSet<>();
    private final Inbound inbound;
    private final ControlLoop loop =
            ControlLoop.adaptive("endpoints-watch", LOOK, this::watch).delayed();
    private long retried = System.nanoTime();
    private Set<InetAddress> host = Set.of();
    private Optional<AnyPort> anyPort = Optional.empty();

    public Endpoints(EndpointSettings settings, Dialer remote) {
        common = new Common(
                settings,
                new ReplicaDialer(settings, remote),
                new Pump(new Buffers(settings.buffers())),
                new Semaphore(settings.connections()),
                new AddressIndex());
        inbound = new Inbound(common, services);
        loop.start();
    }

    /// Looks at what is in use, and tries again for addresses that could not be had.
    private Duration watch() {
        boolean used = false;
        for (ServiceEndpoint endpoint : services.values()) {
            used |= endpoint.look();
        }
        if (System.nanoTime() - retried >= RETRY) {
            retried = System.nanoTime();
            listenAgain();
        }
        return used ? LOOK : Duration.ofNanos(retried + RETRY - System.nanoTime());
    }

    private synchronized void listenAgain() {
        Set<String> again = new HashSet<>(problems.keySet());
        services.forEach((key, endpoint) -> {
            if (isPublishedHere(endpoint.service())) {
                again.add(key);
            }
        });
        // A host gains and loses addresses, as by DHCP or a floating IP.
        host = again.isEmpty() ? Set.of() : HostAddresses.now();
        again.stream().map(services::get).forEach(endpoint -> listen(endpoint, places(endpoint.service())));
    }

    private static boolean isPublishedHere(ServiceView service) {
        return service.exposure().published().stream().anyMatch(Publication::here);
    }

    /// Recognises the containers of this node from their first packet.
    ///
    /// @param replicas gives a container's replica address for its address on the bridge
    public void identify(Function<InetAddress, Optional<InetAddress>> replicas) {
        common.addresses().identify(replicas);
    }

    /// Recognises VMs as clients.
    ///
    /// @param machines the keys of their services, by their addresses
    public void identifyMachines(Map<InetAddress, String> machines) {
        common.addresses().machines(machines);
    }

    /// Serves the undeclared ports of all services and replicas too. Call it once.
    ///
    /// @param address to which the kernel redirects their traffic
    /// @throws IOException if the kernel cannot tell its destination; declared ports still work
    public synchronized void serveAnyPort(InetSocketAddress address) throws IOException {
        try {
            anyPort = Optional.of(new AnyPort(common, address, services));
        } catch (LinkageError e) {
            throw new IOException("This Java runtime does not allow native calls: " + e, e);
        }
    }

    /// Serves it from now on as it is here: called for a new service, and again with each change of its replicas.
    /// What is open stays open. If an address cannot be had, [#problems()] says why, and it is tried again.
    public synchronized void serve(ServiceView service) {
        ServiceEndpoint endpoint = endpoint(service);
        common.addresses().put(service);
        if (host.isEmpty() && isPublishedHere(service)) {
            host = HostAddresses.now();
        }
        listen(endpoint, places(service));
    }

    /// As [#serve], but only for [foreign clients][#take(ForeignClient)], on a node without the services' addresses.
    public synchronized void serveWithoutAddress(ServiceView service) {
        endpoint(service.unpublished());
    }

    private ServiceEndpoint endpoint(ServiceView service) {
        ServiceEndpoint endpoint = services.get(service.key());
        if (endpoint == null) {
            endpoint = new ServiceEndpoint(common, service, () -> loop.wakeAfter(LOOK));
            lost.forEach(endpoint::lost);
            services.put(service.key(), endpoint);
        } else {
            endpoint.update(service);
        }
        return endpoint;
    }

    /// Ends the service on this node, with all its connections.
    ///
    /// @param service its [ServiceView#key()]
    public synchronized void drop(String service) {
        ServiceEndpoint endpoint = services.remove(service);
        if (endpoint != null) {
            listen(endpoint, Set.of());
            listeners.remove(service);
            endpoint.close();
            common.addresses().remove(service);
        }
    }

    /// Skips all replicas of a node that is not heard any more, and resets the connections to them.
    public synchronized void lost(String node) {
        if (lost.add(node)) {
            services.values().forEach(endpoint -> endpoint.lost(node));
            common.dialer().lost(node);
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

    /// Serves a client in another network. Returns when its connection has ended.
    ///
    /// @throws Refused if the service or its port does not exist, is an import, or does not admit the network
    public void take(ForeignClient client) throws IOException {
        ServiceEndpoint endpoint = services.get(client.service());
        if (endpoint == null || endpoint.service().isImported()) {
            throw new Refused("There is no service " + client.service());
        }
        client.connect(common, endpoint);
    }

    /// Why a service is not reached on this node: by its key, in words for people.
    public Map<String, String> problems() {
        Map<String, String> all = new TreeMap<>(problems);
        unpublished.forEach((key, why) -> all.merge(key, why, (one, other) -> one + "; " + other));
        return all;
    }

    /// The part of [#problems()] that is about published ports.
    public Map<String, String> unpublished() {
        return new TreeMap<>(unpublished);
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

    private Set<Binding> places(ServiceView service) {
        Set<Binding> places = new HashSet<>();
        for (ServicePort port : service.ports()) {
            places.add(binding(service.address(), port.port(), port, Kind.SERVICE));
            for (Replica replica : service.ownsReplicas() ? service.replicas() : List.<Replica>of()) {
                replica.address().ifPresent(own -> places.add(binding(own, port.port(), port, Kind.REPLICA)));
            }
        }
        for (Publication each : service.exposure().published()) {
            if (each.here()) {
                each.address()
                        .map(Set::of)
                        .orElse(host)
                        .forEach(own -> places.add(binding(own, each.number(), each.port(), Kind.PUBLISHED)));
            }
        }
        return places;
    }

    private static Binding binding(InetAddress address, int number, ServicePort port, Kind kind) {
        return new Binding(new InetSocketAddress(address, number), port.protocol(), port.port(), kind);
    }

    private void listen(ServiceEndpoint endpoint, Set<Binding> wanted) {
        String key = endpoint.service().key();
        Map<Binding, AutoCloseable> open = listeners.computeIfAbsent(key, any -> new HashMap<>());
        for (Binding place : List.copyOf(open.keySet())) {
            if (!wanted.contains(place)) {
                close(open.remove(place));
            }
        }
        Set<String> inside = new TreeSet<>();
        Set<String> outside = new TreeSet<>();
        for (Binding place : wanted) {
            if (!open.containsKey(place)) {
                try {
                    open.put(place, listener(endpoint, place));
                } catch (IOException e) {
                    if (place.kind() == Kind.PUBLISHED) {
                        outside.add("Cannot publish port %d%s: %s"
                                .formatted(
                                        place.address().getPort(),
                                        place.protocol() == Protocol.UDP ? "/udp" : "",
                                        e.getMessage()));
                    } else {
                        inside.add("Cannot listen on %s: %s".formatted(place.address(), e.getMessage()));
                    }
                }
            }
        }
        report(problems, key, inside.stream().limit(1).toList());
        report(unpublished, key, outside);
    }

    private static void report(Map<String, String> reports, String key, Collection<String> found) {
        String problem = String.join("; ", found);
        if (found.isEmpty()) {
            reports.remove(key);
        } else if (!problem.equals(reports.put(key, problem))) {
            LOG.log(Level.WARNING, "{0}: {1}", key, problem);
        }
    }

    private AutoCloseable listener(ServiceEndpoint endpoint, Binding place) throws IOException {
        var entrance = new Entrance(
                endpoint,
                place.port(),
                Optional.of(place.address().getAddress()).filter(_ -> place.kind() == Kind.REPLICA),
                place.kind() == Kind.PUBLISHED);
        return switch (place.protocol()) {
            case TCP -> new TcpListener(common, place.address(), _ -> entrance);
            case UDP -> new UdpListener(common, place.address(), _ -> entrance, UdpListener.MAX_CLIENTS);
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
        anyPort.ifPresent(AnyPort::close);
        common.pump().close();
        common.dialer().close();
    }
}
