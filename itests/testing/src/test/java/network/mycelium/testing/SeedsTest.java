package network.mycelium.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SystemProperties.class)
class SeedsTest {
    private static List<Long> seeds(int full) {
        List<Long> seeds = new ArrayList<>();
        Seeds.each(full, seeds::add);
        return seeds;
    }

    @Test
    void seeds_are_fixed_by_default() {
        System.setProperty("seed", "");
        assertThat(Seeds.first()).isOne();
        assertThat(seeds(3)).containsExactly(1L, 2L, 3L);
    }

    @Test
    void a_percentage_scales_the_rounds_and_leaves_at_least_one() {
        System.setProperty("seeds.from", "40");
        System.setProperty("seeds.percent", "10");
        assertThat(seeds(12)).containsExactly(40L, 41L);
        assertThat(Seeds.rounds("mutations", 3_000)).isEqualTo(300);
        System.setProperty("seeds.percent", "0");
        assertThat(Seeds.rounds(3)).isOne();
    }

    @Test
    void a_given_number_of_rounds_is_not_scaled() {
        System.setProperty("seeds.percent", "10");
        System.setProperty("mutations", "50");
        assertThat(Seeds.rounds("mutations", 3_000)).isEqualTo(50);
    }

    @Test
    void a_replay_runs_one_seed_with_all_its_rounds() {
        System.setProperty("seeds.from", "1");
        System.setProperty("seeds.percent", "10");
        System.setProperty("seed", "-7");
        assertThat(Seeds.first()).isEqualTo(-7);
        assertThat(seeds(100)).containsExactly(-7L);
        assertThat(Seeds.rounds(100)).isEqualTo(100);
    }

    @Test
    void a_seed_that_fails_comes_with_the_command_that_replays_it() {
        assertThatThrownBy(() -> Seeds.each(10, seed -> assertThat(seed).isLessThan(4)))
                .hasMessageEndingWith("replay with ./mycelium test SeedsTest#"
                        + "a_seed_that_fails_comes_with_the_command_that_replays_it -Dseed=4");
    }

    @Test
    void a_mistyped_seed_is_refused() {
        System.setProperty("seed", "1x");
        assertThatThrownBy(Seeds::first).hasMessage("invalid -Dseed=1x: expected an integer");
    }
}
