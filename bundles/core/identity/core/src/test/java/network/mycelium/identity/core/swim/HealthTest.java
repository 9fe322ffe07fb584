package network.mycelium.identity.core.swim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HealthTest {
    @Test
    void trouble_lengthens_timeouts_up_to_a_bound_and_for_a_while() {
        var health = new Health();
        assertThat(health.factor(0)).isEqualTo(1);
        for (int i = 0; i < 10; i++) {
            health.worse(0);
        }
        assertThat(health.factor(9_999)).isEqualTo(3);
        assertThat(health.factor(10_000)).isEqualTo(2);
        assertThat(health.factor(60_000)).isEqualTo(1);
    }
}
