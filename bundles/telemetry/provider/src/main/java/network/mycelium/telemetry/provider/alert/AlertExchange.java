package network.mycelium.telemetry.provider.alert;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.support.gossip.AntiEntropy;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.core.alert.AlertCluster;
import network.mycelium.telemetry.core.alert.AlertRecords;
import network.mycelium.telemetry.core.wire.AlertMessage;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;
import network.mycelium.wire.RequestServer;

/// Both sides of `/mycelium/alerts/1`: pushes this node's records, and pulls those that it has missed. Thread-safe.
final class AlertExchange implements AutoCloseable {
    static final String PROTOCOL = "/mycelium/alerts/1";

    private static final Logger LOG = System.getLogger(AlertExchange.class.getName());
    private static final int MAX_MESSAGE = AlertRecords.MAX_RECORD + (1 << 20);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration CLOSE = Duration.ofSeconds(5);
    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofSeconds(1);
    /// A member that does not respond delays a takeover by this many attempts at most.
    private static final int MAX_FAILURES = 3;

    private final Host host;
    private final AlertMembers members;
    private final AlertRecords records;
    private final InstantSource clock;
    private final RequestResponse<AlertMessage, AlertMessage> rpc;
    private final AntiEntropy<PeerId, ByteString> gossip;
    private final AutoCloseable handler;
    /// The living members that this node has synced with, or has given up on, since they appeared.
    private final Set<PeerId> synced = ConcurrentHashMap.newKeySet();

    private final Map<PeerId, Integer> failures = new HashMap<>();
    private Instant lastRepair = Instant.EPOCH;
    private int turn = ThreadLocalRandom.current().nextInt();

    AlertExchange(Host host, AlertMembers members, AlertRecords records, InstantSource clock) {
        this.host = host;
        this.members = members;
        this.records = records;
        this.clock = clock;
        var parser = new StrictParser<>(AlertMessage.getDescriptor(), AlertMessage.parser())
                .limit(AlertMessage.getDescriptor(), "records", AlertRecords.MAX_ITEMS)
                .limit(AlertMessage.getDescriptor(), "known", AlertRecords.MAX_ITEMS);
        var codec = new MessageCodec<>(MAX_MESSAGE, AlertMessage::toByteArray, parser::parse);
        rpc = new RequestResponse<>(PROTOCOL, TIMEOUT, codec, codec).trafficClass(TrafficClass.CONTROL);
        gossip = new AntiEntropy<>(
                "alert records",
                new AntiEntropy.Limits(2L * AlertRecords.MAX_RECORD, 1 << 20, 8),
                ByteString::size,
                (peer, envelopes) -> rpc.call(
                        host,
                        peer,
                        AlertMessage.newBuilder().addAllRecords(envelopes).build()));
        RequestServer<AlertMessage, AlertMessage> server = rpc.server(this::respond)
                .limitStreamsPerPeer(8)
                .limitBuffers(2 * MAX_MESSAGE, AlertMessage::getSerializedSize);
        handler = host.handle(PROTOCOL, stream -> {
            if (members.rights(stream.peer().toString()) == AlertCluster.Rights.NONE) {
                throw new IOException("Only members can exchange alerts.");
            }
            server.handle(stream);
        });
    }

    private AlertMessage respond(PeerId peer, AlertMessage request) {
        receive(peer, request);
        return request.getSync()
                ? AlertMessage.newBuilder()
                        .addAllRecords(records.missing(request.getKnownList()))
                        .addAllKnown(records.heads())
                        .build()
                : AlertMessage.getDefaultInstance();
    }

    /// @return whether a record was new
    private boolean receive(PeerId peer, AlertMessage message) {
        boolean updated = false;
        for (ByteString envelope : message.getRecordsList()) {
            try {
                updated |= records.receive(envelope, clock.millis());
            } catch (IllegalArgumentException e) {
                // A record of a later release must not keep out the others.
                LOG.log(Level.DEBUG, "{0} sent an invalid alert record: {1}", peer, e.getMessage());
            }
        }
        return updated;
    }

    /// Sends a record to the living members in the background.
    void push(ByteString envelope) {
        members.others().forEach(peer -> gossip.push(peer, List.of(envelope)));
    }

    /// Whether this node has the records of all living members.
    boolean isSynced() {
        return synced.containsAll(members.others());
    }

    /// Syncs with each member that has appeared, and periodically with one other.
    ///
    /// @return the time until the next call
    synchronized Duration sync() {
        List<PeerId> others = members.others();
        synced.retainAll(others);
        failures.keySet().retainAll(others);
        for (PeerId peer : others) {
            if (!synced.contains(peer) && (pull(peer) || failures.merge(peer, 1, Integer::sum) >= MAX_FAILURES)) {
                synced.add(peer);
            }
        }
        Instant now = clock.instant();
        if (!others.isEmpty() && Duration.between(lastRepair, now).abs().compareTo(PERIOD) >= 0) {
            lastRepair = now;
            pull(others.get(Math.floorMod(turn++, others.size())));
        }
        return isSynced() ? PERIOD : RETRY;
    }

    private boolean pull(PeerId peer) {
        try {
            gossip.sync(peer, () -> {
                AlertMessage request = AlertMessage.newBuilder()
                        .setSync(true)
                        .addAllKnown(records.heads())
                        .build();
                AlertMessage response = rpc.call(host, peer, request);
                boolean updated = receive(peer, response);
                // The peer may have synced before this node saw it, and so has missed the pushes in between.
                gossip.push(peer, records.missing(response.getKnownList()));
                return updated ? AntiEntropy.Result.UPDATED : AntiEntropy.Result.EQUAL;
            });
            return true;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "no alert records from {0}: {1}", peer, e);
            return false;
        }
    }

    @Override
    public void close() throws Exception {
        try (handler) {
            gossip.awaitPushes(CLOSE);
        }
    }
}
