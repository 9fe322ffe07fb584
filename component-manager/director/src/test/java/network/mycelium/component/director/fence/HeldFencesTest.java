package network.mycelium.component.director.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.component.fence.FencingAuthority;
import network.mycelium.component.fence.FencingException;
import network.mycelium.component.fence.FencingException.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Fences by a clock of the test. A term has nine seconds, of which six count.
class HeldFencesTest {
    @TempDir
    Path home;

    private final TestAuthority primary = new TestAuthority(FencingAuthority.PRIMARY, 1);
    /// Calls that were begun and have not run yet, while they are held back.
    private final Queue<Runnable> begun = new ArrayDeque<>();

    private boolean holdsBack;
    private boolean hasNoThread;
    private Choice choice = new Choice(Optional.of(primary), "");
    private long now = 1;
    private EpochFile epochs;
    private HeldFences fences;

    @BeforeEach
    void make() {
        epochs = new EpochFile(home);
        fences = new HeldFences(() -> choice, epochs, () -> now, this::call, new EndFiles(home.resolve("ends")));
    }

    private void call(Runnable call) {
        if (hasNoThread) {
            throw new OutOfMemoryError("unable to create native thread");
        } else if (holdsBack) {
            begun.add(call);
        } else {
            call.run();
        }
    }

    private static long end(Path file) throws Exception {
        String[] parts = Files.readString(file).strip().split(" ");
        assertThat(parts).hasSize(3);
        assertThat(parts[0]).isEqualTo(parts[1]);
        return Long.parseLong(parts[0]);
    }

    @Test
    void other_processes_read_in_a_file_when_a_fence_ends() throws Exception {
        Fence fence = fences.acquire("component/containers/shop");
        Path file = fence.file().orElseThrow();
        long first = end(file);
        assertThat(first).isEqualTo((now + fence.left().toNanos()) / 10_000_000);
        live(10);
        assertThat(end(file)).isGreaterThan(first + 500);
        fence.close();
        assertThat(file).doesNotExist();
    }

    private void pass(double seconds) {
        now += (long) (seconds * 1e9);
    }

    /// As its thread does, again and again.
    private void live(int seconds) {
        for (int i = 0; i < seconds * 10; i++) {
            pass(0.1);
            fences.look();
        }
    }

    private void runBegun() {
        for (Runnable next; (next = begun.poll()) != null; ) {
            next.run();
        }
    }

    private static AtomicInteger ends(Fence fence) {
        var count = new AtomicInteger();
        fence.ended().thenRun(count::incrementAndGet);
        return count;
    }

    private void assertRefused(Kind kind, String message) {
        assertThatThrownBy(() -> fences.acquire("x"))
                .isInstanceOfSatisfying(
                        FencingException.class, e -> assertThat(e.kind()).isEqualTo(kind))
                .hasMessageContaining(message);
    }

    @Test
    void a_fence_is_renewed_for_as_long_as_it_is_wanted_and_free_after_that() throws Exception {
        Fence fence = fences.acquire("x");
        AtomicInteger ends = ends(fence);
        live(60);
        assertThat(fence.isHeld()).isTrue();
        assertThat(fences.held("x")).contains(fence);
        assertThat(primary.renewals).isBetween(20, 60);
        assertRefused(Kind.HELD, "This node already holds or requests the fence x");

        fence.close();
        fence.close();
        assertThat(ends).hasValue(1);
        assertThat(fence.left()).isZero();
        assertThat(primary.granted).isEmpty();
        try (Fence next = fences.acquire("x")) {
            assertThat(next.token()).isGreaterThan(fence.token());
        }
    }

    @Test
    void without_answers_it_ends_while_a_third_of_the_term_is_left_to_stop() throws Exception {
        Fence fence = fences.acquire("x");
        AtomicInteger ends = ends(fence);
        primary.answers = false;
        live(5);
        assertThat(ends).hasValue(0);
        assertThat(fence.left()).isBetween(Duration.ofMillis(900), Duration.ofMillis(1100));
        live(1);
        assertThat(ends).hasValue(1);
        assertThat(fences.isEmpty()).isTrue();
        primary.answers = true;
        live(1);
        assertThat(fence.isHeld()).as("once over, for ever").isFalse();
    }

