package network.mycelium.spores.provider.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Who votes, in groups that are simulated: whatever the decision says is done at once while a majority is there.
class MembershipTest {
    private static final int GRACE = 30;

    private final SimulatedGroup group = new SimulatedGroup(GRACE);

    @Test
    void it_grows_with_the_network_and_shrinks_with_it() {
        group.add("a");
        group.settle();
        assertThat(group.voters()).containsExactly("a");
        group.add("b");
        group.settle();
        assertThat(group.voters()).containsExactly("a", "b");
        group.add("c");
        group.settle();
        assertThat(group.voters()).containsExactly("a", "b", "c");
        group.add("d");
        group.settle();
        assertThat(group.voters()).hasSize(3);
        group.add("e");
        group.settle();
        assertThat(group.voters()).hasSize(5);
        for (String gone : List.of("e", "d", "c")) {
            group.stop(gone);
            group.seconds(GRACE + 5);
        }
        assertThat(group.voters()).containsExactly("a", "b", "c");
    }

    @Test
    void the_third_voter_keeps_its_place_until_there_is_a_replacement() {
        group.add("a", "b", "c");
        group.settle();
        group.stop("c");
        group.seconds(10 * GRACE);
        group.stop("b");
        group.start("c");
        assertThat(group.hasMajority()).isTrue();

        group.seconds(10 * GRACE);
        assertThat(group.voters()).containsExactly("a", "b", "c");
        group.add("d");
        group.settle();
        assertThat(group.voters()).containsExactly("a", "c", "d");
    }

    @Test
    void an_operator_can_remove_the_third_voter() {
        group.add("a", "b", "c");
        group.settle();
        group.stop("c");
        group.expelled.add("c");
        group.settle();
        assertThat(group.voters()).containsExactly("a", "b");
    }

    @Test
    void two_never_become_one_because_one_is_silent() {
        group.add("a", "b");
        group.settle();
        group.stop("b");
        group.seconds(10 * GRACE);
        assertThat(group.voters()).containsExactly("a", "b");
    }

    @Test
    void one_of_five_that_dies_has_a_successor_after_the_grace_time() {
        group.add("a", "b", "c", "d", "e", "f", "g");
        group.settle();
        String first = group.voters().first();
        group.stop(first);
        group.seconds(GRACE - 1);
        assertThat(group.voters()).contains(first);
        group.seconds(6);
        assertThat(group.voters()).hasSize(5).doesNotContain(first);
        Set<String> after = Set.copyOf(group.voters());
        group.start(first);
        group.seconds(GRACE);
        assertThat(group.voters()).as("who comes back pushes nobody out").isEqualTo(after);
    }

    @Test
    void a_restart_moves_nothing() {
        group.add("a", "b", "c", "d");
        group.settle();
        Set<String> before = Set.copyOf(group.voters());
        int changes = group.changes;
        for (String one : List.of("a", "b", "c", "d")) {
            group.stop(one);
            group.seconds(GRACE - 5);
            group.start(one);
            group.seconds(10);
        }
        assertThat(group.voters()).isEqualTo(before);
        assertThat(group.changes).isEqualTo(changes);
    }

    @Test
    void who_lost_its_journal_is_replaced_by_itself_at_once() {
        group.add("a", "b", "c");
        group.settle();
        group.stop("b");
        group.add("b#2");
        group.seconds(5);
        assertThat(group.voters()).containsExactly("a", "b#2", "c");
    }

    @Test
    void suited_nodes_come_first_and_then_different_places() {
        group.add("a", 1, "");
        group.settle();
        group.add("b", 0, "berlin");
        group.add("c", 0, "berlin");
        group.add("d", 0, "berlin");
        group.add("e", 0, "bremen");
        group.settle();
        assertThat(group.voters()).hasSize(5);
        group.add("f", 0, "bonn");
        group.add("g", 0, "bremen");
        group.settle();
        assertThat(group.voters())
                .as("the unsuited founder hands over, and no place has a majority")
                .hasSize(5)
                .contains("e", "f", "g")
                .doesNotContain("a");
    }

    @Test
    void who_was_expelled_goes_at_once() {
        group.add("a", "b", "c", "d");
        group.settle();
        String one = group.voters().last();
        group.expelled.add(one);
        group.seconds(5);
        assertThat(group.voters()).hasSize(3).doesNotContain(one);
    }

    @Test
    void whatever_comes_and_goes_it_comes_to_rest_and_keeps_a_majority_that_it_has() {
        long seed = Seeds.first();
        for (int run = 0; run < 50; run++) {
            String replay = "replay with -Dseed=" + (seed + run);
            var random = new Random(seed + run);
            var any = new SimulatedGroup(GRACE);
            any.add("n0");
            int size = 3 + random.nextInt(12);
            for (int i = 1; i < size; i++) {
                any.add("n" + i, random.nextInt(2), "place" + random.nextInt(4));
            }
            any.settle();
            for (int i = 0; i < 30; i++) {
                // One at a time, for two of three that die at once leave no majority, whatever is decided.
                String one = any.any(random);
                any.stop(one);
                any.seconds(random.nextInt(2 * GRACE));
                assertThat(any.hasMajority()).as(replay).isTrue();
                any.start(one);
                any.settle();
            }
            int changes = any.changes;
            any.seconds(100);
            assertThat(any.changes).as(replay).isEqualTo(changes);
            assertThat(any.voters()).as(replay).hasSize(Membership.voters(any.size()));
        }
    }

    @Test
    void a_thousand_roll_outs_never_take_the_majority() {
        long seed = Seeds.first();
        for (int run = 0; run < 1_000; run++) {
            String replay = "replay with -Dseed=" + (seed + run);
            var random = new Random(seed + run);
            var rolled = new SimulatedGroup(GRACE);
            int size = 3 + random.nextInt(random.nextInt(10) == 0 ? 40 : 9);
            for (int i = 0; i < size; i++) {
                rolled.add("n" + i, random.nextInt(3) / 2, "place" + random.nextInt(3));
            }
            rolled.settle();
            int seconds = rolled.rollOut(random, 10 + random.nextInt(91), replay);
            assertThat(seconds).as(replay).isLessThan(size * 100);
        }
    }
}
