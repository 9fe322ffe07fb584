package network.mycelium.identity.provider.sealed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.Keys;
import network.mycelium.identity.provider.sealed.SealedContent.Box;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class SealedMessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/identity/v1/sealed.proto");
    private static final byte[] NETWORK =
            Hash.sha256("network".getBytes(StandardCharsets.UTF_8)).bytes();
    private static final PeerId BOB = Keys.envelopes(2).self();

    private final Random random = new Random(Seeds.first());

    @Test
    void messages_follow_their_schemas() throws Exception {
        var messages = new RandomMessages(random);
        Comparisons.check(SCHEMA.message("KeyRequest"), messages, random, KeyRequest::parse, KeyRequest::toBytes);
        Comparisons.check(SCHEMA.message("KeyAnswer"), messages, random, KeyAnswer::parse, KeyAnswer::toBytes);
        // Labels are written in the order of their names.
        messages.where("Readers.labels", r -> null);
        messages.where(
                "SealedContent.readers",
                r -> new RandomMessages(r).where("Readers.labels", x -> null).next(SCHEMA.message("Readers")));
        Comparisons.check(
                SCHEMA.message("SealedContent"), messages, random, SealedContent::parse, SealedContent::toBytes);
    }

    @Test
    void a_content_that_says_twice_who_may_read_it_is_refused() {
        byte[] once =
                new SealedContent(new Readers(Access.FULL, List.of(), Map.of()), new byte[1], List.of()).toBytes();
        byte[] twice = ByteBuffer.allocate(once.length + 2)
                .put(once)
                .put(new byte[] {0x0a, 0})
                .array();

        assertThat(SealedContent.parse(once).readers().least()).isEqualTo(Access.FULL);
        assertThatThrownBy(() -> SealedContent.parse(twice)).hasMessage("it has two lists of readers");
    }

    @Test
    void a_content_opens_by_its_key_alone_and_hides_its_length() {
        byte[] key = ContentCipher.newKey();
        for (int length : new int[] {0, 1, 63, 64, 65, 30_000}) {
            byte[] value = new byte[length];
            random.nextBytes(value);
            byte[] encrypted = ContentCipher.encrypt(key, value);
            assertThat(ContentCipher.decrypt(key, encrypted)).isEqualTo(value);
            assertThatThrownBy(() -> ContentCipher.decrypt(ContentCipher.newKey(), encrypted))
                    .isInstanceOf(IllegalArgumentException.class);
            encrypted[random.nextInt(encrypted.length)] ^= 1;
            assertThatThrownBy(() -> ContentCipher.decrypt(key, encrypted))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(ContentCipher.encrypt(key, new byte[8])).hasSameSizeAs(ContentCipher.encrypt(key, new byte[40]));
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        var readers = new Readers(Access.STANDARD, List.of("database"), Map.of("site", "cellar"));
        var content = new SealedContent(readers, NETWORK, List.of(Box.of(BOB, BOB.bytes())));
        VectorPage.check(
                "sealed.md",
                Map.of(
                        "statement", content.toBytes(),
                        "request", new KeyRequest("secret", "db", NETWORK).toBytes(),
                        "seal", content.seal(NETWORK, "secret", "db")));
    }
}
