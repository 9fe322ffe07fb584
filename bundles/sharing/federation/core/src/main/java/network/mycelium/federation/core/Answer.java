package network.mycelium.federation.core;

import com.google.protobuf.ByteString;
import network.mycelium.federation.core.proto.Wire;

/// The accepting network's response to an offer. It grants nothing.
///
/// @param offer the signed envelope of the offer, unchanged, so that any operator of the offering network can confirm
/// @param networkName as the accepting network calls itself
public record Answer(byte[] offer, Side side, String networkName) {
    public Answer {
        networkName = Names.printable(networkName);
    }

    public byte[] toBytes() {
        return Wire.Answer.newBuilder()
                .setVersion(Versions.CURRENT)
                .setOffer(ByteString.copyFrom(offer))
                .setSide(side.toWire())
                .setNetworkName(networkName)
                .build()
                .toByteArray();
    }

    public static Answer parse(byte[] bytes) {
        Wire.Answer in = Parsers.ANSWER.parse(bytes);
        Versions.require("answer", in.getVersion());
        return new Answer(in.getOffer().toByteArray(), Side.from(in.getSide()), in.getNetworkName());
    }
}
