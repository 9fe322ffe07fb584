package network.mycelium.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RandomFaultsTest {
    @Test
    void a_scenario_can_be_kept_as_text_and_comes_from_its_seed() {
        for (int seed = 0; seed < 200; seed++) {
            Scenario scenario = new RandomFaults(new Random(seed), 5, "publish").scenario(Duration.ofSeconds(20));
            assertThat(scenario.steps()).hasSizeGreaterThan(10);
            assertThat(Scenario.parse(scenario.toString())).isEqualTo(scenario);
            assertThat(new RandomFaults(new Random(seed), 5, "publish").scenario(Duration.ofSeconds(20)))
                    .isEqualTo(scenario);
        }
    }
}