    @Test
    void a_call_that_hangs_keeps_no_fence_alive_and_its_late_answer_brings_none_back() throws Exception {
        Fence fence = fences.acquire("x");
        AtomicInteger ends = ends(fence);
        holdsBack = true;
        live(2);
        assertThat(begun).as("finding out who grants").hasSize(1);
        begun.remove().run();
        live(4);
        assertThat(fence.isHeld()).isFalse();
        assertThat(begun)
                .as("one renewal, finding out again, and telling the end")
                .hasSize(3);
        runBegun();
        assertThat(ends).hasValue(1);
        assertThat(fence.isHeld()).isFalse();
    }

    @Test
    void who_was_frozen_has_no_fence_from_the_first_moment_after() throws Exception {
        Fence fence = fences.acquire("x");
        live(3);
        pass(3600);
        assertThat(fence.isHeld())
                .as("before anything else of this node has run")
                .isFalse();
        assertThat(fences.held("x")).isEmpty();
        fences.look();
        assertThat(ends(fence)).hasValue(1);
    }

    @Test
    void what_the_authority_takes_back_ends_at_once() throws Exception {
        Fence fence = fences.acquire("x");
        primary.renews = false;
        live(3);
        assertThat(ends(fence)).hasValue(1);
    }

    @Test
    void an_answer_that_comes_too_late_gives_no_fence_and_is_given_back() throws Exception {
        primary.meanwhile = () -> pass(6);
        assertRefused(Kind.UNAVAILABLE, "had expired when it arrived");
        assertThat(primary.granted).isEmpty();
        primary.meanwhile = () -> {};
        assertThat(fences.acquire("x").isHeld()).isTrue();
    }

    @Test
    void a_later_authority_gives_greater_tokens_and_an_earlier_one_none() throws Exception {
        Fence first = fences.acquire("x");
        first.close();
        var quorum = new TestAuthority(FencingAuthority.QUORUM, 2);
        choice = new Choice(Optional.of(quorum), "");
        Fence second = fences.acquire("x");
        assertThat(second.token()).isGreaterThan(first.token()).isEqualTo((2L << 40) | 1);
        second.close();

        choice = new Choice(Optional.of(primary), "");
        assertRefused(Kind.UNAVAILABLE, "it must begin a later one");
        assertThat(primary.granted).isEmpty();
    }

    @Test
    void an_authority_begins_a_later_epoch_than_those_that_a_node_gave_itself() throws Exception {
        choice = new Choice(Optional.of(new SelfAuthority(epochs, () -> FenceTerm.DEFAULT, () -> now)), "");
        Fence own = fences.acquire("x");
        assertThat(own.token() >> 40).isEqualTo(1);
        own.close();
        choice = new Choice(Optional.of(primary), "");
        assertRefused(Kind.UNAVAILABLE, "is of epoch 1, and this node takes fences from epoch 2 on");
        primary.epoch = epochs.read().next();
        Fence next = fences.acquire("x");
        assertThat(next.token()).isGreaterThan(own.token());
        next.close();
        assertThat(epochs.read().next()).as("it goes on with that epoch").isEqualTo(primary.epoch);
        assertThat(fences.acquire("x").token()).isGreaterThan(next.token());
    }

    @Test
    void who_grants_may_be_slow_to_know_and_fences_end_in_time_all_the_same() throws Exception {
        Fence fence = fences.acquire("x");
        holdsBack = true;
        live(6);
        assertThat(fence.isHeld()).isFalse();
        assertThat(fences.isEmpty()).isTrue();
        assertThat(begun)
                .as("finding out who grants, once, and telling the end")
                .hasSize(2);
    }

    @Test
    void what_fails_while_fences_are_renewed_is_tried_again() throws Exception {
        Fence fence = fences.acquire("x");
        choice = null;
        live(3);
        hasNoThread = true;
        pass(1);
        assertThatThrownBy(fences::look).isInstanceOf(OutOfMemoryError.class);
        hasNoThread = false;
        choice = new Choice(Optional.of(primary), "");
        live(30);
        assertThat(fence.isHeld()).isTrue();
    }

