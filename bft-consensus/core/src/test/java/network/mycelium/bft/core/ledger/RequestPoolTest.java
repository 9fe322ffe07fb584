package network.mycelium.bft.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import network.mycelium.bft.core.ledger.Operation.Acquire;
import network.mycelium.bft.core.simulation.FakeSignatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class RequestPoolTest {
    private static final Validators FOUR = FakeSignatures.validators(4);

    private final FakeSignatures signatures = new FakeSignatures(FakeSignatures.key(0));
    private final RequestPool pool = new RequestPool(FOUR, signatures);
    private Ledger ledger = Ledger.empty(FOUR, signatures);

    private static Request request(int author, long number) {
        var signer = new FakeSignatures(FakeSignatures.key(author));
        return Request.sign(FOUR.epoch(), signer.own(), number, new Acquire("fence", 1), signer);
    }

    private List<Request> payload(int bytes) {
        return RequestCodec.payload(pool.payload(ledger, bytes));
    }

    private void decide(int bytes) {
        ledger = (Ledger) ledger.apply(pool.payload(ledger, bytes)).orElseThrow();
        pool.decided(ledger);
    }

    @Test
    void each_author_has_its_turn_in_the_order_of_its_numbers() {
        assertThat(pool.waits(ledger)).isFalse();
        assertThat(pool.payload(ledger, 1_000)).isEmpty();
        pool.add(request(7, 2), ledger);
        pool.add(request(7, 1), ledger);
        pool.add(request(8, 5), ledger);
        assertThat(payload(10_000)).extracting(Request::number).containsExactly(1L, 2L, 5L);
        int two = 2 * (RequestCodec.encode(request(7, 1)).length + 8);
        decide(two);
        assertThat(payload(10_000)).extracting(Request::number).containsExactly(5L);
        assertThat(pool.waits(ledger)).isTrue();
        decide(two);
        assertThat(pool.waits(ledger)).isFalse();
        assertThat(pool.add(request(7, 2), ledger)).as("it was ordered").isFalse();
    }

    @Test
    void one_author_fills_only_its_own_places() {
        for (int number = 1; number <= RequestPool.MAX_OF_AUTHOR; number++) {
            assertThat(pool.add(request(7, number), ledger)).isTrue();
        }
        assertThat(pool.add(request(7, 999), ledger)).isFalse();
        assertThat(pool.add(request(7, 1), ledger)).as("it waits already").isTrue();
        assertThat(pool.add(request(8, 1), ledger)).isTrue();
    }

    @Test
    void requests_follow_their_schema() throws Exception {
        var random = new Random(Seeds.first());
        byte[] key = FakeSignatures.key(1).message();
        var messages = new RandomMessages(random)
                .where("Request.author", any -> key)
                .where("Request.number", RandomMessages.numbers(1, 1L << 62))
                .where("Fence.name", any -> "fence")
                .where("Fence.number", RandomMessages.numbers(1, Operation.MAX_EPOCH))
                .where("Word.document", any -> new byte[32])
                .where("Operation.end", any -> new byte[32]);
        Schema schema = Schema.of("mycelium/bft/v1/ledger.proto");
        messages.where("Request.operation", any -> messages.next(schema.message("Operation")));
        Comparisons.check(schema.message("Request"), messages, random, RequestCodec::decode, RequestCodec::encode);
    }
}
