package network.mycelium.trust.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Map;
import java.util.Random;
import network.mycelium.identity.provider.Keys;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Evidence;
import network.mycelium.trust.Outcome;
import org.junit.jupiter.api.Test;

class EvidenceCodecTest {
    private static final Schema SCHEMA = Schema.of("mycelium/trust/v1/evidence.proto");
    private static final Envelopes WITNESS = Keys.envelopes(1);

    private static byte[] payload(Evidence evidence) {
        return WITNESS.open(Evidence.DOMAIN, evidence.envelope()).payload();
    }

    private static Evidence read(byte[] payload) {
        return EvidenceCodec.open(WITNESS, WITNESS.seal(Evidence.DOMAIN, new byte[0], payload));
    }

    @Test
    void evidence_follows_its_schema() throws Exception {
        var random = new Random(Seeds.first());
        var messages = new RandomMessages(random)
                .where(
                        "Evidence.subject",
                        r -> com.google.protobuf.ByteString.copyFrom(
                                TestTrust.peer(r.nextInt(5)).bytes()))
                .where("Evidence.aspect", r -> 1 + r.nextInt(4))
                .where("Evidence.outcome", r -> 1 + r.nextInt(3))
                .where("Evidence.time", RandomMessages.numbers(0, 1L << 50));
        Comparisons.check(
                SCHEMA.message("Evidence"),
                messages,
                random,
                EvidenceCodecTest::read,
                e -> payload(EvidenceCodec.sign(WITNESS, e.subject(), e.aspect(), e.outcome(), e.what(), e.time())));
    }

    @Test
    void a_signature_for_something_else_does_not_count() {
        Evidence evidence =
                EvidenceCodec.sign(WITNESS, TestTrust.peer(2), Aspect.ACCURACY, Outcome.WRONG, "", Instant.EPOCH);
        byte[] other = WITNESS.seal("mycelium-other", new byte[0], payload(evidence));
        assertThatThrownBy(() -> EvidenceCodec.open(WITNESS, other)).isInstanceOf(IllegalArgumentException.class);
        assertThat(SCHEMA.objections()).isEmpty();
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        Evidence evidence = EvidenceCodec.sign(
                WITNESS,
                TestTrust.peer(2),
                Aspect.ACCURACY,
                Outcome.WRONG,
                "sent other bytes",
                Instant.parse("2026-12-18T00:00:00Z"));
        VectorPage.check("evidence.md", Map.of("evidence", payload(evidence), "envelope", evidence.envelope()));
    }
}
