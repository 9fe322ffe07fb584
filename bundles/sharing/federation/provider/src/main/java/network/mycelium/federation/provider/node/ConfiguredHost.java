package network.mycelium.federation.provider.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.Limits;
import network.mycelium.federation.provider.bridge.BridgeHost;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.SeparateHost;

/// A bridge's separate host, with the addresses of the settings.
final class ConfiguredHost implements BridgeHost {
    /// Room for every bridge of every partner, and for the largest stream limit in both directions.
    private static final HostFactory.Limits LIMITS =
            new HostFactory.Limits(640, 600, 32, 16 * Limits.MAX_STREAMS, 2 * Limits.MAX_STREAMS + 64, 64L << 20);

    /// The part of the settings that a host depends on.
    record Settings(List<String> listen, List<String> announce) {
        static Settings of(FederationConfig config) {
            return config.dial_only()
                    ? new Settings(List.of(), List.of())
                    : new Settings(given(config.listen()), given(config.announce()));
        }

        private static List<String> given(String[] values) {
            return Arrays.stream(values).filter(value -> !value.isBlank()).toList();
        }
    }

    private final SeparateHost separate;
    private final List<Multiaddr> announced;
    private Optional<String> problem = Optional.empty();

    ConfiguredHost(HostFactory factory, Path directory, Settings settings) throws IOException {
        List<Multiaddr> listen;
        try {
            listen = settings.listen().stream().map(Multiaddr::parse).toList();
            announced = settings.announce().stream()
                    .map(text -> Multiaddr.parse(text).withoutPeer())
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        separate = factory.create(directory, LIMITS);
        try {
            separate.listenOn(listen);
        } catch (IOException e) {
            // It can still dial.
            problem = Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Host host() {
        return separate.host();
    }

    /// Loopback comes last, because an agreement has room for few addresses.
    @Override
    public List<Multiaddr> addresses() {
        return announced.isEmpty()
                ? separate.host().addresses().stream()
                        .sorted(Comparator.comparing(
                                address -> address.toString().matches("/ip4/127\\..*|/ip6/(::|0:.*:0:)1/.*")))
                        .toList()
                : announced;
    }

    @Override
    public void gate(ConnectionGate gate) {
        separate.addGate(gate);
    }

    @Override
    public Optional<String> problem() {
        return problem;
    }

    @Override
    public void close() {
        separate.close();
    }
}
