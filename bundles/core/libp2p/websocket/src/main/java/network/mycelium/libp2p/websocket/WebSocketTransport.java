package network.mycelium.libp2p.websocket;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.ByteStream;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Transport;
import network.mycelium.libp2p.core.dns.DnsaddrResolver;
import network.mycelium.libp2p.core.dns.TxtRecords;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;

/// Dials and listens for WebSockets, and resolves `/dnsaddr`. An invalid setting disables only what depends on it, and
/// is reported by [#problems]. Thread-safe.
final class WebSocketTransport implements Transport {
    private static final Logger LOG = System.getLogger(WebSocketTransport.class.getName());

    private final DnsaddrResolver resolver;
    private final WebSocketDialer dialer;
    private final Labelled<Counter> failures;
    private final List<WebSocketListener> listeners = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> announced = new CopyOnWriteArrayList<>();
    private final List<Problem> problems = new CopyOnWriteArrayList<>();
    private final WebSocketSettings settings;
    private volatile ServerCertificate certificate;

    WebSocketTransport(WebSocketSettings settings, TxtRecords records, Metrics metrics) {
        this.settings = settings;
        this.resolver = new DnsaddrResolver(records);
        this.dialer = new WebSocketDialer(settings.authorities());
        this.failures = metrics.counter(
                "mycelium_websocket_failures_total",
                "WebSockets that failed before the libp2p handshake.",
                "direction");
    }

    /// Opens the ports, and announces them. Call it once, after the host has this transport.
    void listen(Host host, AddressManager addresses) {
        Set<InetAddress> proxies = proxies();
        // Java's socket on all interfaces takes both families, and cannot be bound twice.
        Map<List<Object>, WebSocketListener> onAll = new HashMap<>();
        for (String text : settings.listen()) {
            try {
                WebSocketAddress address = WebSocketAddress.of(Multiaddr.parse(text))
                        .orElseThrow(() ->
                                new IllegalArgumentException("expected HOST/tcp/PORT/ws or HOST/tcp/PORT/tls/ws"));
                InetSocketAddress socket = address.resolve().getFirst();
                boolean any = socket.getAddress().isAnyLocalAddress();
                List<Object> key = List.of(socket.getPort(), address.tls());
                WebSocketListener listener = any ? onAll.get(key) : null;
                if (listener == null) {
                    listener = new WebSocketListener(
                            socket,
                            address.tls() ? Optional.of(certificate()) : Optional.empty(),
                            proxies,
                            stream -> host.accept(this, stream),
                            failures.with("in"));
                    listeners.add(listener);
                }
                if (any) {
                    onAll.put(key, listener);
                }
                announced.add(addresses.add(withName(listener.address(socket.getAddress()), address)));
            } catch (IOException | IllegalArgumentException e) {
                report("cannot listen on %s: %s".formatted(text, e.getMessage()), "listen");
            }
        }
    }

    /// Keeps the `/sni/NAME` of a listen address, so that peers verify the certificate for that name.
    private static Multiaddr withName(Multiaddr bound, WebSocketAddress wanted) {
        if (wanted.name().equals(wanted.host().value())
                        && wanted.host().protocol() == bound.parts().getFirst().protocol()
                || !wanted.tls()) {
            return bound;
        }
        List<Multiaddr.Part> parts = new ArrayList<>(bound.parts());
        parts.add(parts.size() - 1, new Multiaddr.Part(Protocol.SNI, wanted.name()));
        return new Multiaddr(parts);
    }

    private Set<InetAddress> proxies() {
        Set<InetAddress> proxies = new HashSet<>();
        for (String text : settings.proxies()) {
            try {
                proxies.add(InetAddress.ofLiteral(text));
            } catch (IllegalArgumentException e) {
                report("invalid proxy \"%s\": expected an IP address".formatted(text), "proxies");
            }
        }
        return Set.copyOf(proxies);
    }

    private ServerCertificate certificate() {
        if (settings.certificate().isEmpty() || settings.key().isEmpty()) {
            throw new IllegalArgumentException("TLS requires the settings certificate.file and key.file");
        }
        if (certificate == null) {
            certificate = new ServerCertificate(
                    settings.certificate().get(), settings.key().get());
        }
        return certificate;
    }

    private void report(String problem, String setting) {
        LOG.log(Level.ERROR, "{0}: {1}", WebSocketComponent.PID, problem);
        problems.add(
                new Problem(problem, "correct it: `node config %s %s=...`".formatted(WebSocketComponent.PID, setting)));
    }

    @Override
    public boolean supports(Multiaddr address) {
        return WebSocketAddress.of(address).isPresent() || DnsaddrResolver.isDnsaddr(address) && !address.isRelayed();
    }

    @Override
    public List<Multiaddr> resolve(PeerId peer, Multiaddr address) throws IOException {
        return DnsaddrResolver.isDnsaddr(address) ? resolver.resolve(address.of(peer)) : List.of(address);
    }

    @Override
    public ByteStream dial(PeerId peer, Multiaddr address, Duration timeout) throws IOException {
        WebSocketAddress target = WebSocketAddress.of(address)
                .orElseThrow(
                        () -> new IOException(address + " stands for several addresses, and is not dialled itself"));
        try {
            return dialer.dial(target, timeout);
        } catch (IOException e) {
            failures.with("out").add();
            throw e;
        }
    }

    List<Multiaddr> listening() {
        return listeners.stream().map(WebSocketListener::address).toList();
    }

    Optional<Instant> certificateExpiry() {
        return Optional.ofNullable(certificate).flatMap(ServerCertificate::expiry);
    }

    List<Problem> problems() {
        List<Problem> all = new ArrayList<>(problems);
        Optional.ofNullable(certificate)
                .flatMap(known -> known.problem(Instant.now()))
                .ifPresent(all::add);
        dialer.problem().ifPresent(all::add);
        return all;
    }

    /// Withdraws the addresses and closes the ports. The host closes the connections.
    void stop() throws Exception {
        for (AutoCloseable address : announced) {
            address.close();
        }
        for (WebSocketListener listener : listeners) {
            listener.close();
        }
    }
}
