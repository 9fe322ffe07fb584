package network.mycelium.federation.core;

import network.mycelium.wire.ProtoWriter;

/// Stops one epoch of an agreement: the body of a statement of the kind [#KIND], whose key is the partner's ID. One
/// operator's signature suffices, even if the statement remains a proposal.
public record Suspension(String nonce, int epoch) {
    public static final String KIND = "federation-suspension";

    public Suspension {
        Names.nonce(nonce);
    }

    public byte[] toBytes() {
        return new ProtoWriter().text(1, nonce).varint(2, epoch).toBytes();
    }

    public static Suspension parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        return new Suspension(in.text(1), in.integer(2));
    }
}
