package network.mycelium.nat;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.SeparateHost;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.provider.SeparateHosts;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.nat.peer.Members;
import network.mycelium.nat.relay.RelayServer;

/// A real host on loopback, with or without the component. One that does not listen can only be reached by a relay.
public final class TestPeer implements Members, AutoCloseable {
    public static final String NETWORK = "ab".repeat(32);
    public static final String ECHO = "/echo/1";
    static final RelayServer.Limits LIMITS = new RelayServer.Limits(128, 1024, 0);

    private final SeparateHosts hosts = new SeparateHosts();
    private final SeparateHost own = hosts.createTemporary(new HostFactory.Limits(256, 128, 128, 4096, 1024, 32 << 20));
    final Map<PeerId, String> names = new ConcurrentHashMap<>();
    final Map<PeerId, List<Multiaddr>> alive = new ConcurrentHashMap<>();
    private volatile boolean member = true;
    private NatNode node;

    public TestPeer() {
        host().handle(ECHO, stream -> stream.input().transferTo(stream.output()));
    }

    public TestPeer listening() throws IOException {
        own.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
        return this;
    }

    TestPeer withoutNetwork() {
        member = false;
        return this;
    }

    TestPeer start(NatSettings.Mode mode, RelayServer.Limits limits, Multiaddr... relays) {
        var settings = new NatSettings(mode, limits, List.of(relays), Map.of());
        node = new NatNode(host(), own.addresses(), envelopes(), hosts, this, settings);
        return this;
    }

    /// Runs the component with its defaults.
    public TestPeer start() {
        return start(NatSettings.Mode.AUTO, LIMITS);
    }

    public TestPeer startRelay(RelayServer.Limits limits) throws IOException {
        listening().start(NatSettings.Mode.ALWAYS, limits);
        await().until(() -> host().protocols().contains(RelayServer.HOP));
        return this;
    }

    public TestPeer startRelay() throws IOException {
        return startRelay(LIMITS);
    }

    /// Returns when it has a reservation at each of them.
    public TestPeer startBehind(Multiaddr... relays) {
        start(NatSettings.Mode.NEVER, LIMITS, relays);
        await().until(() -> node.reservations().held().size() == relays.length);
        return this;
    }

    void stopComponent() throws InterruptedException {
        if (node != null) {
            node.close();
            node = null;
        }
    }

    NatNode node() {
        return node;
    }

    public SeparateHost own() {
        return own;
    }

    public HostFactory factory() {
        return hosts;
    }

    public Host host() {
        return own.host();
    }

    public Envelopes envelopes() {
        return own.envelopes();
    }

    public PeerId id() {
        return host().id();
    }

    public Multiaddr address() {
        return host().addresses().getFirst().of(id());
    }

    public Connection connectThrough(TestPeer relay, TestPeer target) throws IOException {
        return host().connect(Addresses.circuit(relay.address(), relay.id()).of(target.id()));
    }

    /// Sends bytes to the peer's echo, and returns what comes back.
    public static byte[] echo(Connection connection, byte[] bytes) throws IOException {
        try (Stream stream = connection.open(ECHO)) {
            Thread.startVirtualThread(() -> {
                try (var out = stream.output()) {
                    out.write(bytes);
                } catch (IOException e) {
                    stream.reset();
                }
            });
            return stream.input().readAllBytes();
        }
    }

    @Override
    public Optional<String> networkId() {
        return member ? Optional.of(NETWORK) : Optional.empty();
    }

    @Override
    public Map<PeerId, String> names() {
        return names;
    }

    @Override
    public Map<PeerId, List<Multiaddr>> alive() {
        return alive;
    }

    @Override
    public void close() throws InterruptedException {
        stopComponent();
        hosts.close();
    }
}
