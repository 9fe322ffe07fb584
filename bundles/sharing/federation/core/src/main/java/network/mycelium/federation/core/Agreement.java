package network.mycelium.federation.core;

import java.time.Instant;
import java.util.List;
import network.mycelium.wire.ProtoWriter;

/// One network's half of an agreement: the body of its statement of the kind [#KIND], whose key is the partner's ID.
///
/// @param partner the other network's ID
/// @param name this network's name for the partner, a DNS label
/// @param nonce of the offer; both halves have the same
/// @param partnerBridges as the offer or the answer listed them. They serve for the first contact only
/// @param epoch counts the resumptions. A [Suspension] applies to one epoch
/// @param usedNonces of the agreements with this partner that it replaced, so that their offers stay used
/// @param revised orders the revisions of one agreement, in milliseconds. A statement's sequence cannot, because it
///     starts again under each charter
public record Agreement(
        Side own,
        String partner,
        String name,
        String nonce,
        List<BridgeEntry> partnerBridges,
        Terms terms,
        Limits limits,
        Instant expires,
        int epoch,
        boolean revoked,
        List<String> usedNonces,
        Instant revised) {
    public static final String KIND = "federation";
    public static final int MAX_USED_NONCES = 32;

    /// Agreements of one network that are not revoked.
    public static final int MAX = 32;

    /// The end of the year 9999.
    static final long MAX_MILLIS = 253_402_300_799_000L;

    public Agreement {
        Names.network(partner);
        Names.label("network name", name);
        Names.nonce(nonce);
        partnerBridges = List.copyOf(partnerBridges);
        usedNonces = usedNonces.stream().limit(MAX_USED_NONCES).toList();
        expires = Instant.ofEpochSecond(expires.getEpochSecond());
        revised = Instant.ofEpochMilli(revised.toEpochMilli());
    }

    public Agreement with(Side side, Limits others) {
        return new Agreement(
                side,
                partner,
                name,
                nonce,
                partnerBridges,
                terms,
                others,
                expires,
                epoch,
                revoked,
                usedNonces,
                revised);
    }

    public Agreement expiring(Instant end) {
        return new Agreement(
                own, partner, name, nonce, partnerBridges, terms, limits, end, epoch, revoked, usedNonces, revised);
    }

    public Agreement resumed() {
        return new Agreement(
                own,
                partner,
                name,
                nonce,
                partnerBridges,
                terms,
                limits,
                expires,
                epoch + 1,
                revoked,
                usedNonces,
                revised);
    }

    public Agreement asRevoked() {
        return new Agreement(
                own, partner, name, nonce, partnerBridges, terms, limits, expires, epoch, true, usedNonces, revised);
    }

    /// As the next revision, which is later than this one even if the clock went back.
    public Agreement revisedAt(Instant now) {
        Instant next = Instant.ofEpochMilli(Math.max(now.toEpochMilli(), revised.toEpochMilli() + 1));
        return new Agreement(
                own, partner, name, nonce, partnerBridges, terms, limits, expires, epoch, revoked, usedNonces, next);
    }

    /// The suspension that would stop it.
    public Suspension suspension() {
        return new Suspension(nonce, epoch);
    }

    public byte[] toBytes() {
        var out = new ProtoWriter()
                .varint(1, Versions.CURRENT)
                .bytes(2, own.toBytes())
                .text(3, partner)
                .text(4, name)
                .text(5, nonce);
        partnerBridges.forEach(bridge -> out.bytes(6, bridge.toBytes()));
        out.text(7, terms.text())
                .bytes(8, limits.toBytes())
                .varint(9, expires.toEpochMilli())
                .varint(10, epoch)
                .varint(11, revoked ? 1 : 0);
        usedNonces.forEach(used -> out.text(12, used));
        return out.varint(13, revised.toEpochMilli()).toBytes();
    }

    /// @throws IllegalArgumentException if the bytes are malformed, or of another version
    public static Agreement parse(byte[] bytes) {
        var in = new WireMessage(bytes);
        Versions.require("agreement", in.integer(1));
        return new Agreement(
                Side.parse(in.bytes(2)),
                in.text(3),
                in.text(4),
                in.text(5),
                in.list(6, BridgeEntry.MAX, BridgeEntry::parse),
                new Terms(in.text(7)),
                Limits.parse(in.bytes(8)),
                Instant.ofEpochMilli(in.number(9, MAX_MILLIS)),
                in.integer(10),
                in.flag(11),
                in.texts(12, MAX_USED_NONCES),
                Instant.ofEpochMilli(in.number(13, MAX_MILLIS)));
    }
}
