package network.mycelium.identity.provider.membership;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Detects two running nodes with one key, as after a home or a VM was copied. A member that has two connections to one
/// peer id passes each side's signed instance id to the other. A copy therefore believes only its own key, and no
/// member can make another one unhealthy by a claim. Thread-safe.
public final class CloneDetector implements ProtocolHandler, ConnectionListener, AutoCloseable {
    public static final String PROTOCOL = "/mycelium/instance/1.0.0";
    private static final Logger LOG = System.getLogger(CloneDetector.class.getName());
    private static final String DOMAIN = "mycelium-instance";
    private static final int MAX_MESSAGE = 1024;
    private static final int PAYLOAD = 32;
    /// Of one peer; a peer with more connections causes no more work.
    private static final int MAX_CONNECTIONS = 4;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    /// How long a finding is shown after it was last confirmed.
    private static final Duration VALID = Duration.ofSeconds(40);

    /// `InstanceRequest` of `membership.proto`.
    ///
    /// @param envelope the response on the other connection; empty in the first request
    /// @param address the remote address of the other connection, as a binary multiaddr
    record Request(byte[] envelope, byte[] address) {
        byte[] toBytes() {
            return new ProtoWriter().bytes(1, envelope).bytes(2, address).toBytes();
        }

        static Request parse(byte[] message) {
            var in = new ProtoReader(message);
            byte[] envelope = {};
            byte[] address = {};
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> envelope = in.bytes();
                    case 2 -> address = in.bytes();
                    default -> {}
                }
            }
            return new Request(envelope, address);
        }
    }

    /// What a node signs: its own instance id, and the one that it was shown.
    private record Instances(UUID own, UUID shown) {}

    private record Finding(List<Multiaddr> addresses, long nanos) {}

    private final Host host;
    private final Envelopes envelopes;
    private final UUID instance = UUID.randomUUID();
    private final Map<PeerId, Finding> findings = new ConcurrentHashMap<>();
    /// Pairs of connections that lead to one process, which cannot change. Used by the loop only.
    private final Set<List<Connection>> same = new HashSet<>();

    private final ControlLoop loop = ControlLoop.adaptive("clones", PERIOD, this::comparePeers);

    public CloneDetector(Host host, Envelopes envelopes) {
        this.host = host;
        this.envelopes = envelopes;
    }

    public void start() {
        loop.start();
    }

    /// The peers that run twice, with the addresses of both copies. For this node itself: that of the other copy.
    public Map<PeerId, List<Multiaddr>> clones() {
        long now = System.nanoTime();
        findings.values().removeIf(finding -> now - finding.nanos > VALID.toNanos());
        return findings.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().addresses));
    }

    @Override
    public void connected(Connection connection) {
        loop.wake();
    }

    @Override
    public void disconnected(Connection connection) {
        // Its neighbours in the list form a new pair.
        loop.wakeSpaced(PERIOD);
    }

    private Duration comparePeers() {
        List<Connection> all = host.connections();
        same.removeIf(pair -> !all.containsAll(pair));
        boolean settled = true;
        for (List<Connection> ofPeer :
                all.stream().collect(Collectors.groupingBy(Connection::peer)).values()) {
            settled &= compareAll(ofPeer);
        }
        return settled ? ControlLoop.UNTIL_WOKEN : PERIOD;
    }

    /// Two connections are also normal: both sides dialled at once, or one is left over from before a restart.
    ///
    /// @return whether all lead to one process
    private boolean compareAll(List<Connection> ofPeer) {
        boolean settled = true;
        for (int i = 1; i < Math.min(ofPeer.size(), MAX_CONNECTIONS) && !loop.isClosed(); i++) {
            List<Connection> pair = List.of(ofPeer.get(i - 1), ofPeer.get(i));
            try {
                if (!same.contains(pair) && isSame(pair.getFirst(), pair.getLast())) {
                    same.add(pair);
                }
            } catch (IOException | IllegalArgumentException e) {
                LOG.log(
                        Level.DEBUG,
                        "no instance id from {0}: {1}",
                        ofPeer.get(i).peer(),
                        e.getMessage());
            }
            settled &= same.contains(pair);
        }
        return settled;
    }

    private boolean isSame(Connection one, Connection other) throws IOException {
        byte[] second = ask(other, ask(one, new byte[0], other), one);
        Instances both = open(one.peer(), second);
        if (!both.own.equals(both.shown)) {
            ask(other, ask(one, second, other), one);
            found(one.peer(), List.of(one.remote(), other.remote()));
        }
        return both.own.equals(both.shown);
    }

    private static byte[] ask(Connection connection, byte[] envelope, Connection other) throws IOException {
        try (Stream stream = connection.open(PROTOCOL)) {
            stream.timeout(TIMEOUT);
            Delimited.write(stream, new Request(envelope, other.remote().bytes()).toBytes());
            return Delimited.read(stream.input(), MAX_MESSAGE);
        }
    }

    private Instances open(PeerId signer, byte[] envelope) {
        Envelopes.Opened opened = envelopes.open(DOMAIN, envelope);
        if (!opened.signer().equals(signer) || opened.payload().length != PAYLOAD) {
            throw new IllegalArgumentException("the instance id is not signed by " + signer);
        }
        ByteBuffer in = ByteBuffer.wrap(opened.payload());
        return new Instances(new UUID(in.getLong(), in.getLong()), new UUID(in.getLong(), in.getLong()));
    }

    @Override
    public void handle(Stream stream) throws IOException {
        stream.timeout(TIMEOUT);
        UUID shown = instance;
        try {
            Request request = Request.parse(Delimited.read(stream.input(), MAX_MESSAGE));
            if (request.envelope.length > 0) {
                Instances other = open(envelopes.self(), request.envelope);
                shown = other.own;
                // Only a node that ran after this one started can have signed this one's id.
                if (!other.own.equals(instance) && other.shown.equals(instance)) {
                    found(envelopes.self(), List.of(Multiaddr.parse(request.address)));
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("Invalid instance request from " + stream.peer(), e);
        }
        ByteBuffer payload = ByteBuffer.allocate(PAYLOAD);
        for (UUID id : List.of(instance, shown)) {
            payload.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        }
        Delimited.write(stream, envelopes.seal(DOMAIN, new byte[0], payload.array()));
    }

    private void found(PeerId peer, List<Multiaddr> addresses) {
        if (!clones().containsKey(peer)) {
            LOG.log(Level.WARNING, "two nodes run with the key of {0}: {1}", peer, addresses);
        }
        findings.put(peer, new Finding(addresses, System.nanoTime()));
    }

    @Override
    public void close() {
        loop.close();
    }
}
