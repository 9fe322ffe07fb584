package network.mycelium.identity.provider.audit;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity.AuditEntry;
import network.mycelium.identity.NetworkIdentity.AuditWitness;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;
import network.mycelium.wire.RequestResponse;
import network.mycelium.wire.RequestServer;

/// Asks the members that are connected which heads of this node's audit log they heard, and compares the log with
/// them. A member is told of its own log alone.
public final class AuditCheck implements ProtocolHandler, MetricSource {
    public static final String PROTOCOL = "/mycelium/audit/1.0.0";
    private static final Logger LOG = System.getLogger(AuditCheck.class.getName());
    private static final int MAX_ANSWER = 64 * 1024;
    private static final int MAX_KEYS = 16;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Host host;
    private final AuditLog log;
    private final AuditHeads heads;
    private final Function<PeerId, Optional<Member>> members;
    private final RequestResponse<Void, List<byte[]>> rpc = RequestResponse.withoutRequest(
            PROTOCOL, TIMEOUT, new MessageCodec<>(MAX_ANSWER, AuditCheck::encode, AuditCheck::decode));
    private final RequestServer<Void, List<byte[]>> server = rpc.server((peer, none) -> headsOf(peer));

    public AuditCheck(Host host, AuditLog log, AuditHeads heads, Function<PeerId, Optional<Member>> members) {
        this.host = host;
        this.log = log;
        this.heads = heads;
        this.members = members;
    }

    private List<PeerId> keys(PeerId peer) {
        return members.apply(peer).map(m -> m.keys().limit(MAX_KEYS).toList()).orElse(List.of(peer));
    }

    @Override
    public void handle(Stream stream) throws IOException {
        server.handle(stream);
    }

    @Override
    public List<Metric> read() {
        return server.read();
    }

    private List<byte[]> headsOf(PeerId peer) {
        return keys(peer).stream().flatMap(key -> heads.of(key).stream()).toList();
    }

    private static byte[] encode(List<byte[]> envelopes) {
        var out = new ProtoWriter();
        envelopes.forEach(envelope -> out.bytes(1, envelope));
        return out.toBytes();
    }

    private static List<byte[]> decode(byte[] message) {
        List<byte[]> envelopes = new ArrayList<>();
        var in = new ProtoReader(message);
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                envelopes.add(in.bytes());
            }
        }
        return envelopes;
    }

    /// What each member heard of this node's log, and whether the log still agrees with it.
    ///
    /// @throws IdentityException INVALID if the log contradicts itself
    public List<AuditWitness> check() throws IdentityException {
        Map<Long, String> hashes = new HashMap<>();
        long first = Long.MAX_VALUE;
        for (AuditEntry entry : log.read()) {
            hashes.put(entry.number(), entry.hash());
            first = Math.min(first, entry.number());
        }
        List<AuditWitness> all = new ArrayList<>();
        for (Connection connection : host.connections()) {
            for (AuditHeads.Head head : ask(connection)) {
                // What was dropped at the bound of the log's length cannot be compared.
                if (head.number() >= first) {
                    boolean agrees = head.hash().equals(hashes.get(head.number()));
                    all.add(new AuditWitness(connection.peer(), head.number(), agrees));
                }
            }
        }
        return all;
    }

    /// The latest generation of this node that a connected member has heard; empty if none has a head of it.
    OptionalLong generation() {
        return host.connections().stream()
                .filter(connection -> members.apply(connection.peer()).isPresent())
                .flatMap(connection -> ask(connection).stream())
                .mapToLong(AuditHeads.Head::generation)
                .max();
    }

    private List<AuditHeads.Head> ask(Connection connection) {
        List<AuditHeads.Head> found = new ArrayList<>();
        try {
            List<PeerId> own = keys(host.id());
            for (byte[] envelope : rpc.call(connection::open, null)) {
                found.add(heads.read(own, envelope));
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, "{0} did not report its audit heads: {1}", connection.peer(), e.getMessage());
        }
        return found;
    }
}
