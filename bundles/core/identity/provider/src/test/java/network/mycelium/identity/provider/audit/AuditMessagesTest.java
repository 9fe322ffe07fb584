package network.mycelium.identity.provider.audit;

import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import network.mycelium.identity.provider.Keys;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class AuditMessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/identity/v1/audit.proto");

    @Test
    void heads_follow_their_schema() throws Exception {
        var random = new Random(Seeds.first());
        var messages = new RandomMessages(random)
                .where("AuditHead.number", RandomMessages.numbers(1, Long.MAX_VALUE - 1))
                .where("AuditHead.hash", RandomMessages.bytes(32));
        Comparisons.check(
                SCHEMA.message("AuditHead"),
                messages,
                random,
                payload -> AuditHeads.head(payload, payload),
                head -> AuditHeads.payload(head.number(), head.hash(), head.generation()));
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        byte[] head = AuditHeads.payload(7, HexFormat.of().formatHex(new byte[32]), 0);
        VectorPage.check(
                "audit.md",
                Map.of("head", head, "envelope", Keys.envelopes(1).seal("mycelium-audit-head", new byte[0], head)));
    }
}
