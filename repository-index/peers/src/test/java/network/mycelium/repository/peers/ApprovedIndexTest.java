package network.mycelium.repository.peers;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Random;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ApprovedIndexTest {
    @Test
    void a_body_follows_its_schema() throws Exception {
        var random = new Random(Seeds.first());
        var messages = new RandomMessages(random)
                .where("ApprovedIndex.index", RandomMessages.bytes(32))
                .where("ApprovedIndex.signature", RandomMessages.bytes(32))
                .where("ApprovedIndex.signature_size", RandomMessages.numbers(1, 4 << 10))
                .where("ApprovedIndex.index_size", RandomMessages.numbers(1, 32 << 20));
        Comparisons.check(
                Schema.of("mycelium/repository/v1/blobs.proto").message("ApprovedIndex"),
                messages,
                random,
                ApprovedIndex::parse,
                ApprovedIndex::toBytes);
    }

    @Test
    void an_index_without_a_digest_or_size_is_refused() {
        String digest = "ab".repeat(32);
        for (byte[] body : new byte[][] {
            {},
            new ApprovedIndex(1, "ab", 1).toBytes(),
            new ApprovedIndex(1, digest, 0).toBytes(),
            new ApprovedIndex(1, digest, (32 << 20) + 1).toBytes()
        }) {
            assertThatIllegalArgumentException().isThrownBy(() -> ApprovedIndex.parse(body));
        }
    }
}
