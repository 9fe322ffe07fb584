package network.mycelium.federation.provider.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.containers.federation.ServiceGateway;
import network.mycelium.containers.federation.SharedService;
import network.mycelium.libp2p.Libp2pException;

/// A service proxy whose services `shop.default`, `db.default` and `tool.lab` echo on port 80.
public final class EchoGateway implements ServiceGateway {
    private static final List<SharedService.Port> PORTS = List.of(new SharedService.Port("http", 80, false));

    /// Connections that it has accepted.
    public final AtomicInteger served = new AtomicInteger();

    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private volatile boolean ready = true;
    private volatile Map<String, List<SharedService>> imports = Map.of();
    private volatile Dialer dialer;

    /// Sends a text, and expects it back.
    public static void assertEchoes(ServiceConnection connection) throws IOException {
        connection.timeout(Duration.ofSeconds(30));
        connection.write("hello".getBytes(UTF_8), 0, 5);
        byte[] back = new byte[5];
        for (int have = 0; have < back.length; ) {
            int count = connection.read(back, have, back.length - have);
            assertThat(count).isPositive();
            have += count;
        }
        assertThat(new String(back, UTF_8)).isEqualTo("hello");
    }

    /// Waits until the bridges have reset an idle connection.
    public static void assertReset(ServiceConnection connection) {
        connection.timeout(Duration.ofSeconds(30));
        assertThatThrownBy(() -> connection.read(new byte[1], 0, 1)).isInstanceOf(Libp2pException.class);
    }

    public void ready(boolean now) {
        ready = now;
        listeners.forEach(Runnable::run);
    }

    public List<String> imported(String network) {
        return imports.getOrDefault(network, List.of()).stream()
                .map(SharedService::service)
                .toList();
    }

    public ServiceConnection dial(String network, String service) throws IOException {
        return dialer.dial(network, service, 80, false);
    }

    @Override
    public List<SharedService> services(String network) {
        return List.of(
                new SharedService("db.default", PORTS, ready),
                new SharedService("shop.default", PORTS, ready),
                new SharedService("tool.lab", PORTS, ready));
    }

    @Override
    public AutoCloseable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public void serve(String network, String service, int port, boolean udp, Client client) throws IOException {
        if (!ready) {
            throw new IOException("shop-1 does not answer on the node cellar");
        }
        served.incrementAndGet();
        try (ServiceConnection connection = client.accept()) {
            byte[] buffer = new byte[16 << 10];
            for (int count; (count = connection.read(buffer, 0, buffer.length)) >= 0; ) {
                connection.write(buffer, 0, count);
            }
        }
    }

    @Override
    public void importServices(Map<String, List<SharedService>> services, Dialer through) {
        dialer = through;
        imports = services;
    }

    @Override
    public Optional<InetAddress> address(String network, String service) {
        return Optional.of(InetAddress.ofLiteral("10.96.0.16"))
                .filter(_ -> imported(network).contains(service));
    }
}
