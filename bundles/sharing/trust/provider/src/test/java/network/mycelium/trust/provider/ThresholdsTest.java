package network.mycelium.trust.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThresholdsTest {
    @Test
    void the_longest_pattern_that_fits_counts() {
        Thresholds thresholds = Thresholds.parse("*=0.2", "bft*=0.6", "bft-demo=0");
        assertThat(thresholds.of("greeter")).contains(0.2);
        assertThat(thresholds.of("bft-consensus")).contains(0.6);
        assertThat(thresholds.of("bft-demo")).contains(0.0);
        assertThat(Thresholds.parse("bft*=0.2", "bft=0.8").of("bft")).contains(0.8);
        assertThat(Thresholds.parse().of("greeter")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bft", "=0.5", "bft=", "bft=much", "bft=1.1", "bft=-1", "b*t=0.5", "bft=NaN"})
    void others_are_refused_with_how_to_write_them(String setting) {
        assertThatThrownBy(() -> Thresholds.parse(setting)).hasMessageContainingAll(setting, "bft*=0.6");
    }
}
