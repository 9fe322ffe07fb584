package network.mycelium.ipfs.replication.wire;

import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.replication.list.Version;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// A request of the replication protocol. `Request` in `replicas.proto` describes each kind.
public sealed interface Request {
    int MAX_OWNERS = 10_000;
    int MAX_ROOTS = 1024;
    int NONCE = 16;

    record Sum(long value) implements Request {}

    record Have(Map<PeerId, Map<Integer, Version>> owners) implements Request {}

    /// @param envelopes signed pages
    record Tell(List<byte[]> envelopes) implements Request {}

    record Keep(List<Cid> roots) implements Request {}

    record Leave(List<Cid> roots) implements Request {}

    record Challenge(Cid root, Cid block, byte[] nonce) implements Request {}

    default byte[] toBytes() {
        return RpcCodec.encode(this);
    }

    /// @throws IllegalArgumentException if the message is invalid or exceeds a limit
    static Request parse(byte[] bytes) {
        return RpcCodec.request(bytes);
    }
}
