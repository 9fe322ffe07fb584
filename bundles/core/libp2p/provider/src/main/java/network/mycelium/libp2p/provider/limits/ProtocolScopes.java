package network.mycelium.libp2p.provider.limits;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.libp2p.Host.Usage;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.provider.limits.Scope.Resource;

/// Counts streams by protocol, so that one protocol cannot use up the slots of all others. Inbound and outbound streams
/// are counted separately. One peer gets only a share of the inbound slots, so that it cannot lock others out of a
/// protocol. Thread-safe.
public final class ProtocolScopes {
    /// One peer may open a protocol's streams divided by it.
    private static final int PEERS = 4;

    private record Key(String protocol, PeerId peer) {}

    private final int max;
    /// As many as there are protocols that this node offers or opened: their names are not a peer's to choose.
    private final Map<String, Scope> protocols = new ConcurrentHashMap<>();
    /// Those that are not empty.
    private final Map<Key, Scope> peers = new ConcurrentHashMap<>();

    /// @param max streams of one protocol, in each direction
    public ProtocolScopes(int max) {
        this.max = max;
    }

    /// Counts one stream.
    ///
    /// @param outbound whether this node opened it
    /// @return ends that; to be called once
    /// @throws Libp2pException LIMIT, naming the protocol
    public Runnable count(String protocol, PeerId peer, boolean outbound) throws Libp2pException {
        if (outbound) {
            Scope scope = scope("own " + protocol);
            scope.reserve(Resource.STREAMS, 1);
            return () -> scope.release(Resource.STREAMS, 1);
        }
        var key = new Key(protocol, peer);
        var failure = new Libp2pException[1];
        peers.compute(key, (k, known) -> {
            Scope scope = known == null
                    ? new Scope(
                            () -> protocol + " of " + peer, new Limits(0, Math.max(1, max / PEERS), 0), scope(protocol))
                    : known;
            try {
                scope.reserve(Resource.STREAMS, 1);
            } catch (Libp2pException e) {
                failure[0] = e;
            }
            return scope.isEmpty() ? null : scope;
        });
        if (failure[0] != null) {
            throw failure[0];
        }
        return () -> peers.computeIfPresent(key, (k, scope) -> {
            scope.release(Resource.STREAMS, 1);
            return scope.isEmpty() ? null : scope;
        });
    }

    private Scope scope(String name) {
        return protocols.computeIfAbsent(name, n -> new Scope(() -> "protocol " + n, new Limits(0, max, 0)));
    }

    public Map<String, Map<String, Usage>> usage() {
        Map<String, Map<String, Usage>> usage = new TreeMap<>();
        protocols
                .values()
                .forEach(scope ->
                        usage.put(scope.name(), Map.of("streams", scope.usage().get("streams"))));
        return usage;
    }
}
