package network.mycelium.telemetry.provider.series;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.storage.StorageException;
import network.mycelium.telemetry.core.wire.ReplicaPosition;
import network.mycelium.telemetry.core.wire.SeriesResponse;
import network.mycelium.telemetry.provider.cluster.Members;

/// Keeps the replicas that rendezvous hashing assigns to this node up to date. One thread at a time may call [#pull].
final class Replication {
    /// Per member and pass, so that one long backlog does not delay the other members.
    private static final int MAX_BATCHES = 4;

    private final Members members;
    private final MemberRights rights;
    private final SeriesProtocol protocol;
    private final LocalSeries local;
    private final InstantSource clock;
    private final Counter updates;
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();

    record Failure(Instant since, String reason) {}

    Replication(
            Members members,
            MemberRights rights,
            SeriesProtocol protocol,
            LocalSeries local,
            InstantSource clock,
            Metrics metrics) {
        updates = metrics.counter(
                "mycelium_telemetry_replica_updates_total", "Completed updates of the replicas on this node.");
        this.members = members;
        this.rights = rights;
        this.protocol = protocol;
        this.local = local;
        this.clock = clock;
    }

    /// The member that keeps the replica of a member's series.
    Optional<Members.Peer> holder(Members.Peer origin) {
        return members.order("series/" + origin.id()).stream()
                .filter(peer -> !peer.id().equals(origin.id()) && rights.isTrusted(peer.id()))
                .findFirst();
    }

    /// The living members whose replica this node keeps.
    List<Members.Peer> assigned() {
        PeerId self = members.self().id();
        return members.all().stream()
                .filter(Members.Peer::alive)
                .filter(peer ->
                        holder(peer).filter(one -> one.id().equals(self)).isPresent())
                .toList();
    }

    /// @return whether a member has more samples waiting
    boolean pull() {
        List<Members.Peer> assigned = assigned();
        failures.keySet().retainAll(assigned.stream().map(Members.Peer::name).toList());
        boolean more = false;
        for (Members.Peer origin : assigned) {
            try {
                more |= pull(origin);
                failures.remove(origin.name());
            } catch (IOException | StorageException e) {
                String reason = String.valueOf(e.getMessage());
                failures.compute(
                        origin.name(),
                        (_, first) -> new Failure(first == null ? clock.instant() : first.since, reason));
            }
        }
        return more;
    }

    private boolean pull(Members.Peer origin) throws IOException {
        String key = origin.id().toString();
        for (int batch = 0; batch < MAX_BATCHES; batch++) {
            SeriesResponse response = protocol.replicate(
                    origin.id(), local.replicas.position(key).orElse(ReplicaPosition.getDefaultInstance()));
            for (ByteString segment : response.getSegmentsList()) {
                local.replicate(key, rights.chunks(origin, segment));
                if (local.replicas.isFull()) {
                    local.replicas.sync();
                }
            }
            local.replicas.position(key, response.getPosition());
            if (!response.getMore()) {
                updates.add(1);
                return false;
            }
        }
        return true;
    }

    /// The replicas that could not be updated, by the name of their member.
    Map<String, Failure> failures() {
        return new TreeMap<>(failures);
    }
}
