package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Statement;
import org.junit.jupiter.api.Test;

/// Those who speak about the same at the same time: two operators, or two commands of one.
class SaidAtOnceTest extends TestNodes {
    private static final int ROUNDS = 60;

    @Test
    void whoever_is_outranked_in_the_same_moment_has_said_it_nevertheless() throws Exception {
        TestNode founder = founder();
        TestNode other = operator(founder, "other");
        var alone = founder.charters.propose(new Charters.Change.Decide("*", 1, List.of()), codes);
        await().until(() ->
                other.charters.present().hash().equals(alone.charter().hash()));
        try (ExecutorService both = Executors.newFixedThreadPool(2)) {
            for (int round = 0; round < ROUNDS; round++) {
                List<Callable<Statement>> saying = new ArrayList<>();
                for (TestNode node : List.of(founder, other)) {
                    byte[] body = {(byte) round, (byte) nodes.indexOf(node)};
                    saying.add(() -> node.statements.publish("directive", "weather", body, Duration.ofDays(1)));
                }
                for (Future<Statement> said : both.invokeAll(saying)) {
                    assertThat(said.get().body()).startsWith(round);
                    assertThat(said.get().signers()).hasSize(1);
                }
            }
        }
    }

    /// Each reads a number and says the next one.
    @Test
    void a_change_of_what_was_read_is_never_undone_by_who_did_not_see_it() throws Exception {
        TestNode node = founder();
        node.statements.publish("counter", "visits", new byte[] {0}, Duration.ofDays(1), Optional.empty());
        List<Callable<Integer>> counting = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            counting.add(() -> {
                int refused = 0;
                for (int done = 0; done < ROUNDS / 4; ) {
                    Statement read = node.statements.find("counter", "visits").orElseThrow();
                    byte[] next = {(byte) (read.body()[0] + 1)};
                    try {
                        node.statements.publish("counter", "visits", next, Duration.ofDays(1), Optional.of(read));
                        done++;
                    } catch (IdentityException e) {
                        assertThat(e.kind()).isEqualTo(IdentityException.Kind.CHANGED);
                        refused++;
                    }
                }
                return refused;
            });
        }
        try (ExecutorService all = Executors.newFixedThreadPool(counting.size())) {
            for (Future<Integer> one : all.invokeAll(counting)) {
                assertThat(one.get()).isNotNegative();
            }
        }
        Statement last = node.statements.find("counter", "visits").orElseThrow();
        assertThat(last.body()).containsExactly(ROUNDS);
        assertThat(last.sequence()).isEqualTo(ROUNDS + 1L);
        assertThatThrownBy(() -> node.statements.publish(
                        "counter", "visits", new byte[] {0}, Duration.ofDays(1), Optional.empty()))
                .hasMessageContaining("counter visits was changed meanwhile");
    }
}
