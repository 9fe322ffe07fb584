package network.mycelium.bft.provider.decision;

import network.mycelium.bft.core.message.VoteCodec;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Two votes of a validator that contradict each other, and in which epoch: `Lie` of `simplex.proto`. It is the
/// evidence
/// of an exclusion.
///
/// @param epoch by the hash of its charter
public record Equivocation(Hash epoch, Evidence evidence) {
    public byte[] toBytes() {
        return new ProtoWriter()
                .bytes(1, epoch.bytes())
                .bytes(2, VoteCodec.encode(evidence))
                .toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    public static Equivocation parse(byte[] bytes) {
        Hash epoch = null;
        Evidence evidence = null;
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> epoch = Hash.of(in.bytes());
                case 2 -> evidence = VoteCodec.evidence(in.bytes());
                default -> {}
            }
        }
        if (epoch == null || evidence == null) {
            throw new IllegalArgumentException("it lacks the epoch or the votes");
        }
        return new Equivocation(epoch, evidence);
    }

    /// Whether this key signed both votes as a validator of that epoch.
    boolean convicts(Key accused, Validators validators, Signatures signatures) {
        return validators.epoch().equals(epoch)
                && evidence.holds(validators, signatures)
                && validators.keys().get(evidence.first().signer()).equals(accused);
    }

    /// For people.
    public String text() {
        return "it gave the votes to %s and to %s in view %d"
                .formatted(
                        text(evidence.first().subject()),
                        text(evidence.second().subject()),
                        evidence.first().subject().view());
    }

    private static String text(network.mycelium.bft.core.vote.Subject subject) {
        String kind = subject.kind().name().toLowerCase(java.util.Locale.ROOT);
        return subject.block().equals(network.mycelium.bft.core.vote.Subject.NO_BLOCK)
                ? kind
                : "%s %.8s".formatted(kind, subject.block());
    }
}
