package network.mycelium.containers.provider.volume.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SaveIntervalTest {
    private static final Duration USUAL = Duration.ofMinutes(1);

    private final SaveInterval rests = new SaveInterval();

    @Test
    void saving_takes_a_tenth_of_the_time_at_most() {
        assertThat(rests.next(USUAL)).isEqualTo(USUAL);
        rests.saved(Duration.ofSeconds(9));
        assertThat(rests.next(USUAL)).isEqualTo(Duration.ofSeconds(90));
    }

    @Test
    void one_slow_save_delays_nothing_and_a_second_one_does() {
        rests.saved(Duration.ofSeconds(1));
        rests.saved(Duration.ofHours(1));
        assertThat(rests.next(USUAL)).isEqualTo(USUAL);
        rests.saved(Duration.ofSeconds(9));
        assertThat(rests.next(USUAL)).isEqualTo(Duration.ofSeconds(90));
    }

    @Test
    void programs_wait_less_and_less_often_for_a_copy_that_takes_too_long() {
        rests.inVain(Duration.ofSeconds(10));
        assertThat(rests.next(USUAL)).isEqualTo(Duration.ofSeconds(100));
        rests.inVain(Duration.ofSeconds(10));
        assertThat(rests.next(USUAL)).isEqualTo(Duration.ofSeconds(200));
        for (int i = 0; i < 20; i++) {
            rests.inVain(Duration.ofSeconds(10));
        }
        assertThat(rests.next(USUAL)).isEqualTo(Duration.ofDays(1));
        rests.saved(Duration.ofSeconds(1));
        assertThat(rests.next(USUAL)).isEqualTo(USUAL);
    }
}
