package network.mycelium.ipfs.replication.wire;

import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.PeerId;

/// The response to a [Request]: `Answer` in `replicas.proto`.
///
/// @param sums by owner
/// @param pages envelopes
/// @param outcomes in the order of the roots in the request
/// @param proof 32 bytes, or none
public record Answer(Map<PeerId, Long> sums, List<byte[]> pages, List<Outcome> outcomes, byte[] proof) {
    public static final Answer NOTHING = new Answer(Map.of(), List.of(), List.of(), new byte[0]);

    /// The result for one root. Its ordinal is the value on the wire.
    public enum Outcome {
        DONE,
        LATER,
        NO_ROOM,
        UNKNOWN,
        DENIED
    }

    public static Answer sums(Map<PeerId, Long> sums) {
        return new Answer(sums, List.of(), List.of(), new byte[0]);
    }

    public static Answer pages(List<byte[]> envelopes) {
        return new Answer(Map.of(), envelopes, List.of(), new byte[0]);
    }

    public static Answer outcomes(List<Outcome> outcomes) {
        return new Answer(Map.of(), List.of(), outcomes, new byte[0]);
    }

    public static Answer proof(byte[] proof) {
        return new Answer(Map.of(), List.of(), List.of(), proof);
    }

    public byte[] toBytes() {
        return RpcCodec.encode(this);
    }

    /// @throws IllegalArgumentException if the message is invalid or exceeds a limit
    public static Answer parse(byte[] bytes) {
        return RpcCodec.answer(bytes);
    }
}
