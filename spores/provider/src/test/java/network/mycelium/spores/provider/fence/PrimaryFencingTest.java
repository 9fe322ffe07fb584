package network.mycelium.spores.provider.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.fence.FencingAuthority.Grant;
import network.mycelium.component.fence.FencingException;
import network.mycelium.spores.provider.client.GroupCoordination;
import network.mycelium.spores.provider.client.TestClients;
import network.mycelium.spores.provider.raft.TestGroup;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Fences of a real group of one, asked for by two nodes.

class PrimaryFencingTest {
    /// For a fence that must hold: it outlasts the test, however long the machine stalls.
    private static final Duration LONG = Duration.ofHours(1);
    /// For a fence or a quiet period that must end.
    private static final Duration SHORT = Duration.ofSeconds(1);

    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    private TestGroup group;
    private GroupCoordination store;
    private PrimaryFencing one;
    private PrimaryFencing other;
    /// Has the short term, so it is the one that begins epochs.
    private PrimaryFencing brief;

    private long groupEpoch = 1;
    private volatile Duration needed = Duration.ZERO;

    @BeforeEach
    void start() throws Exception {
        group = new TestGroup(folder, 1);
        store = TestClients.on(group, 1).within(SOON);
        one = node("one");
        other = node("other");
        brief = new PrimaryFencing(store, "brief", () -> groupEpoch, () -> SHORT, () -> Duration.ZERO);
    }

    @AfterEach
    void stop() throws Exception {
        group.close();
    }

    private PrimaryFencing node(String name) {
        return new PrimaryFencing(store, name, () -> groupEpoch, () -> LONG, () -> needed);
    }

    private static Grant await(PrimaryFencing node, String name) {
        var grant = new AtomicReference<Grant>();
        Awaitility.await()
                .atMost(SOON)
                .ignoreExceptionsInstanceOf(FencingException.class)
                .until(() -> {
                    grant.set(node.acquire(name));
                    return true;
                });
        return grant.get();
    }

