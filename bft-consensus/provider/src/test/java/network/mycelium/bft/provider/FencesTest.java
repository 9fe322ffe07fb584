package network.mycelium.bft.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Outcome;
import network.mycelium.bft.provider.fence.QuorumFencing;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.component.fence.FencingAuthority.Grant;
import network.mycelium.component.fence.FencingException;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.testkit.AbortedByPauses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What runs once in a network gets its fence from the validators.
@Timeout(300)
@ExtendWith(AbortedByPauses.class)
@Tag("slow")
class FencesTest {
    @TempDir
    Path temp;

    private static QuorumFencing fencing(TestNodes.Node node) {
        return new QuorumFencing(
                Key.of(TestNodes.peer(node.number)),
                new QuorumFencing.Source() {
                    @Override
                    public Optional<Ledger> ledger() {
                        return node.engine.part().map(part -> part.ledger());
                    }

                    @Override
                    public String why() {
                        return node.engine.why();
                    }

                    @Override
                    public CompletableFuture<Outcome> submit(Operation operation) {
                        return node.engine.submit(operation);
                    }
                },
                () -> FenceTerm.DEFAULT);
    }

    private static Grant acquire(QuorumFencing fencing) {
        Duration term = FenceTerm.DEFAULT.plusSeconds(60);
        Grant[] got = new Grant[1];
        await().atMost(term).ignoreExceptionsInstanceOf(FencingException.class).until(() -> {
            got[0] = fencing.acquire("job");
            return true;
        });
        return got[0];
    }

    @Test
    void one_node_has_a_fence_at_a_time_and_the_next_one_a_greater_token() throws Exception {
        try (var nodes = new TestNodes(temp)) {
            nodes.name(1, 2, 3, 4);
            nodes.start(1, 2, 3, 4, 5);
            QuorumFencing first = fencing(nodes.get(5));
            QuorumFencing second = fencing(nodes.get(2));
            await().until(() -> nodes.get(5).engine.part().isPresent());
            assertThatThrownBy(() -> first.acquire("job"))
                    .as("fences of whoever gave them before must have ended")
                    .hasMessageContaining("15 s");
            Grant held = acquire(first);
            await().until(() ->
                    nodes.get(2).engine.part().orElseThrow().ledger().fences().size() == 1);
            assertThatThrownBy(() -> second.acquire("job")).hasMessageContaining("is held by");
            assertThat(first.renew(held)).isTrue();
            assertThat(second.renew(held)).as("it is another node's").isFalse();
            long last = System.nanoTime();
            assertThat(first.acquire("job").token())
                    .as("asked again after an answer that got lost")
                    .isGreaterThan(held.token());

            // Its holder dies.
            nodes.kill(5);
            Grant next = acquire(second);
            assertThat(Duration.ofNanos(System.nanoTime() - last))
                    .as("since the last sign of its holder")
                    .isGreaterThan(FenceTerm.DEFAULT);
            assertThat(next.token()).isGreaterThan(held.token());
            second.release(next);
            assertThat(second.renew(next)).isFalse();
        }
    }
}
