package network.mycelium.federation.core;

import network.mycelium.wire.ProtoWriter;

/// The accepting network's response to an offer. It grants nothing.
///
/// @param offer the signed envelope of the offer, unchanged, so that any operator of the offering network can confirm
/// @param networkName as the accepting network calls itself
public record Answer(byte[] offer, Side side, String networkName) {
    public Answer {
        networkName = Names.printable(networkName);
    }

    public byte[] toBytes() {
        return new ProtoWriter()
                .varint(1, Versions.CURRENT)
                .bytes(2, offer)
                .bytes(3, side.toBytes())
                .text(4, networkName)
                .toBytes();
    }

    public static Answer parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        Versions.require("answer", in.integer(1));
        return new Answer(in.bytes(2), Side.parse(in.bytes(3)), in.text(4));
    }
}
