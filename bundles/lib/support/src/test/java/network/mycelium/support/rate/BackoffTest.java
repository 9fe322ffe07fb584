package network.mycelium.support.rate;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private final Backoff backoff = new Backoff(ofSeconds(1), ofSeconds(10));

    @Test
    void delays_double_up_to_the_limit() {
        assertThat(IntStream.range(0, 6).mapToObj(backoff::delay).map(Duration::toSeconds))
                .containsExactly(1L, 2L, 4L, 8L, 10L, 10L);
        assertThat(Stream.iterate(Duration.ZERO, backoff::next).limit(7).map(Duration::toSeconds))
                .containsExactly(0L, 1L, 2L, 4L, 8L, 10L, 10L);
        assertThat(backoff.delay(Integer.MAX_VALUE)).isEqualTo(ofSeconds(10));
    }

    @Test
    void the_limit_also_holds_for_the_first_delay() {
        assertThat(new Backoff(ofSeconds(5), ofSeconds(2)).delay(0)).isEqualTo(ofSeconds(2));
    }

    @Test
    void a_first_delay_of_zero_stays_zero_and_a_negative_one_is_refused() {
        assertThat(new Backoff(Duration.ZERO, ofSeconds(2)).delay(Integer.MAX_VALUE))
                .isZero();
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(ofSeconds(-1), ofSeconds(2)));
    }

    @Test
    void jitter_spreads_a_delay_over_its_upper_half_and_follows_from_the_generator() {
        assertThat(jittered())
                .isEqualTo(jittered())
                .allSatisfy(delay -> assertThat(delay).isBetween(ofSeconds(4), ofSeconds(8)))
                .anyMatch(delay -> delay.toSeconds() == 4)
                .anyMatch(delay -> delay.toSeconds() == 7);
    }

    private List<Duration> jittered() {
        var random = new Random(1);
        return Stream.generate(() -> backoff.delay(3, random)).limit(100).toList();
    }
}
