package network.mycelium.itests.soak;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DiscrepanciesTest {
    private static final Map<String, String> WRONG = Map.of("db", "db is called running");

    private final Discrepancies discrepancies = new Discrepancies(ofSeconds(60));

    @Test
    void one_that_outlasts_the_grace_period_is_reported_once() {
        assertThat(discrepancies.observe(ofSeconds(0), WRONG)).isEmpty();
        assertThat(discrepancies.observe(ofSeconds(60), WRONG)).isEmpty();
        assertThat(discrepancies.isSettled()).isFalse();

        assertThat(discrepancies.observe(ofSeconds(61), WRONG)).containsExactly("db is called running");

        assertThat(discrepancies.observe(ofSeconds(200), WRONG)).isEmpty();
        assertThat(discrepancies.isSettled()).isTrue();
    }

    @Test
    void the_grace_period_starts_again_after_status_was_true() {
        discrepancies.observe(ofSeconds(0), WRONG);
        discrepancies.observe(ofSeconds(50), Map.of());
        assertThat(discrepancies.isSettled()).isTrue();

        assertThat(discrepancies.observe(ofSeconds(70), WRONG)).isEmpty();
        assertThat(discrepancies.observe(ofSeconds(131), WRONG)).hasSize(1);
    }
}
