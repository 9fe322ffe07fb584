package network.mycelium.bft.provider.fence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Operation.Acquire;
import network.mycelium.bft.core.ledger.Operation.Lapse;
import network.mycelium.bft.core.ledger.Operation.Renew;
import network.mycelium.bft.core.ledger.Outcome;
import network.mycelium.bft.core.ledger.Request;
import network.mycelium.bft.core.ledger.RequestCodec;
import network.mycelium.bft.core.simulation.FakeSignatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.identity.core.wire.Key;
import org.junit.jupiter.api.Test;

class LapseWatchTest {
    private static final Validators FOUR = FakeSignatures.validators(4);
    private static final long TERM = FenceTerm.DEFAULT.toNanos();

    private final List<Operation> said = new ArrayList<>();
    private long nanos;
    private long number;
    private final LapseWatch watch = new LapseWatch(
            operation -> {
                said.add(operation);
                return new CompletableFuture<Outcome>();
            },
            () -> FenceTerm.DEFAULT,
            () -> nanos);
    private Ledger ledger = Ledger.empty(FOUR, new FakeSignatures(FakeSignatures.key(0)));

    private Outcome ask(int author, Operation operation) {
        Key key = FakeSignatures.key(author);
        Request request = Request.sign(FOUR.epoch(), key, ++number, operation, new FakeSignatures(key));
        ledger = (Ledger) ledger.apply(RequestCodec.payload(List.of(request))).orElseThrow();
        return ledger.outcome(key, number).orElseThrow();
    }

    private void pass(long time) {
        nanos += time;
        watch.look(ledger);
    }

    @Test
    void a_fence_lapses_a_whole_term_after_its_last_sign() {
        ask(9, new Acquire("job", 1));
        watch.look(ledger);
        pass(3 * TERM - 1);
        assertThat(said).as("the quiet period lasts for the longest term").isEmpty();
        pass(1);
        assertThat(said)
                .containsExactly(new Lapse("", ledger.fences().getFirst().since()));
        ask(0, said.getFirst());
        ask(1, said.getFirst());
        said.clear();

        long held = ask(9, new Acquire("job", 1)).number();
        watch.look(ledger);
        pass(TERM - 1);
        ask(9, new Renew("job", held));
        watch.look(ledger);
        pass(TERM - 1);
        assertThat(said).isEmpty();
        pass(1);
        assertThat(said).hasSize(1);
        pass(1);
        assertThat(said).hasSize(1);
        pass(TERM);
        assertThat(said).hasSize(2);
    }
}
