package network.mycelium.federation.core;

import static network.mycelium.support.protobuf.ProtoValues.bounded;
import static network.mycelium.support.protobuf.ProtoValues.nonNegative;

import java.time.Instant;
import java.util.List;
import network.mycelium.federation.core.proto.Wire;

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
        return toWire().toByteArray();
    }

    Wire.Agreement toWire() {
        return Wire.Agreement.newBuilder()
                .setVersion(Versions.CURRENT)
                .setOwn(own.toWire())
                .setPartner(partner)
                .setName(name)
                .setNonce(nonce)
                .addAllPartnerBridges(
                        partnerBridges.stream().map(BridgeEntry::toWire).toList())
                .setTerms(terms.text())
                .setLimits(limits.toWire())
                .setExpires(expires.toEpochMilli())
                .setEpoch(epoch)
                .setRevoked(revoked)
                .addAllUsedNonces(usedNonces)
                .setRevised(revised.toEpochMilli())
                .build();
    }

    /// @throws IllegalArgumentException if the bytes are malformed, or of another version
    public static Agreement parse(byte[] bytes) {
        return from(Parsers.AGREEMENT.parse(bytes));
    }

    static Agreement from(Wire.Agreement in) {
        Versions.require("agreement", in.getVersion());
        return new Agreement(
                Side.from(in.getOwn()),
                in.getPartner(),
                in.getName(),
                in.getNonce(),
                in.getPartnerBridgesList().stream().map(BridgeEntry::from).toList(),
                new Terms(in.getTerms()),
                Limits.from(in.getLimits()),
                Instant.ofEpochMilli(bounded("expiry", in.getExpires(), MAX_MILLIS)),
                nonNegative("epoch", in.getEpoch()),
                in.getRevoked(),
                in.getUsedNoncesList(),
                Instant.ofEpochMilli(bounded("revision", in.getRevised(), MAX_MILLIS)));
    }
}
