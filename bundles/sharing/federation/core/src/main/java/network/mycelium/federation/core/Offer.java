package network.mycelium.federation.core;

import java.time.Duration;
import java.time.Instant;
import network.mycelium.wire.ProtoWriter;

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
        return new ProtoWriter()
                .varint(1, Versions.CURRENT)
                .bytes(2, side.toBytes())
                .text(3, networkName)
                .text(4, nonce)
                .text(5, terms.text())
                .bytes(6, limits.toBytes())
                .varint(7, life.toSeconds())
                .varint(8, expires.toEpochMilli())
                .toBytes();
    }

    public static Offer parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        Versions.require("offer", in.integer(1));
        return new Offer(
                Side.parse(in.bytes(2)),
                in.text(3),
                in.text(4),
                new Terms(in.text(5)),
                Limits.parse(in.bytes(6)),
                Duration.ofSeconds(in.number(7, MAX_LIFE.toSeconds())),
                Instant.ofEpochMilli(in.number(8, Agreement.MAX_MILLIS)));
    }
}
