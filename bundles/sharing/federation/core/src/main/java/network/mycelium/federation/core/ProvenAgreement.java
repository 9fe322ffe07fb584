package network.mycelium.federation.core;

import static network.mycelium.support.protobuf.ProtoValues.nonNegative;

import java.util.Optional;
import network.mycelium.federation.core.proto.Wire;

/// The partner's half of an agreement, as a proof showed it. A bridge stores the newest, and refuses older ones.
///
/// @param charter the version of the partner's charter in the proof
public record ProvenAgreement(Agreement agreement, int charter) {
    /// Why this is a rollback from what was proved before. The charter and the revision count on their own, because
    /// the holder of an old statement can combine it with a new charter.
    public Optional<String> rollbackFrom(ProvenAgreement newest) {
        if (charter < newest.charter) {
            return Optional.of("the proof has charter %d, but %d was seen".formatted(charter, newest.charter));
        }
        if (agreement.revised().isBefore(newest.agreement.revised())
                && agreement.nonce().equals(newest.agreement.nonce())) {
            return Optional.of("the proof has the revision of %s, but that of %s was seen"
                    .formatted(agreement.revised(), newest.agreement.revised()));
        }
        return Optional.empty();
    }

    /// Why this is not the other half of an own agreement.
    public Optional<String> mismatch(Agreement own) {
        if (!agreement.own().network().equals(own.partner())
                || !agreement.partner().equals(own.own().network())) {
            return Optional.of("the proof is for another pair of networks");
        }
        if (!agreement.nonce().equals(own.nonce())) {
            return Optional.of("the networks signed different offers");
        }
        return agreement.terms().equals(own.terms())
                ? Optional.empty()
                : Optional.of("the networks signed different terms");
    }

    public Wire.ProvenAgreement toWire() {
        return Wire.ProvenAgreement.newBuilder()
                .setAgreement(agreement.toWire())
                .setCharter(charter)
                .build();
    }

    public static ProvenAgreement parse(byte[] bytes) {
        return from(Parsers.PROVEN_AGREEMENT.parse(bytes));
    }

    public static ProvenAgreement from(Wire.ProvenAgreement in) {
        return new ProvenAgreement(Agreement.from(in.getAgreement()), nonNegative("charter", in.getCharter()));
    }
}
