package network.mycelium.ram.core.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class FlowTest {
    private static final long SECOND = 1_000_000;

    @Test
    void a_guest_is_slowed_by_the_curve() {
        assertThat(Throttle.linear(0.7, 0.9).at(0.85)).isEqualTo(0.45, within(1e-9));
        assertThat(Throttle.exponential(0.7, 0.9, 2).at(0.85)).isEqualTo(0.225, within(1e-9));
        Throttle custom = Throttle.custom(0.5, 1, 0.5, 0.1, 1, 1);
        assertThat(custom.at(0.625)).isEqualTo(0.05, within(1e-9));
        assertThat(custom.at(0.75)).isEqualTo(0.1, within(1e-9));
        assertThat(custom.at(0.875)).isEqualTo(0.55, within(1e-9));
        for (Throttle throttle : List.of(custom, Profile.HIGH.throttle(), Profile.LOW.throttle())) {
            assertThat(throttle.at(throttle.threshold())).isZero();
            assertThat(throttle.at(7)).isEqualTo(throttle.maximum());
        }
    }

    @Test
    void a_curve_is_read_from_words() {
        assertThat(Throttle.parse(" linear 0.7  0.9").at(0.85)).isEqualTo(0.45, within(1e-9));
        assertThat(Throttle.parse("exponential 0.7 0.9 2").at(0.85)).isEqualTo(0.225, within(1e-9));
        assertThat(Throttle.parse("custom 0.5 1 0.5 0.1 1 1").at(0.875)).isEqualTo(0.55, within(1e-9));
        for (String wrong :
                List.of("", "linear", "linear 0.7 NaN", "linear 0.7 0.9 2", "steep 0.7 0.9", "custom 0 1")) {
            assertThatThrownBy(() -> Throttle.parse(wrong)).hasMessageContaining(": expected linear");
        }
        assertThatThrownBy(() -> Throttle.parse("linear 1 0.9")).hasMessageContaining("not 1.0");
        assertThatThrownBy(() -> Throttle.parse("custom 0 1 0.5")).hasMessageContaining("pairs of numbers");
    }

    @Test
    void a_profile_stays_until_the_link_has_changed_for_good() {
        var choice = new Profile.Choice();
        assertThat(choice.measured(50_000, 0)).isEqualTo(Profile.LOW);
        assertThat(choice.measured(15_000, 2 * SECOND)).isEqualTo(Profile.LOW);
        assertThat(choice.measured(50_000, 3 * SECOND)).isEqualTo(Profile.LOW);
        assertThat(choice.measured(50_000, 6 * SECOND)).isEqualTo(Profile.HIGH);
        assertThat(choice.measured(15_000, 20 * SECOND)).isEqualTo(Profile.HIGH);
        assertThat(choice.measured(5_000, 21 * SECOND)).isEqualTo(Profile.HIGH);
        assertThat(choice.measured(5_000, 24 * SECOND)).isEqualTo(Profile.LOW);
    }

    @Test
    void bad_paths_are_dropped_and_tried_again_later_and_later() {
        var paths = new Paths<>("backup");
        paths.between(List.of("oak", "elm"));
        assertThat(paths.look(10, 0)).isEqualTo(Map.of("backup", 4, "oak", 4, "elm", 2));
        paths.answered("oak", OptionalLong.of(101_000));
        paths.answered("oak", OptionalLong.empty());
        assertThat(paths.look(10, 1)).isEqualTo(Map.of("backup", 4, "elm", 4));
        assertThat(paths.look(10, 6 * SECOND)).containsKey("oak");
        paths.sent("oak", 1_000, 11);
        assertThat(paths.look(10, 7 * SECOND)).doesNotContainKey("oak");
        assertThat(paths.look(10, 14 * SECOND)).doesNotContainKey("oak");
        assertThat(paths.look(10, 20 * SECOND)).containsKey("oak");
    }

    @Test
    void the_direct_path_stays_if_all_fail() {
        var paths = new Paths<>("backup");
        paths.between(List.of("oak"));
        assertThat(paths.look(8, 0)).hasSize(2);
        for (int i = 0; i < 3; i++) {
            paths.failed("oak");
            paths.failed("backup");
        }
        assertThat(paths.look(8, 1)).isEqualTo(Map.of("backup", 4));
    }

    @Test
    void a_node_that_leaves_carries_nothing_more() {
        var paths = new Paths<>("backup");
        paths.between(List.of("oak", "elm"));
        assertThat(paths.look(16, 0)).hasSize(3);
        paths.between(List.of("elm"));
        assertThat(paths.look(16, 1)).isEqualTo(Map.of("backup", 4, "elm", 4));
        paths.failed("oak");
        assertThat(paths.look(16, 2)).hasSize(2);
    }
}
