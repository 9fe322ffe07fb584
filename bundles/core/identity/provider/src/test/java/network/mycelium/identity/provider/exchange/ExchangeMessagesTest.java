package network.mycelium.identity.provider.exchange;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ExchangeMessagesTest {
    private static final Schema MEMBERSHIP = Schema.of("mycelium/identity/v1/membership.proto");
    private static final Schema STATEMENTS = Schema.of("mycelium/identity/v1/statements.proto");

    private final Random random = new Random(Seeds.first());

    @Test
    void messages_follow_their_schemas() throws Exception {
        var messages = new RandomMessages(random)
                .where("CharterTip.charter", RandomMessages.bytes(Hash.SIZE))
                .where("CharterTip.held", RandomMessages.bytes(Hash.SIZE))
                .where("Comparison.hashes", RandomMessages.bytes(Hash.SIZE));
        Comparisons.check(MEMBERSHIP.message("CharterTip"), messages, random, CharterTip::parse, CharterTip::toBytes);
        Comparisons.check(MEMBERSHIP.message("CharterPath"), messages, random, ByteList::parse, ByteList::toBytes);
        Comparisons.check(MEMBERSHIP.message("CharterItems"), messages, random, ByteList::parse, ByteList::toBytes);
        Comparisons.check(STATEMENTS.message("Comparison"), messages, random, Comparison::parse, Comparison::toBytes);
    }

    @Test
    void more_than_the_bound_is_refused() {
        byte[] many = ByteList.toBytes(Collections.nCopies(4_097, new byte[0]));
        assertThatIllegalArgumentException().isThrownBy(() -> ByteList.parse(many));
        byte[] items = new Comparison(Collections.nCopies(Comparison.MAX + 1, new byte[0]), List.of()).toBytes();
        assertThatIllegalArgumentException().isThrownBy(() -> Comparison.parse(items));
    }

    @Test
    void the_page_on_statements_has_these_bytes() throws Exception {
        Hash first = Hash.sha256(new byte[] {1});
        Hash second = Hash.sha256(new byte[] {2});
        VectorPage.check(
                "statements.md",
                Map.of(
                        "summary", new Comparison(List.of(), List.of(first, second)).toBytes(),
                        "answer", new Comparison(List.of(new byte[] {0x12, 0}), List.of(second)).toBytes()));
    }
}
