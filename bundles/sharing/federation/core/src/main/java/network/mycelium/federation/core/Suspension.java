package network.mycelium.federation.core;

import static network.mycelium.support.protobuf.ProtoValues.nonNegative;

import network.mycelium.federation.core.proto.Wire;
import network.mycelium.wire.ProtoWriter;

/// Stops one epoch of an agreement: the body of a statement of the kind [#KIND], whose key is the partner's ID. One
/// operator's signature suffices, even if the statement remains a proposal.
public record Suspension(String nonce, int epoch) {
    public static final String KIND = "federation-suspension";

    public Suspension {
        Names.nonce(nonce);
    }

    /// Written by hand, because suspensions are compared by their bytes.
    public byte[] toBytes() {
        return new ProtoWriter().text(1, nonce).varint(2, epoch).toBytes();
    }

    public static Suspension parse(byte[] bytes) {
        Wire.Suspension in = Parsers.SUSPENSION.parse(bytes);
        return new Suspension(in.getNonce(), nonNegative("epoch", in.getEpoch()));
    }
}
