package network.mycelium.federation.core;

import static network.mycelium.support.protobuf.ProtoValues.bounded;

import java.time.Duration;
import java.time.Instant;
import network.mycelium.federation.core.proto.Wire;

/// A network's proposal of an agreement. It grants nothing.
///
/// @param networkName as the offering network calls itself
/// @param limits that the offering network will apply
/// @param life of the agreement, from its confirmation
/// @param expires when the offer can no longer be accepted or confirmed
public record Offer(
        Side side, String networkName, String nonce, Terms terms, Limits limits, Duration life, Instant expires) {
    /// The longest life of an agreement.
    public static final Duration MAX_LIFE = Duration.ofDays(3_650);

    public Offer {
        Names.nonce(nonce);
        networkName = Names.printable(networkName);
        expires = Instant.ofEpochSecond(expires.getEpochSecond());
    }

    public byte[] toBytes() {
        return Wire.Offer.newBuilder()
                .setVersion(Versions.CURRENT)
                .setSide(side.toWire())
                .setNetworkName(networkName)
                .setNonce(nonce)
                .setTerms(terms.text())
                .setLimits(limits.toWire())
                .setLifeSeconds(life.toSeconds())
                .setExpires(expires.toEpochMilli())
                .build()
                .toByteArray();
    }

    public static Offer parse(byte[] bytes) {
        Wire.Offer in = Parsers.OFFER.parse(bytes);
        Versions.require("offer", in.getVersion());
        return new Offer(
                Side.from(in.getSide()),
                in.getNetworkName(),
                in.getNonce(),
                new Terms(in.getTerms()),
                Limits.from(in.getLimits()),
                Duration.ofSeconds(bounded("life", in.getLifeSeconds(), MAX_LIFE.toSeconds())),
                Instant.ofEpochMilli(bounded("expiry", in.getExpires(), Agreement.MAX_MILLIS)));
    }
}
