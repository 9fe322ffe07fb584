package network.mycelium.spores.provider.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.fence.FencingAuthority.Grant;
import network.mycelium.component.fence.FencingException;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.provider.client.TestClients;
import network.mycelium.spores.provider.raft.TestGroup;
import network.mycelium.testkit.AbortedByPauses;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Fences of a real group of one, asked for by two nodes.
@ExtendWith(AbortedByPauses.class)
@Tag("slow")
class PrimaryFencingTest {
    private static final Duration TERM = Duration.ofSeconds(3);
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    private TestGroup group;
    private Coordination store;
    private PrimaryFencing one;
    private PrimaryFencing other;
    private long groupEpoch = 1;

    @BeforeEach
    void start() throws Exception {
        group = new TestGroup(folder, 1);
        store = TestClients.on(group, 1);
        one = node("one");
        other = node("other");
    }

    @AfterEach
    void stop() throws Exception {
        group.close();
    }

    private PrimaryFencing node(String name) {
        return new PrimaryFencing(store, name, () -> groupEpoch, () -> TERM);
    }

    private static Grant await(PrimaryFencing node, String name) {
        var grant = new AtomicReference<Grant>();
        Awaitility.await().atMost(SOON).ignoreExceptions().until(() -> {
            grant.set(node.acquire(name));
            return true;
        });
        return grant.get();
    }

    private static Fencing seen(long epoch) {
        return new Fencing() {
            @Override
            public Fence acquire(String name) {
                throw new UnsupportedOperationException();
            }

            @Override
            public Optional<Fence> held(String name) {
                return Optional.empty();
            }

            @Override
            public String problem() {
                return "";
            }

            @Override
            public long epoch() {
                return epoch;
            }
        };
    }

    @Test
    void one_node_has_a_fence_at_a_time_and_tokens_grow() throws Exception {
        long begin = System.nanoTime();
        assertThatThrownBy(() -> one.acquire("a")).hasMessageContaining("those before must have ended");
        Grant first = await(one, "a");
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(TERM);
        assertThatThrownBy(() -> other.acquire("a"))
                .isInstanceOfSatisfying(
                        FencingException.class, e -> assertThat(e.kind()).isEqualTo(FencingException.Kind.HELD))
                .hasMessageContaining("held by one");
        Grant second = other.acquire("b");
        assertThat(one.renew(first)).isTrue();
        one.release(first);
        Grant third = other.acquire("a");
        assertThat(one.renew(first)).isFalse();
        assertThat(third.token()).isGreaterThan(second.token());
        assertThat(second.token()).isGreaterThan(first.token());
    }

    @Test
    void a_fence_that_is_renewed_no_more_is_free_after_a_term() throws Exception {
        Grant lost = await(one, "a");
        long begin = System.nanoTime();
        Grant next = await(other, "a");
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(TERM.dividedBy(2));
        assertThat(one.renew(lost)).isFalse();
        one.release(lost);
        assertThat(other.renew(next)).isTrue();
    }

    @Test
    void a_later_epoch_begins_after_a_forced_group_and_where_a_greater_one_was_seen() throws Exception {
        Grant first = await(one, "a");
        assertThat(first.epoch()).isEqualTo(1);
        groupEpoch = 2;
        var second = new AtomicReference<Grant>();
        Awaitility.await().atMost(SOON).until(() -> {
            assertThat(one.renew(first)).as("who holds one keeps it").isTrue();
            try {
                second.set(other.acquire("b"));
            } catch (FencingException e) {
                return false;
            }
            return true;
        });
        assertThat(second.get().epoch()).isEqualTo(2);
        one.fencing = seen(40);
        Grant third = await(one, "c");
        assertThat(third.epoch()).isEqualTo(40);
        assertThat(one.epoch()).isEqualTo(40);
    }

    @Test
    void a_new_version_of_the_component_goes_on_with_a_fence() throws Exception {
        Grant grant = await(one, "a");
        PrimaryFencing next = node("one");
        assertThat(next.renew(grant)).isTrue();
        assertThat(node("other").renew(grant)).as("nobody else does").isFalse();
        assertThatThrownBy(() -> other.acquire("a")).hasMessageContaining("held by one");
        next.release(grant);
        await(other, "a");
    }

    @Test
    void without_a_group_nobody_has_a_fence_and_none_is_said_to_be_lost() throws Exception {
        Grant grant = await(one, "a");
        group.kill(1);
        var alone = new PrimaryFencing(store.within(Duration.ofMillis(100)), "one", () -> 1, () -> TERM);
        assertThatThrownBy(() -> alone.acquire("b"))
                .isInstanceOfSatisfying(
                        FencingException.class, e -> assertThat(e.kind()).isEqualTo(FencingException.Kind.UNAVAILABLE));
        assertThatThrownBy(() -> alone.renew(grant)).isInstanceOf(FencingException.class);
    }
}
