package network.mycelium.trust.provider;

import java.time.Instant;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Envelopes.Opened;
import network.mycelium.libp2p.PeerId;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Evidence;
import network.mycelium.trust.Outcome;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// `Evidence` of `evidence.proto`, in an envelope of its witness.
final class EvidenceCodec {
    private static final byte[] TYPE = {};

    private EvidenceCodec() {}

    /// Signs it.
    static Evidence sign(
            Envelopes envelopes, PeerId subject, Aspect aspect, Outcome outcome, String what, Instant time) {
        byte[] payload = new ProtoWriter()
                .bytes(1, subject.bytes())
                .varint(2, aspect.ordinal() + 1)
                .varint(3, outcome.ordinal() + 1)
                .text(4, what)
                .varint(5, time.toEpochMilli())
                .toBytes();
        return new Evidence(
                subject, aspect, outcome, what, time, envelopes.self(), envelopes.seal(Evidence.DOMAIN, TYPE, payload));
    }

    /// @throws IllegalArgumentException if it is none, or its signature is wrong
    static Evidence open(Envelopes envelopes, byte[] envelope) {
        Opened opened = envelopes.open(Evidence.DOMAIN, envelope);
        byte[] subject = {};
        long aspect = 0;
        long outcome = 0;
        String what = "";
        long time = 0;
        var in = new ProtoReader(opened.payload());
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> subject = in.bytes();
                case 2 -> aspect = in.varint();
                case 3 -> outcome = in.varint();
                case 4 -> what = in.utf8();
                case 5 -> time = in.varint();
                default -> {}
            }
        }
        if (what.length() > Evidence.MAX_WORDS || time < 0) {
            throw new IllegalArgumentException(
                    "The evidence has a description that is too long, or a time before 1970");
        }
        return new Evidence(
                PeerId.parse(subject),
                one(Aspect.values(), aspect),
                one(Outcome.values(), outcome),
                what,
                Instant.ofEpochMilli(time),
                opened.signer(),
                envelope);
    }

    private static <T> T one(T[] all, long number) {
        if (number < 1 || number > all.length) {
            throw new IllegalArgumentException(
                    "Invalid aspect or outcome %d in evidence: expected 1 to %d".formatted(number, all.length));
        }
        return all[(int) number - 1];
    }
}
