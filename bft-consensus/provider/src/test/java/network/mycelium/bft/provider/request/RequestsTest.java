package network.mycelium.bft.provider.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Operation.Acquire;
import network.mycelium.bft.core.ledger.Operation.Release;
import network.mycelium.bft.core.ledger.Outcome;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.bft.core.ledger.Request;
import network.mycelium.bft.core.ledger.RequestCodec;
import network.mycelium.bft.core.simulation.FakeSignatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import org.junit.jupiter.api.Test;

class RequestsTest {
    private static final Validators FOUR = FakeSignatures.validators(4);
    private static final Key SELF = FakeSignatures.key(9);
    private static final Operation WISH = new Release("job", 1);

    private final FakeSignatures signatures = new FakeSignatures(SELF);
    private final List<Request> sent = new ArrayList<>();
    private long micros = 1_000_000;
    private final Requests requests =
            new Requests(SELF, signatures, () -> micros, (epoch, request) -> sent.add(request));
    private Ledger ledger = Ledger.empty(FOUR, signatures);

    private void order(Request... some) {
        ledger = (Ledger) ledger.apply(RequestCodec.payload(List.of(some))).orElseThrow();
        requests.changed(ledger, ledger.events());
    }

    @Test
    void what_is_asked_before_there_are_validators_is_sent_to_the_first_ones() throws Exception {
        CompletableFuture<Outcome> answer = requests.submit(WISH);
        assertThat(sent).isEmpty();
        requests.changed(ledger, List.of());
        assertThat(sent).hasSize(1);
        order(sent.getFirst());
        assertThat(answer.get().code()).isEqualTo(Code.GONE);
        assertThat(requests.isWaiting()).isFalse();
    }

    @Test
    void one_that_was_overtaken_is_made_anew() throws Exception {
        requests.changed(ledger, List.of());
        CompletableFuture<Outcome> first = requests.submit(new Acquire("first", 1));
        CompletableFuture<Outcome> second = requests.submit(WISH);
        order(sent.get(1));
        assertThat(second).isCompleted();
        assertThat(first).isNotDone();
        order(sent.getLast());
        assertThat(first.get().code()).isEqualTo(Code.QUIET);
    }

    @Test
    void numbers_grow_though_the_clock_goes_back() {
        requests.changed(ledger, List.of());
        requests.submit(WISH).isDone();
        order(sent.getFirst());
        micros = 5;
        requests.submit(WISH).isDone();
        assertThat(sent.getLast().number()).isGreaterThan(sent.getFirst().number());
    }

    @Test
    void another_epoch_gets_what_waits_under_its_own_signature() {
        requests.changed(ledger, List.of());
        requests.submit(WISH).isDone();
        var next = new Validators(Hash.sha256(new byte[] {3}), FOUR.keys());
        requests.changed(Ledger.empty(next, signatures), List.of());
        assertThat(sent.getFirst().isGenuine(next.epoch(), signatures)).isFalse();
        assertThat(sent.getLast().isGenuine(next.epoch(), signatures)).isTrue();
    }

    @Test
    void who_waits_too_long_is_told() {
        requests.changed(ledger, List.of());
        CompletableFuture<Outcome> answer = requests.submit(WISH);
        requests.repeat();
        assertThat(sent).hasSize(2);
        micros += Requests.TIMEOUT.toMillis() * 1_000 + 1;
        requests.repeat();
        assertThatThrownBy(answer::join).hasMessageContaining("30 s");
    }
}
