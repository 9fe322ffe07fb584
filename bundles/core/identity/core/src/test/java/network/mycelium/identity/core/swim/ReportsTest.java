package network.mycelium.identity.core.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Version;
import org.junit.jupiter.api.Test;

class ReportsTest {
    private final Reports reports = new Reports();

    private static Alive word(long incarnation) {
        return new Alive(5, new Version(1, incarnation), new byte[] {1}, Optional.empty(), new byte[] {2});
    }

    @Test
    void one_neighbour_is_asked_and_the_next_if_it_does_not_answer() {
        assertThat(reports.isToAsk(word(1), 10, 0)).isTrue();
        assertThat(reports.isToAsk(word(1), 11, 0)).isFalse();
        assertThat(reports.awaited(word(1))).isPresent();
        assertThat(reports.awaited(word(2))).isEmpty();
        assertThat(reports.late(1999)).isEmpty();
        assertThat(reports.late(2000)).isEqualTo(Map.of(11L, List.of(5L)));
        assertThat(reports.late(4000)).isEmpty();
        assertThat(reports.awaited(word(1))).isEmpty();
    }

    @Test
    void a_newer_word_takes_the_place_of_the_one_before() {
        reports.isToAsk(word(1), 10, 0);
        assertThat(reports.isToAsk(word(2), 11, 0)).isTrue();
        assertThat(reports.awaited(word(1))).isEmpty();
        reports.end(5);
        assertThat(reports.late(9000)).isEmpty();
    }
}
