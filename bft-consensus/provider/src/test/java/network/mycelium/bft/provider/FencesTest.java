package network.mycelium.bft.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Outcome;
import network.mycelium.bft.provider.fence.QuorumFencing;
import network.mycelium.bft.provider.fence.ReplicatedLedger;
import network.mycelium.component.fence.FencingAuthority.Grant;
import network.mycelium.component.fence.FencingException;
import network.mycelium.component.fence.FencingException.Kind;
import network.mycelium.identity.core.wire.Key;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What runs once in a network gets its fence from the validators.
@Timeout(300)
class FencesTest {
    /// While a fence must hold: it outlasts the test, however long the machine stalls.
    private static final Duration LONG = Duration.ofHours(1);
    /// While a fence must end.
    private static final Duration SHORT = Duration.ofSeconds(2);

    @TempDir
    Path temp;

    private static QuorumFencing fencing(TestNodes nodes, int number) {
        TestNodes.Node node = nodes.get(number);
        return new QuorumFencing(
                Key.of(TestNodes.peer(node.number)),
                new ReplicatedLedger() {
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
                () -> nodes.term);
    }

    /// Waits for the validators' decision. A stalled machine can time a request out, which decides nothing.
    private static <T> T decided(Callable<T> request) {
        return awaitIgnoring(Set.of(Kind.UNAVAILABLE), request);
    }

    private static <T> T awaitIgnoring(Set<Kind> kinds, Callable<T> request) {
        return await().atMost(Duration.ofMinutes(2))
                .ignoreExceptionsMatching(e -> e instanceof FencingException fault && kinds.contains(fault.kind()))
                .until(request, _ -> true);
    }

    private static void awaitFences(TestNodes nodes, int number, int count) {
        await().atMost(Duration.ofMinutes(2))
                .until(() -> nodes.get(number)
                        .engine
                        .part()
                        .filter(part -> part.ledger().fences().size() == count)
                        .isPresent());
    }

    @Test
    void one_node_has_a_fence_at_a_time_and_the_next_one_a_greater_token() throws Exception {
        try (var nodes = new TestNodes(temp)) {
            nodes.term = LONG;
            nodes.name(1, 2, 3, 4);
            nodes.start(1, 2, 3, 4, 5);
            QuorumFencing first = fencing(nodes, 5);
            QuorumFencing second = fencing(nodes, 2);

            assertThatThrownBy(() -> decided(() -> first.acquire("job")))
                    .as("fences of whoever gave them before must have ended")
                    .hasMessageContaining("10800 s");
            nodes.term = SHORT;
            awaitFences(nodes, 5, 0);
            awaitFences(nodes, 2, 0);
            nodes.term = LONG;

            Grant held = decided(() -> first.acquire("job"));
            awaitFences(nodes, 2, 1);
            assertThatThrownBy(() -> second.acquire("job")).hasMessageContaining("is held by");
            assertThat(decided(() -> first.renew(held))).isTrue();
            assertThat(decided(() -> second.renew(held)))
                    .as("it is another node's")
                    .isFalse();

            long last = System.nanoTime();
            Grant again = decided(() -> first.acquire("job"));
            assertThat(again.token())
                    .as("asked again after an answer that got lost")
                    .isGreaterThan(held.token());

            // Its holder dies.
            nodes.kill(5);
            nodes.term = SHORT;
            Grant next = awaitIgnoring(Set.of(Kind.HELD, Kind.UNAVAILABLE), () -> second.acquire("job"));
            assertThat(Duration.ofNanos(System.nanoTime() - last))
                    .as("since the last sign of its holder")
                    .isGreaterThan(SHORT);
            assertThat(next.token()).isGreaterThan(again.token());

            nodes.term = LONG;
            decided(() -> {
                second.release(next);
                return true;
            });
            assertThat(decided(() -> second.renew(next))).isFalse();
        }
    }
}
