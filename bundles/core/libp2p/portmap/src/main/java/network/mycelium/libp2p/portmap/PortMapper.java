package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.support.address.AddressScope;
import network.mycelium.support.loop.ControlLoop;

/// Follows the default route and the node's listening port, and keeps that port mapped and announced.
final class PortMapper implements ConnectionListener {
    private static final Duration SPACING = Duration.ofSeconds(1);
    /// For the running request to end, and again for the removal. An unresponsive router must not delay a stop.
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /// Finds the default gateway.
    @FunctionalInterface
    interface Routes {
        Route current() throws IOException;
    }

    /// What `portmap status` shows. Texts are empty where they do not apply.
    ///
    /// @param state `searching`, `unavailable`, `private`, `mapped` or `announced`
    record Status(String state, String protocol, String gateway, String internal, String external, String detail) {}

    private record Target(Route route, int port, PortLease lease) {}

    private final Host host;
    private final AddressManager addresses;
    private final Routes routes;
    private final Function<Route, List<MappingProtocol>> protocols;
    private final Duration interval;
    private final Labelled<Counter> requests;
    private final ControlLoop loop;
    private final List<AutoCloseable> subscriptions = new ArrayList<>();
    private final AtomicBoolean lostConnection = new AtomicBoolean();
    /// Null while there is nothing to map, which [#idleReason] explains.
    private volatile Target target;

    private volatile String idleReason = "";
    /// Null unless the router granted a public address.
    private MappedAddress mapped;

    PortMapper(
            Host host,
            AddressManager addresses,
            Routes routes,
            Function<Route, List<MappingProtocol>> protocols,
            Duration interval,
            Metrics metrics) {
        this.host = host;
        this.addresses = addresses;
        this.routes = routes;
        this.protocols = protocols;
        this.interval = interval;
        this.requests = metrics.counter(
                "mycelium_portmap_requests_total", "Requests to create or renew a port mapping.", "protocol", "result");
        this.loop = ControlLoop.adaptive("portmap", interval, this::reconcile);
    }

    void start() {
        subscriptions.add(host.listen(this));
        subscriptions.add(addresses.listen(all -> loop.wakeSpaced(SPACING)));
        loop.start();
    }

    @Override
    public void identified(PeerInfo peer) {
        loop.wakeSpaced(SPACING);
    }

    /// A router that reboots or reconnects ends the connections through it.
    @Override
    public void disconnected(Connection connection) {
        lostConnection.set(true);
        loop.wakeSpaced(SPACING);
    }

    private Duration reconcile() throws Exception {
        try {
            selectTarget();
        } catch (IOException e) {
            idleReason = e.getMessage();
            release();
            return interval;
        }
        PortLease lease = target.lease();
        if (lostConnection.getAndSet(false)) {
            lease.suspect();
        }
        long due = lease.maintain(System.nanoTime());
        if (!loop.isClosed()) {
            announce(lease.state()
                    .grant()
                    .map(PortLease.Grant::external)
                    .filter(external -> AddressScope.isPublic(external.getAddress()))
                    .map(Multiaddr::tcp));
        }
        return Duration.ofNanos(Math.clamp(due - System.nanoTime(), 0, interval.toNanos()));
    }

    private void selectTarget() throws Exception {
        Route route = routes.current();
        String local = route.local().getHostAddress();
        int port = host.addresses().stream()
                .filter(address ->
                        address.isTcp() && address.value(Protocol.IP4).equals(Optional.of(local)))
                .map(address -> Integer.valueOf(address.value(Protocol.TCP).orElseThrow()))
                .min(Comparator.naturalOrder())
                .orElseThrow(() -> new IOException("the node does not listen on " + local));
        if (target == null || !target.route().equals(route) || target.port() != port) {
            idleReason = "";
            release();
            target = new Target(
                    route, port, new PortLease(protocols.apply(route), port, interval, requests, System.nanoTime()));
        }
    }

    private synchronized void announce(Optional<Multiaddr> external) throws Exception {
        if (mapped != null && !external.equals(Optional.of(mapped.address()))) {
            mapped.remove();
            mapped = null;
        }
        if (external.isPresent()) {
            if (mapped == null) {
                mapped = new MappedAddress(external.get(), addresses);
            }
            mapped.update(MappedAddress.Report.of(host.connections()));
        }
    }

    private void release() throws Exception {
        announce(Optional.empty());
        if (target != null) {
            target.lease().release();
            target = null;
        }
    }

    Status status() {
        Target now = target;
        if (now == null) {
            return new Status(idleReason.isEmpty() ? "searching" : "unavailable", "", "", "", "", idleReason);
        }
        PortLease.State lease = now.lease().state();
        String gateway = now.route().gateway().getHostAddress();
        String internal = Multiaddr.tcp(new InetSocketAddress(now.route().local(), now.port()))
                .toString();
        if (lease.grant().isEmpty()) {
            String state = lease.failure().isEmpty() ? "searching" : "unavailable";
            return new Status(state, "", gateway, internal, "", lease.failure());
        }
        PortLease.Grant grant = lease.grant().get();
        Multiaddr external = Multiaddr.tcp(grant.external());
        String state = !AddressScope.isPublic(grant.external().getAddress())
                ? "private"
                : host.addresses().contains(external) ? "announced" : "mapped";
        String detail = !lease.failure().isEmpty()
                ? "the renewal failed: " + lease.failure()
                : switch (state) {
                    case "private" -> "the router is behind another router";
                    case "mapped" -> "no member has reached this address yet";
                    default -> "";
                };
        return new Status(state, grant.protocol().name(), gateway, internal, external.toString(), detail);
    }

    boolean renewalFails() {
        return Optional.ofNullable(target)
                .map(now -> now.lease().state())
                .filter(state -> state.grant().isPresent() && !state.failure().isEmpty())
                .isPresent();
    }

    /// Withdraws the address and removes the mapping.
    void stop() throws Exception {
        loop.close();
        for (AutoCloseable subscription : subscriptions) {
            subscription.close();
        }
        // A request that is about to succeed gets a moment, so that its mapping is known and removed.
        loop.join(STOP_TIMEOUT.dividedBy(4));
        loop.cancel();
        loop.join(STOP_TIMEOUT);
        announce(Optional.empty());
        Target last = target;
        if (last != null) {
            Thread removal = Thread.ofVirtual().name("portmap-removal").start(last.lease()::release);
            if (!removal.join(STOP_TIMEOUT)) {
                removal.interrupt();
            }
        }
    }
}