    @Test
    void an_end_for_which_there_is_no_thread_is_told_later() throws Exception {
        Fence fence = fences.acquire("x");
        AtomicInteger ends = ends(fence);
        pass(7);
        hasNoThread = true;
        assertThatThrownBy(fences::look).isInstanceOf(OutOfMemoryError.class);
        assertThatThrownBy(() -> fences.acquire("y")).isInstanceOf(OutOfMemoryError.class);
        assertThat(ends).hasValue(0);
        hasNoThread = false;
        fences.look();
        assertThat(ends).hasValue(1);
        assertThat(fences.acquire("y").isHeld()).isTrue();
    }

    @Test
    void an_answer_that_its_caller_did_not_wait_for_is_given_back() throws Exception {
        holdsBack = true;
        Thread.currentThread().interrupt();
        assertRefused(Kind.UNAVAILABLE, "Interrupted");
        assertThat(Thread.interrupted()).isTrue();
        assertRefused(Kind.HELD, "or requests");
        holdsBack = false;
        runBegun();
        assertThat(primary.granted).isEmpty();
        assertThat(fences.acquire("x").isHeld()).isTrue();
    }

    @Test
    void when_the_node_ends_its_fences_end_and_nobody_else_has_them_before_their_term_is_over() throws Exception {
        Fence fence = fences.acquire("x");
        fences.endAll();
        assertThat(ends(fence)).hasValue(1);
        assertThat(primary.granted)
                .as("what runs for it may still have to stop")
                .containsKey("x");
        primary.granted.clear();
        assertRefused(Kind.UNAVAILABLE, "grants no more fences");
        assertThat(primary.granted).isEmpty();
    }

    @Test
    void fences_of_an_authority_that_the_charter_names_no_more_end_at_once() throws Exception {
        Fence fence = fences.acquire("x");
        choice = new Choice(Optional.of(new TestAuthority(FencingAuthority.QUORUM, 2)), "");
        live(2);
        assertThat(ends(fence)).hasValue(1);
    }

    @Test
    void an_authority_that_is_replaced_meanwhile_takes_no_fence_away() throws Exception {
        Fence fence = fences.acquire("x");
        choice = new Choice(Optional.empty(), "it has no primary spore");
        live(4);
        choice = new Choice(Optional.of(primary), "");
        live(30);
        assertThat(fence.isHeld()).isTrue();
        choice = new Choice(Optional.empty(), "it has no primary spore");
        live(8);
        assertThat(fence.isHeld()).isFalse();
        assertRefused(Kind.NO_AUTHORITY, "it has no primary spore");
    }

    @Test
    void a_node_that_is_alone_no_more_loses_what_it_gave_itself_at_once() throws Exception {
        var self = new SelfAuthority(new EpochFile(home), () -> FenceTerm.DEFAULT, () -> now);
        choice = new Choice(Optional.of(self), "");
        Fence fence = fences.acquire("x");
        live(60);
        assertThat(fence.isHeld()).isTrue();
        choice = new Choice(Optional.empty(), "it has no primary spore");
        live(2);
        assertThat(ends(fence)).hasValue(1);
        assertThat(fence.isHeld()).isFalse();
    }

    @Test
    void a_name_is_one_that_every_authority_can_work_with() {
        for (String bad : new String[] {"", "a b", "ü", "x".repeat(201)}) {
            assertThatThrownBy(() -> fences.acquire(bad)).hasMessageContaining("Invalid fence name");
        }
    }

    @Test
    void a_longer_term_outlasts_a_longer_outage() throws Exception {
        Fence fence = fences.acquire("x");
        primary.term = TestAuthority.TERM.multipliedBy(3);
        live(5);
        primary.answers = false;
        int term = (int) TestAuthority.TERM.toSeconds();
        live(term);
        assertThat(fence.isHeld()).isTrue();
        live(term);
        assertThat(fence.isHeld()).isFalse();
    }

    @Test
    void a_shorter_term_is_accepted_only_once_it_covers_what_the_holder_relies_on() throws Exception {
        Fence fence = fences.acquire("x");
        primary.term = TestAuthority.TERM.multipliedBy(3);
        live(5);
        primary.term = TestAuthority.TERM;
        live(8);
        for (int second = 0; second < 30; second++) {
            live(1);
            assertThat(fence.left())
                    .isPositive()
                    .isLessThanOrEqualTo(primary.passed.multipliedBy(2).dividedBy(3));
        }
        assertThat(primary.passed).isEqualTo(TestAuthority.TERM);
    }
}
