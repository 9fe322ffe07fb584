package network.mycelium.nat.relay;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.nat.peer.Hosts;
import network.mycelium.nat.relay.RelayMessage.Connect;
import network.mycelium.nat.relay.RelayMessage.Leg;
import network.mycelium.nat.relay.RelayMessage.Reserve;
import network.mycelium.nat.relay.RelayMessage.Reserved;
import network.mycelium.nat.relay.RelayMessage.Status;
import network.mycelium.wire.ProtoWriter;

/// Serves the hop protocol. The host admits only members, so each caller is one. Thread-safe.
public final class RelayServer implements ProtocolHandler {
    public static final String HOP = "/libp2p/circuit/relay/0.2.0/hop";
    public static final Duration TIMEOUT = Duration.ofSeconds(20);
    static final Duration RESERVATION = Duration.ofHours(1);

    private static final Logger LOG = System.getLogger(RelayServer.class.getName());
    private static final String VOUCHER_DOMAIN = "libp2p-relay-rsvp";
    private static final byte[] VOUCHER_TYPE = {0x03, 0x02};
    private static final int MAX_ADDRESSES = 4;
    private static final String TAG = "relay-client";
    private static final int WEIGHT = 200;

    /// @param circuits of all members together; one member may open a quarter of them
    /// @param bandwidth bytes per second of all circuits together; 0 for no cap
    public record Limits(int reservations, int circuits, long bandwidth) {}

    private final Host host;
    private final Envelopes envelopes;
    private final InstantSource clock;
    private final Throttle throttle = new Throttle();
    private final Set<Circuit> circuits = ConcurrentHashMap.newKeySet();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final Slots<PeerId> slots = new Slots<>();
    /// When each expires. Guarded by this.
    private final Map<PeerId, Instant> reservations = new HashMap<>();

    private volatile Limits limits;

    public RelayServer(Host host, Envelopes envelopes, InstantSource clock) {
        this.host = host;
        this.envelopes = envelopes;
        this.clock = clock;
    }

    /// Call this before the protocol is offered. Lower counts do not end what exists.
    public void limit(Limits next) {
        limits = next;
        throttle.rate(next.bandwidth());
    }

    @Override
    public void handle(Stream stream) throws IOException {
        stream.timeout(TIMEOUT);
        RelayMessage request;
        try {
            request = RelayMessage.read(stream, Leg.HOP);
        } catch (IllegalArgumentException e) {
            refuse(stream, RelayStatus.MALFORMED_MESSAGE);
            return;
        }
        if (stream.connection().relayed()) {
            refuse(stream, RelayStatus.PERMISSION_DENIED);
            return;
        }
        switch (request) {
            case Reserve _ -> reserve(stream);
            case Connect(PeerId target) -> connect(stream, target);
            case Status _, Reserved _ -> refuse(stream, RelayStatus.UNEXPECTED_MESSAGE);
        }
    }

    void refuse(Stream stream, RelayStatus status) throws IOException {
        refused.increment();
        new Status(status).write(stream, Leg.HOP);
    }

    private void reserve(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        Instant expires = clock.instant().plus(RESERVATION);
        if (!add(peer, expires)) {
            refuse(stream, RelayStatus.RESERVATION_REFUSED);
            return;
        }
        List<Multiaddr> addresses = Addresses.widest(host.addresses()).stream()
                .limit(MAX_ADDRESSES)
                .map(address -> address.of(host.id()))
                .toList();
        byte[] voucher = new ProtoWriter()
                .bytes(1, host.id().bytes())
                .bytes(2, peer.bytes())
                .varint(3, expires.getEpochSecond())
                .toBytes();
        new Reserved(expires.getEpochSecond(), addresses, envelopes.seal(VOUCHER_DOMAIN, VOUCHER_TYPE, voucher))
                .write(stream, Leg.HOP);
    }

    private synchronized boolean add(PeerId peer, Instant expires) {
        prune();
        if (!reservations.containsKey(peer) && reservations.size() >= limits.reservations()) {
            return false;
        }
        reservations.put(peer, expires);
        host.tag(peer, TAG, WEIGHT);
        return true;
    }

    /// Drops the reservations that have expired or lost their connection.
    public synchronized void prune() {
        Instant now = clock.instant();
        for (PeerId peer : List.copyOf(reservations.keySet())) {
            if (reservations.get(peer).isBefore(now)
                    || host.connection(peer).filter(c -> !c.relayed()).isEmpty()) {
                reservations.remove(peer);
                host.tag(peer, TAG, 0);
            }
        }
    }

    private void connect(Stream stream, PeerId target) throws IOException {
        int most = limits.circuits();
        if (!slots.take(stream.peer(), Math.ceilDiv(most, 4), most)) {
            refuse(stream, RelayStatus.RESOURCE_LIMIT_EXCEEDED);
            return;
        }
        try {
            bridge(stream, target, throttle, Circuit.Quota.NONE);
        } finally {
            slots.release(stream.peer());
        }
    }

    /// Responds to a CONNECT, and returns when the circuit has ended.
    void bridge(Stream source, PeerId target, Throttle cap, Circuit.Quota quota) throws IOException {
        Optional<Connection> connection = isReserved(target) ? Hosts.direct(host, target) : Optional.empty();
        if (connection.isEmpty()) {
            refuse(source, RelayStatus.NO_RESERVATION);
            return;
        }
        Stream stop;
        try {
            stop = openStop(connection.get(), source.peer());
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} does not accept a circuit: {1}", target, e.getMessage());
            refuse(source, RelayStatus.CONNECTION_FAILED);
            return;
        }
        var circuit = new Circuit(source, stop, cap, bytes::add);
        circuits.add(circuit);
        try (stop) {
            new Status(RelayStatus.OK).write(source, Leg.HOP);
            circuit.run(quota);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The thread was interrupted", e);
        } finally {
            circuits.remove(circuit);
        }
    }

    private synchronized boolean isReserved(PeerId peer) {
        return reservations.getOrDefault(peer, Instant.MIN).isAfter(clock.instant());
    }

    private static Stream openStop(Connection target, PeerId source) throws IOException {
        Stream stream = target.open(CircuitTransport.STOP);
        try {
            stream.timeout(TIMEOUT);
            new Connect(source).call(stream, Leg.STOP);
            return stream;
        } catch (IOException e) {
            stream.reset();
            throw e;
        }
    }

    /// Ends all circuits and reservations.
    public synchronized void clear() {
        reservations.keySet().forEach(peer -> host.tag(peer, TAG, 0));
        reservations.clear();
        circuits.forEach(Circuit::reset);
    }

    public synchronized int reservations() {
        return reservations.size();
    }

    public int circuits() {
        return circuits.size();
    }

    /// Forwarded in both directions.
    public long bytes() {
        return bytes.sum();
    }

    /// Requests that got another status than OK.
    public long refused() {
        return refused.sum();
    }
}
