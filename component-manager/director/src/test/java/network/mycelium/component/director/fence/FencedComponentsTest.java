package network.mycelium.component.director.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import network.mycelium.component.director.FakeDirected;
import network.mycelium.component.director.fence.FakeFencing.OneFence;
import network.mycelium.component.fence.Fencing;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FencedComponentsTest {
    private static final String FENCE = Fencing.COMPONENT + "weather";

    private final FakeFencing fencing = new FakeFencing();
    private final FakeDirected directed = new FakeDirected();
    private final AtomicInteger changes = new AtomicInteger();
    /// Each look at the clock is a minute later, so nobody waits.
    private final AtomicLong nanos = new AtomicLong();

    private final FencedComponents fenced = begin();

    private FencedComponents begin() {
        return new FencedComponents(
                fencing, directed, changes::incrementAndGet, () -> nanos.addAndGet(60_000_000_000L));
    }

    @AfterEach
    void close() {
        fenced.close();
    }

    /// Until the director was told, which is the last that happens.
    private void awaitHeld() {
        int before = changes.get();
        await().until(() -> {
            fenced.follow(Map.of("weather", true), Set.of());
            return fenced.held().contains("weather") && changes.get() > before;
        });
    }

    @Test
    void nobody_may_start_it_before_its_fence_is_here() {
        fencing.heldElsewhere = true;
        fenced.follow(Map.of("weather", true), Set.of());
        await().untilAsserted(() ->
                assertThat(directed.halted.get("weather")).contains("waits for its fence: Somebody has it."));
        assertThat(fenced.problems()).containsKey("weather");
        assertThat(fenced.held()).isEmpty();

        fencing.heldElsewhere = false;
        awaitHeld();
        assertThat(directed.halted).isEmpty();
        assertThat(fenced.problems()).isEmpty();
        assertThat(changes).hasPositiveValue();
    }

    @Test
    void it_is_halted_when_its_fence_ends_and_asks_for_another() {
        awaitHeld();
        fencing.given.get(FENCE).close();
        assertThat(directed.halted).as("at once, whatever the director does").containsKey("weather");
        assertThat(fenced.held()).isEmpty();
        awaitHeld();
        assertThat(directed.halted).isEmpty();
    }

    @Test
    void it_stops_before_its_fence_is_given_up() {
        awaitHeld();
        fencing.given
                .get(FENCE)
                .ended()
                .thenRun(() -> assertThat(directed.halted).containsKey("weather"));
        fenced.follow(Map.of("weather", false), Set.of());
        assertThat(fencing.given).isEmpty();
        assertThat(directed.halted.get("weather")).contains("not on this node");
        assertThat(fenced.problem("weather")).isEmpty();
    }

    @Test
    void where_nobody_gives_fences_every_node_says_so_and_what_to_do() {
        fencing.problem = "this network has no fencing authority";
        fenced.follow(Map.of("weather", false), Set.of());
        assertThat(fenced.problem("weather"))
                .isEqualTo(
                        "it must run once, and this network has no fencing authority; --unfenced runs it without a fence");
        fenced.follow(Map.of("weather", true), Set.of());
        await().untilAsserted(() -> assertThat(directed.halted.get("weather")).isEqualTo(fenced.problem("weather")));
    }

    @Test
    void what_need_not_run_once_any_more_may_run_and_its_fence_is_free() {
        awaitHeld();
        fencing.given
                .get(FENCE)
                .ended()
                .thenRun(() -> assertThat(directed.halted.get("weather"))
                        .as("another node may not know that yet, and take the fence")
                        .contains("not directed to run once any more"));
        fenced.follow(Map.of(), Set.of());
        assertThat(directed.halted).isEmpty();
        assertThat(fencing.given).isEmpty();
        fenced.follow(Map.of("weather", false), Set.of());
        fenced.follow(Map.of(), Set.of());
        assertThat(directed.halted).isEmpty();
    }

    @Test
    void what_has_its_fence_already_goes_on_when_it_is_directed_to_run_once() throws Exception {
        fenced.adopt(Stream.of("weather"));
        assertThat(fenced.held()).isEmpty();
        fencing.acquire(FENCE);
        fenced.adopt(Stream.of("weather"));
        assertThat(fenced.held()).containsExactly("weather");
        fenced.follow(Map.of("weather", true), Set.of());
        assertThat(directed.halted).isEmpty();
    }

    @Test
    void a_directive_that_cannot_be_read_leaves_the_fence_with_what_runs() {
        awaitHeld();
        fenced.follow(Map.of(), Set.of("weather"));
        assertThat(fencing.given).containsKey(FENCE);
        assertThat(fenced.held()).contains("weather");
    }

    @Test
    void when_the_node_ends_it_is_halted_and_the_fence_free() {
        awaitHeld();
        fenced.close();
        assertThat(directed.halted).containsKey("weather");
        assertThat(fencing.given).isEmpty();
    }

    @Test
    void what_does_not_stop_keeps_its_fence_until_it_has_stopped() {
        for (boolean isDirected : new boolean[] {true, false}) {
            awaitHeld();
            directed.stuck.add("weather");
            Map<String, Boolean> next = isDirected ? Map.of("weather", false) : Map.of();
            fenced.follow(next, Set.of());
            assertThat(fencing.given).containsKey(FENCE);
            assertThat(fenced.held()).isEmpty();
            assertThat(fenced.problems().get("weather")).contains("it is stopping here");
            // A minute later.
            fenced.follow(next, Set.of());
            assertThat(fenced.problems().get("weather")).contains("did not stop here", "restart this node");
            fenced.follow(Map.of("weather", true), Set.of());
            assertThat(directed.halted).as("a second one would run beside it").containsKey("weather");

            fenced.follow(next, Set.of());
            directed.stuck.clear();
            fenced.follow(next, Set.of());
            assertThat(fencing.given).isEmpty();
            assertThat(fenced.problems()).isEmpty();
        }
    }

    @Test
    void an_end_that_nobody_told_and_an_error_are_made_up_for() {
        awaitHeld();
        fencing.error = new OutOfMemoryError("a test");
        fencing.given.get(FENCE).endSilently();
        fenced.follow(Map.of("weather", true), Set.of());
        await().untilAsserted(() -> assertThat(directed.halted.get("weather")).contains("a test"));
        fencing.error = null;
        awaitHeld();
        assertThat(directed.halted).isEmpty();
    }

    @Test
    void what_was_halted_before_this_start_and_is_not_directed_any_more_may_run() {
        directed.halt("weather", "it waits for its fence");
        directed.halt("tides", "it waits for its fence");
        fenced.follow(Map.of(), Set.of("tides"));
        assertThat(directed.halted).containsOnlyKeys("tides");
    }

    @Test
    void what_did_not_stop_for_one_director_is_taken_over_by_the_next() {
        awaitHeld();
        OneFence left = fencing.given.get(FENCE);
        directed.stuck.add("weather");
        fenced.close();
        assertThat(left.isHeld()).as("something of it runs").isTrue();

        for (Map<String, Boolean> next : List.of(Map.of("weather", true), Map.<String, Boolean>of())) {
            directed.stuck.add("weather");
            try (FencedComponents second = begin()) {
                second.follow(next, Set.of());
                assertThat(second.held()).isEmpty();
                assertThat(directed.halted).containsKey("weather");
                directed.stuck.clear();
                second.follow(next, Set.of());
                assertThat(directed.halted).isEmpty();
                assertThat(left.isHeld()).isEqualTo(!next.isEmpty());
                assertThat(second.held()).isEqualTo(next.keySet());
                directed.stuck.add("weather");
            }
        }
        assertThat(fencing.given).isEmpty();
    }

    @Test
    void who_is_refused_asks_again_later_each_time_but_at_once_where_nobody_was_there() {
        fencing.heldElsewhere = true;
        var now = new AtomicLong();
        Queue<Runnable> questions = new ArrayDeque<>();
        var one = new FencedComponent("weather", fencing, directed, questions::add, () -> {}, now::get);
        List<Integer> askedAt = new ArrayList<>();
        for (int second = 0; second < 20; second++) {
            now.set(second * 1_000_000_000L);
            one.follow(true);
            if (!questions.isEmpty()) {
                askedAt.add(second);
                questions.remove().run();
            }
        }
        assertThat(askedAt).containsExactly(0, 1, 3, 7, 12, 17);

        one.follow(false);
        fencing.problem = "this network has no fencing authority";
        one.follow(true);
        questions.remove().run();
        assertThat(directed.halted.get("weather")).contains("no fencing authority");
        fencing.problem = "";
        fencing.heldElsewhere = false;
        one.follow(true);
        questions.remove().run();
        assertThat(one.isHeld()).isTrue();
    }
}