    /// The first fence of a node with the long term, after the quiet period.
    private Grant first(String name) throws FencingException {
        await(brief, "quiet period");
        return one.acquire(name);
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
    void nothing_is_granted_in_the_first_term_of_an_epoch() {
        assertThatThrownBy(() -> one.acquire("a")).hasMessageContaining("all earlier leases have expired");
        assertThatThrownBy(() -> other.acquire("b")).hasMessageContaining("all earlier leases have expired");
    }

    @Test
    void one_node_has_a_fence_at_a_time_and_tokens_grow() throws Exception {
        long begin = System.nanoTime();
        Grant first = first("a");
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(SHORT);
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
        first("b");
        // By the holder's own clock, the term begins before its request.
        var asked = new AtomicLong();
        Grant lost = Awaitility.await()
                .atMost(SOON)
                .ignoreExceptionsInstanceOf(FencingException.class)
                .until(
                        () -> {
                            asked.set(System.nanoTime());
                            return brief.acquire("a");
                        },
                        _ -> true);
        Grant next = await(other, "a");
        assertThat(Duration.ofNanos(System.nanoTime() - asked.get())).isGreaterThanOrEqualTo(SHORT);
        assertThat(next.token()).isGreaterThan(lost.token());
        assertThat(brief.renew(lost)).isFalse();
        brief.release(lost);
        assertThat(other.renew(next)).isTrue();
    }

    @Test
    void a_later_epoch_begins_after_a_forced_group_and_where_a_greater_one_was_seen() throws Exception {
        Grant first = first("a");
        assertThat(first.epoch()).isEqualTo(1);
        groupEpoch = 2;
        var second = new AtomicReference<Grant>();
        Awaitility.await().atMost(SOON).until(() -> {
            assertThat(one.renew(first)).as("who holds one keeps it").isTrue();
            try {
                second.set(brief.acquire("b"));
            } catch (FencingException e) {
                return false;
            }
            return true;
        });
        assertThat(second.get().epoch()).isEqualTo(2);
        brief.fencing = seen(40);
        await(brief, "c");
        Grant third = one.acquire("d");
        assertThat(third.epoch()).isEqualTo(40);
        assertThat(one.epoch()).isEqualTo(40);
    }

    @Test
    void a_new_version_of_the_component_goes_on_with_a_fence() throws Exception {
        Grant grant = first("a");
        PrimaryFencing next = node("one");
        assertThat(next.renew(grant)).isTrue();
        assertThat(node("other").renew(grant)).as("nobody else does").isFalse();
        assertThatThrownBy(() -> other.acquire("a")).hasMessageContaining("held by one");
        next.release(grant);
        assertThat(other.acquire("a").token()).isGreaterThan(grant.token());
    }

    @Test
    void without_a_group_nobody_has_a_fence_and_none_is_said_to_be_lost() throws Exception {
        Grant grant = first("a");
        group.kill(1);
        var alone = new PrimaryFencing(store.within(Duration.ofMillis(100)), "one", () -> 1, () -> LONG, () -> needed);
        assertThatThrownBy(() -> alone.acquire("b"))
                .isInstanceOfSatisfying(
                        FencingException.class, e -> assertThat(e.kind()).isEqualTo(FencingException.Kind.UNAVAILABLE));
        assertThatThrownBy(() -> alone.renew(grant)).isInstanceOf(FencingException.class);
    }

    @Test
    void tokens_grow_when_revisions_outgrow_a_grant() throws Exception {
        Grant before = await(brief, "a");
        TestClients.on(group, 9).advance(Grant.MAX_NUMBER + 1, SOON);
        Grant after = await(brief, "b");
        assertThat(after.token()).isGreaterThan(before.token());
    }

    @Test
    void a_lease_is_extended_while_the_log_is_stalled() throws Exception {
        Grant grant = first("a");
        long acquired = System.nanoTime();
        group.stallLog();

        Awaitility.await().atMost(SOON).until(() -> {
            Duration later = Duration.ofNanos(System.nanoTime() - acquired);
            Grant next = one.extend(grant).orElseThrow();
            assertThat(next.token()).isEqualTo(grant.token());
            assertThat(next.term()).isLessThanOrEqualTo(LONG);
            return later.plus(next.term().dividedBy(3).multipliedBy(2))
                            .compareTo(LONG.dividedBy(3).multipliedBy(2))
                    > 0;
        });

        group.resumeLog();
        awaitTerm(grant, LONG);
        assertThatThrownBy(() -> other.acquire("a")).hasMessageContaining("held by one");
    }

    @Test
    void a_partial_term_leaves_a_third_of_the_configured_one_for_stopping() throws Exception {
        try (var key = HeldKey.of(store.open(LONG), "a", 1, Duration.ofMinutes(45))) {
            Map.of(50, 2700, 45, 2700, 30, 1800, 15, 900, 9, 360, 5, 0, 1, 0)
                    .forEach((left, seconds) -> assertThat(
                                    key.termWithin(Duration.ofMinutes(left), Duration.ofMinutes(15)))
                            .as("%d minutes left", left)
                            .isEqualTo(Duration.ofSeconds(seconds)));
        }
    }

    private Grant awaitTerm(Grant grant, Duration term) {
        return Awaitility.await()
                .atMost(SOON)
                .until(
                        () -> one.extend(grant).orElseThrow(),
                        next -> next.term().equals(term));
    }

    private long session(String name) throws Exception {
        return store.get(FenceKeys.HELD + name).orElseThrow().session();
    }

    @Test
    void the_term_grows_with_the_delays_and_shrinks_only_after_its_holder_has_accepted_that() throws Exception {
        Grant first = first("a");
        long fast = session("a");

        needed = LONG.multipliedBy(100);
        assertThat(one.extend(first)).as("the group has not agreed yet").contains(first);
        Grant longer = awaitTerm(first, LONG.multipliedBy(3));
        long slow = session("a");
        assertThat(slow).isNotEqualTo(fast);
        assertThat(longer.token()).isEqualTo(first.token());

        needed = Duration.ZERO;
        assertThat(one.extend(longer)).contains(first);
        assertThat(one.extend(longer)).contains(first);
        assertThat(session("a")).isEqualTo(slow);
        assertThat(one.extend(first)).contains(first);
        Awaitility.await().atMost(SOON).until(() -> session("a") != slow);
        assertThatThrownBy(() -> other.acquire("a")).hasMessageContaining("held by one");
    }
}
