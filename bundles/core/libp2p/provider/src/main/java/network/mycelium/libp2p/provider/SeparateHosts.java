package network.mycelium.libp2p.provider;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Admission;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerRouting;
import network.mycelium.libp2p.SeparateHost;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.libp2p.provider.yamux.Uplink;

/// Creates separate hosts, and closes those that are still open when the node stops. Thread-safe.
public final class SeparateHosts implements HostFactory, AutoCloseable {
    private static final int MAX_PEER_CONNECTIONS = 4;

    private final Optional<Passphrase> passphrase;
    private final Uplink uplink;
    // Guarded by this.
    private final Set<OpenHost> open = new HashSet<>();
    private boolean closed;

    SeparateHosts(Optional<Passphrase> passphrase, Uplink uplink) {
        this.passphrase = passphrase;
        this.uplink = uplink;
    }

    /// Keys are stored without a passphrase.
    public SeparateHosts() {
        this(Optional.empty(), new Uplink());
    }

    @Override
    public synchronized SeparateHost create(Path directory, Limits limits) throws IOException {
        Optional<Path> real = Optional.of(Files.createDirectories(directory).toRealPath());
        if (open.stream().anyMatch(host -> host.directory.equals(real))) {
            throw new IOException("%s is in use by another host. Close that host first.".formatted(directory));
        }
        Path file = directory.resolve("host.key");
        NodeKey key = KeyFile.readOrMake(file, passphrase);
        try {
            key.prove();
        } catch (IllegalStateException e) {
            throw new IOException("%s cannot be used: %s".formatted(file, e.getMessage()), e);
        }
        return start(key, real, limits);
    }

    @Override
    public synchronized SeparateHost createTemporary(Limits limits) {
        byte[] seed = new byte[NodeKey.SEED_SIZE];
        new SecureRandom().nextBytes(seed);
        return start(new NodeKey(seed), Optional.empty(), limits);
    }

    private SeparateHost start(NodeKey key, Optional<Path> directory, Limits limits) {
        if (closed) {
            throw new IllegalStateException("This node is stopping");
        }
        var host = new OpenHost(key, directory, limits);
        open.add(host);
        return host;
    }

    private static Settings settings(Limits limits) {
        Settings base = Settings.DEFAULT;
        return new Settings(
                scope(limits.connections(), limits.streams(), limits.memory()),
                base.transients(),
                scope(MAX_PEER_CONNECTIONS, limits.peerStreams(), Math.ceilDiv(limits.memory(), 2)),
                limits.connections() - limits.connections() / 8,
                limits.addressConnections(),
                limits.addressConnections(),
                limits.streams(),
                base.yamux(),
                limits.idleConnections() - limits.idleConnections() / 4,
                limits.idleConnections(),
                base.grace(),
                base.handshake(),
                base.dial(),
                base.heartbeat(),
                base.drain(),
                base.securities(),
                base.agent());
    }

    private static network.mycelium.libp2p.provider.limits.Limits scope(int connections, int streams, long memory) {
        return new network.mycelium.libp2p.provider.limits.Limits(connections, streams, memory);
    }

    @Override
    public void close() {
        List<OpenHost> left;
        synchronized (this) {
            closed = true;
            left = List.copyOf(open);
        }
        left.forEach(OpenHost::close);
    }

    private final class OpenHost implements SeparateHost {
        private final Swarm swarm;
        private final Envelopes envelopes;
        private final Optional<Path> directory;

        private OpenHost(NodeKey key, Optional<Path> directory, Limits limits) {
            this.swarm = new Swarm(key, settings(limits), new PeerBook(), uplink).start();
            this.envelopes = new NodeEnvelopes(key);
            this.directory = directory;
        }

        @Override
        public Host host() {
            return swarm;
        }

        @Override
        public AddressManager addresses() {
            return swarm.addressManager();
        }

        @Override
        public Envelopes envelopes() {
            return envelopes;
        }

        @Override
        public synchronized void listenOn(List<Multiaddr> addresses) throws IOException {
            synchronized (SeparateHosts.this) {
                if (!open.contains(this)) {
                    throw new Libp2pException(Kind.CLOSED, "The host is closed");
                }
            }
            Optional<PortFile> file = directory.map(path -> new PortFile(path.resolve("ports")));
            Map<Multiaddr, Integer> before = file.map(PortFile::read).orElse(Map.of());
            try {
                swarm.listenOn(addresses, before);
            } finally {
                Map<Multiaddr, Integer> ports = swarm.ports();
                if (!ports.isEmpty() && !ports.equals(before)) {
                    file.ifPresent(known -> known.write(ports));
                }
            }
        }

        @Override
        public void remember(PeerId peer, List<Multiaddr> addresses, Duration ttl) {
            swarm.book().found(peer, addresses, ttl);
        }

        @Override
        public AutoCloseable addGate(ConnectionGate gate) {
            swarm.gates().add(gate);
            return () -> swarm.gates().remove(gate);
        }

        @Override
        public AutoCloseable addAdmission(Admission admission) {
            swarm.admissions().add(admission);
            return () -> swarm.admissions().remove(admission);
        }

        @Override
        public AutoCloseable addRouting(PeerRouting routing) {
            swarm.routers().add(routing);
            return () -> swarm.routers().remove(routing);
        }

        @Override
        public synchronized void close() {
            swarm.close();
            synchronized (SeparateHosts.this) {
                open.remove(this);
            }
        }
    }
}
