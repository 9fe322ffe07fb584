package network.mycelium.ipfs.exchange.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ProviderMessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/ipfs/v1/providers.proto");
    private static final Function<Random, Object> HASHES =
            random -> hash(random.nextInt()).bytes();

    private static Multihash hash(int number) {
        return Multihash.digest(
                Multicodec.SHA2_256, new byte[] {(byte) number, (byte) (number >> 8), (byte) (number >> 16)});
    }

    private static PeerId peer(int number) {
        return PeerId.ofPublicKey(new byte[] {(byte) number, (byte) (number >> 8)});
    }

    @Test
    void messages_follow_their_schema() {
        assertThat(SCHEMA.objections()).isEmpty();
        Seeds.each(3, seed -> {
            var random = new Random(seed);
            var messages = new RandomMessages(random)
                    .where("ProviderRequest.provided", HASHES)
                    .where("ProviderRequest.wanted", HASHES)
                    .where(
                            "ProviderAnswer.providers",
                            any -> peer(any.nextInt()).bytes());
            try {
                Comparisons.check(
                        SCHEMA.message("ProviderRequest"),
                        messages,
                        random,
                        ProviderRequest::parse,
                        ProviderRequest::toBytes);
                Comparisons.check(
                        SCHEMA.message("ProviderAnswer"),
                        messages,
                        random,
                        ProviderAnswer::parse,
                        ProviderAnswer::toBytes);
            } catch (Exception e) {
                throw new AssertionError(e.getMessage(), e);
            }
        });
    }

    @Test
    void more_than_the_bounds_is_refused() {
        byte[] many =
                ProviderRequest.provide(Collections.nCopies(1_001, hash(1))).toBytes();
        assertThatIllegalArgumentException().isThrownBy(() -> ProviderRequest.parse(many));
        byte[] all = new ProviderAnswer(Collections.nCopies(17, peer(1))).toBytes();
        assertThatIllegalArgumentException().isThrownBy(() -> ProviderAnswer.parse(all));
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        VectorPage.check(
                "providers.md",
                Map.of(
                        "told",
                                ProviderRequest.provide(List.of(hash(1), hash(2)))
                                        .toBytes(),
                        "asked", ProviderRequest.find(hash(1)).toBytes(),
                        "answer", new ProviderAnswer(List.of(peer(1), peer(2))).toBytes()));
    }

    @Test
    void a_flood_of_records_pushes_out_its_own() {
        var table = new ProviderTable();
        table.add(peer(1), hash(1), 0);
        IntStream.range(0, ProviderTable.MAX + 1_000).forEach(i -> table.add(peer(2), hash(i), 0));
        assertThat(table.size()).isEqualTo(ProviderTable.MAX);
        assertThat(table.find(hash(1), 0, any -> true)).containsExactly(peer(1));
        IntStream.range(0, 100).forEach(i -> table.add(peer(i), hash(-1), 0));
        assertThat(table.find(hash(-1), 0, any -> true))
                .hasSize(ProviderAnswer.MAX_PROVIDERS)
                .contains(peer(99));
    }

    @Test
    void a_block_is_told_until_nobody_said_for_two_days_that_it_is_here() {
        var provided = new Provided();
        assertThat(provided.add(hash(1), 0)).isTrue();
        assertThat(provided.add(hash(2), 0)).isTrue();
        assertThat(provided.add(hash(2), 1)).isTrue();
        assertThat(provided.all(Provided.LIFETIME)).containsExactlyInAnyOrder(hash(1), hash(2));
        assertThat(provided.all(Provided.LIFETIME + 1)).containsExactly(hash(2));
    }

    @Test
    void records_last_an_hour() {
        var table = new ProviderTable();
        table.add(peer(1), hash(1), 0);
        table.add(peer(1), hash(2), 5);
        assertThat(table.find(hash(1), ProviderTable.LIFETIME, any -> true)).isEmpty();
        table.expire(ProviderTable.LIFETIME);
        assertThat(table.size()).isEqualTo(1);
    }
}
